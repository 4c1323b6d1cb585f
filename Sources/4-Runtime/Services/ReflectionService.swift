internal import GRPC
import MessageSchema
internal import Messages
internal import Node

/// Implements `grpc.reflection.v1` and `v1alpha` for clients that have no .proto files. The two
/// differ only in their package name.
struct ReflectionService {
  let context: ServiceContext

  func register(into router: inout Router) {
    for method in Methods.ServerReflection.all + Methods.ServerReflectionAlpha.all {
      context.node.serve(into: &router, method, .local) { call in
        call.onMessage { message in
          do throws(Failure) {
            let request = try Reflection.ServerReflectionRequest(decoding: message)
            call.send(ReflectionService.answer(request).encoded())
          } catch {
            call.fail(error)
          }
        } refused: {
          call.fail($0)
        }
        call.onHalfClose { call.finish() }
        call.onCancel { _ in call.release() }
      }
    }
  }

  static func answer(
    _ request: Reflection.ServerReflectionRequest
  ) -> Reflection.ServerReflectionResponse {
    var response = Reflection.ServerReflectionResponse()
    response.validHost = request.host
    response.originalRequest = request
    switch request.messageRequest {
    case .listServices:
      response.messageResponse = .listServicesResponse(
        Reflection.ListServiceResponse(
          service: Services.names.map { Reflection.ServiceResponse(name: $0) }))
    case .fileByFilename(let name):
      response.messageResponse = files(name, "file '\(name.prefix(80))'")
    case .fileContainingSymbol(let symbol):
      response.messageResponse = files(
        Descriptors.file(declaring: symbol), "symbol '\(symbol.prefix(80))'")
    case .fileContainingExtension, .allExtensionNumbersOfType:
      response.messageResponse = error(.unimplemented, "looking up extensions is not supported")
    case nil:
      response.messageResponse = error(
        .invalidArgument, "the request is empty: set one of the message_request fields")
    }
    return response
  }

  private static func files(
    _ name: String?, _ what: String
  ) -> Reflection.ServerReflectionResponse.MessageResponse {
    let found = name.map { Descriptors.files(for: $0) } ?? []
    guard !found.isEmpty else { return error(.notFound, "\(what) not found") }
    return .fileDescriptorResponse(
      Reflection.FileDescriptorResponse(fileDescriptorProto: found))
  }

  private static func error(
    _ code: StatusCode, _ message: String
  ) -> Reflection.ServerReflectionResponse.MessageResponse {
    .errorResponse(
      Reflection.ErrorResponse(errorCode: Int32(code.rawValue), errorMessage: message))
  }
}

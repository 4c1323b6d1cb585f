import GRPC
import Messages
import Units

/// A connection on which a load generator makes unary calls. Confined to one event loop.
protocol Caller: AnyObject {
  typealias Completion = (Result<ArraySlice<UInt8>, BenchFailure>) -> Void

  func call(_ path: String, _ request: Bytes, completion: @escaping Completion)
  func close()
}

/// Makes calls through Carillon's own gRPC client.
final class LibraryCaller: Caller {
  private let connection: ClientConnection
  private var keys: RandomKeys?

  init(_ connection: ClientConnection, hasKeys: Bool) {
    self.connection = connection
    keys = hasKeys ? RandomKeys() : nil
  }

  func call(_ path: String, _ request: Bytes, completion: @escaping Completion) {
    var (metadata, key) = (Metadata(), Bytes())
    keys?.append(to: &key)
    if !key.isEmpty {
      _ = metadata.add(RandomKeys.header, String(decoding: key, as: UTF8.self), isVolatile: true)
    }
    connection.unary(path, request, metadata: metadata, waitForReady: true) {
      if $0.status.isOK { return completion(.success($0.message[...])) }
      let failure = Failure(code: .unknown, message: "", details: $0.status.details)
      let cause: BenchFailure.Cause =
        failure.reason == .overloaded
        ? .overloaded(retryAfter: failure.retryAfter ?? .zero) : .other
      completion(.failure(BenchFailure("\(path): \($0.status)", cause: cause)))
    }
  }

  func close() { connection.close() }
}

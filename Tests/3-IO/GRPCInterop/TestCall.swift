import GRPC
import NIOCore
import Units

/// One call of `grpc.testing.TestService`. The numbers of the fields are those of testing.proto.
final class TestCall {
  enum Method: String, CaseIterable {
    case empty = "EmptyCall"
    case unary = "UnaryCall"
    case input = "StreamingInputCall"
    case output = "StreamingOutputCall"
    case fullDuplex = "FullDuplexCall"
    case halfDuplex = "HalfDuplexCall"
  }

  private struct Response {
    var size: Int
    var delayMicroseconds = 0
    var isCompressed: Bool
  }

  private static let maxResponseBytes = 8 << 20
  private static let maxWaitingResponses = 10_000

  private let method: Method
  private let call: ServerCall
  private let eventLoop: any EventLoop
  private var trailers = Metadata()
  private var responses = CircularBuffer<Response>()
  private var delay: Scheduled<Void>?
  private var uploadedBytes = 0
  private var hasAllRequests = false

  static func router(on eventLoop: any EventLoop) -> Router {
    var router = Router()
    for method in Method.allCases {
      let path = "/grpc.testing.TestService/\(method.rawValue)"
      switch method {
      case .empty, .unary, .output:
        router.unary(path) { request, call in
          let test = TestCall(method, call, eventLoop)
          test.received(request)
          test.receivedAll()
        }
      case .input, .fullDuplex, .halfDuplex:
        router.stream(path) { call in
          let test = TestCall(method, call, eventLoop)
          call.onMessage(test.received)
          call.onHalfClose(test.receivedAll)
        }
      }
    }
    return router
  }

  private init(_ method: Method, _ call: ServerCall, _ eventLoop: any EventLoop) {
    self.method = method
    self.call = call
    self.eventLoop = eventLoop
    let (initial, trailing) = ("x-grpc-test-echo-initial", "x-grpc-test-echo-trailing-bin")
    call.setCompression(false)
    if let value = call.metadata[initial] { call.sendMetadata([initial: value]) }
    for value in call.metadata.binaryValues(trailing) { trailers.add(trailing, binary: value) }
    call.onWritable(sendResponses)
    call.onCancel { _ in
      self.delay?.cancel()
      call.fail(Status(.cancelled))
    }
  }

  private func received(_ bytes: Bytes) {
    do {
      let request = try Fields(WireView(bytes))
      switch method {
      case .empty: call.send([])
      case .input:
        try check(isCompressed: request.flag(2))
        uploadedBytes += try request.message(1).bytes(2).count
      case .unary:
        try check(isCompressed: request.flag(8))
        try echo(status: request.message(7))
        try add(Response(size: request.number(2), isCompressed: request.flag(6)))
      case .output, .fullDuplex, .halfDuplex:
        try echo(status: request.message(7))
        for one in try request.messages(2) {
          try add(
            Response(
              size: one.number(1), delayMicroseconds: one.number(2), isCompressed: one.flag(3)))
        }
      }
      if method != .halfDuplex { sendResponses() }
    } catch {
      call.fail((error as? Refused)?.status ?? Status(.internal, "\(error)"), trailers: trailers)
    }
  }

  private func receivedAll() {
    hasAllRequests = true
    if method == .input { call.send(Fields.encode(1, number: uploadedBytes)) }
    sendResponses()
  }

  private func check(isCompressed: Bool) throws {
    if isCompressed, !call.wasCompressed {
      throw Refused(.invalidArgument, "the request is not compressed")
    }
  }

  private func echo(status: Fields) throws {
    guard status.number(1) != 0 else { return }
    let code = UInt8(exactly: status.number(1)).flatMap(Status.Code.init) ?? .unknown
    throw Refused(code, String(decoding: status.bytes(2), as: UTF8.self))
  }

  private func add(_ response: Response) throws {
    guard (0...Self.maxResponseBytes).contains(response.size) else {
      throw Refused(.invalidArgument, "a response has 0 to \(Self.maxResponseBytes) bytes")
    }
    guard responses.count < Self.maxWaitingResponses else {
      throw Refused(.resourceExhausted, "at most \(Self.maxWaitingResponses) responses may wait")
    }
    responses.append(response)
  }

  private func sendResponses() {
    while delay == nil, !call.isEnded, call.isWritable, var next = responses.popFirst() {
      if next.delayMicroseconds > 0 {
        delay = eventLoop.assumeIsolated().scheduleTask(
          in: .microseconds(Int64(next.delayMicroseconds))
        ) {
          self.delay = nil
          self.sendResponses()
        }
        next.delayMicroseconds = 0
        return responses.prepend(next)
      }
      call.setCompression(next.isCompressed)
      call.send(
        Fields.encode(1, bytes: Fields.encode(2, bytes: Bytes(repeating: 0, count: next.size))))
    }
    if hasAllRequests, responses.isEmpty { call.finish(trailers: trailers) }
  }
}

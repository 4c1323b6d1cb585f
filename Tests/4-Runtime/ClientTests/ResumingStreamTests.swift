import Client
import GRPC
import Messages
import NIOCore
import NIOPosix
import Testing
import Units

@Suite struct ResumingStreamTests {
  /// The offsets of the items of a subscription, marks as 0, and how it ended.
  static func follow(
    patience: TimeSpan = .seconds(30), _ serve: @escaping @Sendable (UInt64?, ServerCall) -> Void
  ) async throws -> (offsets: [UInt64], end: Status.Code) {
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    let server = NIOLoopBoundBox<Server?>.makeEmptyBox(eventLoop: loop)
    let address = try await loop.flatSubmit {
      var router = Router()
      router.serverStream(Methods.EventService.subscribe.path) { request, call in
        guard case .offset(let offset)? = (try? SubscribeRequest(decoding: request))?.start else {
          return serve(nil, call)
        }
        serve(offset, call)
      }
      let made = Server(turn: Turn(eventLoop: loop), router: router)
      server.value = made
      return made.listen(Address(host: "127.0.0.1", port: 0))
    }.get()
    let client = try await Client.connect(to: [address], on: loop)
    let stream = client.follow(EventCursor(SubscribeRequest()), patience: patience)
    var (offsets, end) = ([UInt64](), Status.Code.ok)
    do {
      while let items = try await stream.next() {
        offsets += try items.map {
          guard case .event(let event) = try SubscribeResponse(decoding: $0.message).item else {
            return 0
          }
          return event.offset
        }
      }
    } catch let error as CallError {
      end = error.status.code
    }
    await client.close()
    try await loop.submit {
      server.value?.close().whenComplete { _ in loop.execute { server.value = nil } }
    }.get()
    return (offsets, end)
  }

  @Test func goesOnWithoutGapOrRepeat() async throws {
    let result = try await ResumingStreamTests.follow { start, call in
      let first = start ?? 11
      call.send(SubscribeResponse(item: .mark(.init(offset: first - 1, live: true))).encoded())
      for offset in first...first + 1 where start != nil {
        call.send(SubscribeResponse(item: .event(Event(offset: offset))).encoded())
      }
      call.finish(first < 15 ? Status(.unavailable) : .ok)
    }
    #expect(result.offsets == [0, 11, 12, 13, 14, 15, 16] && result.end == .ok)
  }

  @Test(arguments: [Status.Code.permissionDenied, .unavailable])
  func endsAtARefusalOrWithItsPatience(_ code: Status.Code) async throws {
    let patience: TimeSpan = code == .unavailable ? .milliseconds(200) : .hours(1)
    let result = try await ResumingStreamTests.follow(patience: patience) {
      $1.finish(Status(code))
    }
    #expect(result.offsets.isEmpty && result.end == code)
  }

  @Test func executionCursorDropsWhatEveryAttemptRepeats() throws {
    var cursor = ExecutionCursor(FollowExecutionRequest(execution: "e"))
    let steps: [(String, FollowExecutionResponse.Item, Bool)] = [
      ("a", .state(Execution(state: .running)), true),
      ("a", .progress(ExecutionProgress(percent: 5)), true),
      ("a", .progress(ExecutionProgress(percent: 5)), false),
      ("b", .line(LogLine(text: "x")), true),
      ("c", .state(Execution(state: .completed)), true),
      ("c", .state(Execution(state: .completed)), false),
    ]
    for (position, item, isNew) in steps {
      let found = try cursor.advance(
        past: FollowExecutionResponse(position: position, item: item).encoded())
      #expect(found == isNew)
    }
    #expect(cursor.request == FollowExecutionRequest(execution: "e", position: "c").encoded())
  }
}

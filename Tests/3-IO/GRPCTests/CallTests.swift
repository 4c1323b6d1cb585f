import GRPC
import NIOCore
import TestKit
import Testing
import Units

/// This package's client calls its server: the four kinds of calls, and how they end.
@Suite(.serialized)
struct CallTests {
  @Test(arguments: [0, 1, 5, 16_379, 16_384, 70_000, 1_500_000], TestSecurity.allCases)
  func unaryCallCarriesAnySize(size: Int, _ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { fixture in
      let request = Bytes((0..<size).map { UInt8(truncatingIfNeeded: $0) })
      let reply = try await fixture.unary("/t.T/Echo", request, metadata: ["a": "b", "a": "c"])
      #expect(reply.status == .ok)
      #expect(reply.message == request)
      #expect(reply.trailers.values("a") == ["b", "c"])
      #expect(reply.isFromServer && !reply.wasNotProcessed)
    }
  }

  @Test(arguments: Status.Code.allCases.filter { $0 != .ok }, TestSecurity.allCases)
  func everyStatusCodeReachesTheClient(code: Status.Code, _ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { fixture in
      let reply = try await fixture.unary("/t.T/Fail", [code.rawValue])
      #expect(reply.status == Status(code, "as asked: ä%\n", details: [1, 2, 3]))
      #expect(reply.trailers["why"] == "asked")
      #expect(reply.message.isEmpty)
    }
  }

  /// The client refuses such a call itself, before the server sees it. The connection and its other
  /// calls go on.
  @Test(arguments: TestSecurity.allCases)
  func tooMuchMetadataEndsOnlyItsCall(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { fixture in
      let first = try await fixture.unary("/t.T/Echo")
      #expect(first.status == .ok)
      var metadata = Metadata()
      for _ in 0..<12 { metadata.add("a", String(repeating: "b", count: 8_000)) }
      let reply = try await fixture.unary("/t.T/Echo", metadata: metadata)
      #expect(reply.status.code == .resourceExhausted)
      #expect(reply.status.message.contains("accepts at most 16384"))
      #expect(reply.wasRefusedHere && !reply.isFromServer && !reply.wasNotProcessed)
      #expect(try await fixture.unary("/t.T/Echo").status == .ok)
      #expect(try await fixture.on { $0.server.counters.connectionsAccepted } == 1)
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func everyKindOfStreamWorks(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { fixture in
      let sink = try await fixture.stream(
        "/t.T/Sink", (0..<50).map { Bytes(repeating: 1, count: $0 * 1_000) })
      #expect(sink.reply.status == .ok)
      #expect(sink.messages.count == 1)
      #expect(sink.messages.first == [0x28, 0xB1, 0x12, 0, 0, 0, 0, 0])
      let source = try await fixture.stream("/t.T/Source", [[200]])
      #expect(source.headers?["kind"] == "source")
      #expect(source.messages == (0..<200).map { [$0] })
      #expect(source.reply.trailers["sent"] == "all")
      let chat = try await fixture.stream("/t.T/Chat", [[1], [], [3, 4]])
      #expect(chat.messages == [[1], [], [3, 4]])
      #expect(chat.reply.status == .ok)
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func messageInPartsArrivesWhole(_ security: TestSecurity) async throws {
    let messages: [[Bytes]] = [
      [[]], [[1], [2, 3]], [[], [4]],
      [Bytes(repeating: 5, count: 100_000), [6], [], Bytes(repeating: 7, count: 20_000)], [[8]],
    ]
    try await LoopbackFixture.run(security: security) { fixture in
      let received = try await fixture.loop.flatSubmit {
        let ended = fixture.loop.makePromise(of: [Bytes].self)
        guard let client = fixture.state.value?.client else {
          ended.fail(LoopbackFixture.Closed())
          return ended.futureResult
        }
        var received: [Bytes] = []
        let call = client.stream(
          "/t.T/Chat",
          handlers: ClientStreamHandlers(
            onMessage: { received.append($0) }, onEnd: { _ in ended.succeed(received) }))
        for parts in messages { call.send(parts: parts) }
        call.halfClose()
        return ended.futureResult
      }.get()
      #expect(received == messages.map { Bytes($0.joined()) })
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func deadlineEndsACallOnBothSides(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { fixture in
      _ = try await fixture.unary("/t.T/Echo")
      try await eventually("a call that reaches its handler before its deadline") {
        let reply = try await fixture.unary("/t.T/Hang", [1], timeout: .milliseconds(200))
        #expect(reply.status.code == .deadlineExceeded)
        _ = try await fixture.unary("/t.T/Echo")
        return try await fixture.on { !$0.hanging.isEmpty }
      }
      let isReported = try await fixture.eventually { $0.cancellations.count == 1 }
      #expect(isReported)
      #expect(try await fixture.on { $0.server.counters.callsRunning } == 1)
      try await fixture.on { state in
        state.hanging[0].fail(Status(.cancelled))
        state.hanging = []
      }
      #expect(try await fixture.on { $0.server.counters.callsRunning } == 0)
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func unknownMethodIsUnimplemented(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { fixture in
      let reply = try await fixture.unary("/t.T/Nothing", [1])
      #expect(reply.status == Status(.unimplemented, "unknown method /t.T/Nothing"))
    }
  }
}

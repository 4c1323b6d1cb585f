import HTTP2
import NIOCore
import TestKit
import Testing
import Units

@testable import GRPC

/// How calls and connections end: cancellation, limits, drain, loss, back-off.
@Suite(.serialized)
struct LifecycleTests {
  @Test(arguments: TestSecurity.allCases)
  func cancellationReachesTheHandler(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
      let promise = fixture.loop.makePromise(of: Reply.self)
      let call = try await fixture.loop.submit {
        guard let client = fixture.state.value?.client else { throw LoopbackFixture.Closed() }
        return NIOLoopBound(
          client.unary("/t.T/Hang", []) { promise.succeed($0) }, eventLoop: fixture.loop)
      }.get()
      #expect(try await fixture.eventually { $0.hanging.count == 1 })
      try await fixture.on { _ in call.value.cancel() }
      #expect(try await promise.futureResult.get().status.code == .cancelled)
      #expect(try await fixture.eventually { $0.cancellations == [.client] })
    }
  }

  /// A handler may set callbacks after its call has ended. If the call kept them, they would keep
  /// the handler alive for as long as anyone holds the call.
  @Test(arguments: TestSecurity.allCases)
  func endedCallKeepsNoCallbacks(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
      async let hanging = fixture.unary("/t.T/Hang")
      #expect(try await fixture.eventually { $0.hanging.count == 1 })
      let isKept = try await fixture.on { state in
        let call = state.hanging.removeFirst()
        call.onWritable {}
        let isKeptBefore = call.stream.onWritable != nil
        call.respond([])
        call.onMessage { _ in }
        call.onHalfClose {}
        call.onCancel { _ in }
        call.onWritable {}
        let stream = call.stream
        let isKeptAfter =
          stream.onMessage != nil || stream.onHalfClose != nil || stream.onCancel != nil
          || stream.onWritable != nil
        return [isKeptBefore, isKeptAfter]
      }
      #expect(isKept == [true, false])
      #expect(try await hanging.status == .ok)
    }
  }

  /// A cancelled call counts until its handler has stopped (grpc/grpc-go#6703).
  @Test(arguments: TestSecurity.allCases)
  func cancelledCallsCountUntilTheirHandlersStop(_ security: TestSecurity) async throws {
    var options = ServerOptions()
    options.maxConcurrentStreams = 4
    try await LoopbackFixture.run(options, security: security) { (fixture) async throws -> Void in
      for number in 1...4 {
        let call = try await fixture.loop.submit {
          guard let client = fixture.state.value?.client else { throw LoopbackFixture.Closed() }
          return NIOLoopBound(client.unary("/t.T/Hang", []) { _ in }, eventLoop: fixture.loop)
        }.get()
        #expect(try await fixture.eventually { $0.hanging.count == number })
        try await fixture.on { _ in call.value.cancel() }
      }
      #expect(try await fixture.eventually { $0.cancellations.count == 4 })
      let refused = try await fixture.unary("/t.T/Echo")
      #expect(refused.status.code == .unavailable)
      #expect(refused.wasNotProcessed)
      try await fixture.on { state in
        state.hanging.removeFirst().fail(Status(.cancelled))
        // Releasing a call also ends it.
        state.hanging.removeFirst()
      }
      #expect(try await fixture.on { $0.server.counters.callsRunning } == 2)
      #expect(try await fixture.unary("/t.T/Echo").status == .ok)
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func drainServesOpenCallsAndRefusesNewOnes(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
      async let hanging = fixture.unary("/t.T/Hang")
      #expect(try await fixture.eventually { $0.hanging.count == 1 })
      try await fixture.on { state in
        state.server.drain().assumeIsolated().whenSuccess { state.isDrained = true }
      }
      #expect(
        try await fixture.eventually { $0.events.contains { $0 == .goAway(code: 0, debug: "") } })
      let late = try await fixture.unary("/t.T/Echo")
      #expect(late.status.code == .unavailable)
      #expect(late.wasNotProcessed)
      let isDrained = try await fixture.on { $0.isDrained }
      #expect(!isDrained)
      try await fixture.on { state in
        state.hanging[0].respond([9])
        state.hanging = []
      }
      #expect(try await hanging.message == [9])
      #expect(try await fixture.eventually { $0.isDrained })
    }
  }

  /// Some proxies allow only a few requests per connection. Here the server ends connections by
  /// their age.
  @Test(arguments: TestSecurity.allCases)
  func clientReplacesAnEndedConnectionWithoutALostCall(_ security: TestSecurity) async throws {
    var options = ServerOptions()
    // The age includes the TLS handshake. If that takes longer, the server refuses every call.
    options.maxAge = .milliseconds(security == .tls ? 1000 : 1)
    try await LoopbackFixture.run(options, security: security) { (fixture) async throws -> Void in
      var connections = 0
      for call in 1...2000 where call <= 200 || connections <= 2 {
        let status = try await fixture.echoed()
        #expect(status == .ok)
        try await fixture.pause(.milliseconds(5))
        connections = try await fixture.on { $0.events.count { $0 == .connected } }
      }
      #expect(connections > 2)
    }
  }

  /// An idle connection that the server ends is not replaced at once. The next call must still
  /// connect without waiting for the back-off.
  @Test(arguments: TestSecurity.allCases)
  func callAfterAnIdleConnectionEndedConnectsAtOnce(_ security: TestSecurity) async throws {
    var options = ServerOptions()
    options.maxAge = .milliseconds(1)
    var client = ClientOptions()
    client.minBackoff = .hours(1)
    client.maxBackoff = .hours(1)
    try await LoopbackFixture.run(options, client: client, security: security) {
      (fixture) async throws -> Void in
      for _ in 0..<3 {
        #expect(try await fixture.echoed() == .ok)
        #expect(try await fixture.eventually { $0.client?.state == .backingOff })
      }
    }
  }

  /// After 2^30 calls a connection has no stream id left.
  @Test(arguments: TestSecurity.allCases)
  func clientReplacesAConnectionWithoutStreamIDs(_ security: TestSecurity) async throws {
    var options = ClientOptions()
    options.firstStream = Int32.max - 2 * 9
    try await LoopbackFixture.run(client: options, security: security) {
      (fixture) async throws -> Void in
      async let hanging = fixture.unary("/t.T/Hang")
      #expect(try await fixture.eventually { $0.hanging.count == 1 })
      try await withThrowingTaskGroup(of: Status.self) { group in
        for _ in 0..<100 { group.addTask { try await fixture.unary("/t.T/Echo").status } }
        for try await status in group { #expect(status == .ok) }
      }
      // The first call ends on the first connection, which closes only then.
      #expect(try await fixture.on { $0.server.counters.connectionsOpen } > 1)
      try await fixture.on { $0.hanging.removeFirst().respond([9]) }
      #expect(try await hanging.message == [9])
      #expect(try await fixture.eventually { $0.server.counters.connectionsOpen == 1 })
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func drainEndsCallsAfterItsGraceTime(_ security: TestSecurity) async throws {
    var options = ServerOptions()
    options.drainGrace = .milliseconds(50)
    try await LoopbackFixture.run(options, security: security) { (fixture) async throws -> Void in
      async let hanging = fixture.unary("/t.T/Hang")
      #expect(try await fixture.eventually { $0.hanging.count == 1 })
      try await fixture.on { state in
        state.server.drain().assumeIsolated().whenSuccess { state.isDrained = true }
      }
      let reply = try await hanging
      #expect(reply.status.code == .unavailable)
      #expect(!reply.wasNotProcessed && !reply.isFromServer)
      #expect(try await fixture.eventually { $0.isDrained && $0.cancellations == [.connection] })
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func callsWithWaitForReadyWaitForTheServer(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
      // A port that was free a moment ago.
      let port = try await fixture.loop.flatSubmit { () -> EventLoopFuture<Int> in
        guard let state = fixture.state.value else {
          return fixture.loop.makeFailedFuture(LoopbackFixture.Closed())
        }
        let other = Server(turn: state.turn, router: Router())
        let bound = NIOLoopBound(other, eventLoop: fixture.loop)
        return other.listen(Address(host: "127.0.0.1", port: 0)).flatMap { address in
          bound.value.close().map { address.port }
        }
      }.get()
      try await fixture.on { state in
        state.client?.close()
        state.client = ClientConnection(
          turn: state.turn, address: Address(host: "127.0.0.1", port: port),
          options: state.clientOptions)
      }
      let fast = try await fixture.unary("/t.T/Echo")
      #expect(fast.status.code == .unavailable)
      #expect(fast.wasNotProcessed)
      let late = try await fixture.unary(
        "/t.T/Echo", timeout: .milliseconds(50), waitForReady: true)
      #expect(late.status.code == .deadlineExceeded)
      #expect(late.wasNotProcessed)
      async let patient = fixture.unary("/t.T/Echo", [5], timeout: .minutes(2), waitForReady: true)
      try await fixture.pause(.milliseconds(60))
      _ = try await fixture.loop.flatSubmit {
        fixture.state.value?.server.listen(Address(host: "127.0.0.1", port: port))
          ?? fixture.loop.makeFailedFuture(LoopbackFixture.Closed())
      }.get()
      #expect(try await patient.message == [5])
    }
  }

  /// The first message of `Flood` fills the window of a client that does not read. The second one
  /// fills the call's queue, and no other may follow.
  @Test(arguments: TestSecurity.allCases)
  func serverWaitsForASlowReader(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
      let count = NIOLoopBoundBox.makeBoxSendingValue(0, eventLoop: fixture.loop)
      let call = try await fixture.loop.submit {
        guard let client = fixture.state.value?.client else { throw LoopbackFixture.Closed() }
        let call = client.stream(
          "/t.T/Flood",
          handlers: ClientStreamHandlers(onMessage: { _ in count.value += 1 }, onEnd: { _ in }))
        call.send([])
        call.halfClose()
        call.pause()
        return NIOLoopBound(call, eventLoop: fixture.loop)
      }.get()
      #expect(try await fixture.eventually { $0.flooded >= 2 })
      try await fixture.pause(.milliseconds(100))
      #expect(try await fixture.on { $0.flooded } == 2)
      #expect(try await fixture.on { _ in count.value } == 0)
      try await fixture.on { _ in call.value.resume() }
      #expect(try await fixture.eventually { _ in count.value > 20 })
      try await fixture.on { _ in call.value.cancel() }
      #expect(try await fixture.unary("/t.T/Echo").status == .ok)
    }
  }

  /// The call is paused, so its end can only arrive if all of its 12 MiB fit into the window.
  @Test func widenedWindowLetsAClientSendFarAhead() async throws {
    try await LoopbackFixture.run { (fixture) async throws -> Void in
      let messages = [Bytes](repeating: Bytes(repeating: 7, count: 1 << 20), count: 12)
      async let result = fixture.stream("/t.T/Wait", messages, timeout: .seconds(30))
      #expect(try await fixture.eventually { !$0.hanging.isEmpty })
      try await fixture.on { $0.hanging[0].widenWindow() }
      #expect(try await fixture.eventually { $0.hanging[0].stream.isRemoteClosed })
      try await fixture.on { $0.hanging[0].finish() }
      _ = try await result
    }
  }

  /// The server has sent everything and closed the stream while the client was paused. The client
  /// must still get all messages, and only then the end.
  @Test(arguments: TestSecurity.allCases)
  func pausedClientGetsAllMessagesBeforeTheEnd(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
      let seen = NIOLoopBoundBox.makeBoxSendingValue([Bytes](), eventLoop: fixture.loop)
      let end = NIOLoopBoundBox.makeBoxSendingValue(Status?.none, eventLoop: fixture.loop)
      let call = try await fixture.loop.submit {
        guard let client = fixture.state.value?.client else { throw LoopbackFixture.Closed() }
        let call = client.stream(
          "/t.T/Source",
          handlers: ClientStreamHandlers(
            onMessage: { seen.value.append($0) }, onEnd: { end.value = $0.status }))
        call.send([5])
        call.halfClose()
        call.pause()
        return NIOLoopBound(call, eventLoop: fixture.loop)
      }.get()
      try await fixture.pause(.milliseconds(60))
      #expect(try await fixture.on { _ in end.value } == nil)
      try await fixture.on { _ in call.value.resume() }
      #expect(try await fixture.eventually { _ in end.value != nil })
      #expect(try await fixture.on { _ in end.value } == .ok)
      #expect(try await fixture.on { _ in seen.value } == [[0], [1], [2], [3], [4]])
    }
  }

  /// A handler may take over a call whose client has sent everything and closed its side already.
  /// The handler must get all messages, and then the end.
  @Test(arguments: [[], [[1], [2]]] as [[Bytes]], TestSecurity.allCases)
  func lateHandlerGetsAllMessagesAndThenTheEnd(
    messages: [Bytes], _ security: TestSecurity
  ) async throws {
    try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
      async let result = fixture.stream("/t.T/Wait", messages, timeout: .seconds(30))
      #expect(
        try await fixture.eventually { $0.hanging.first?.stream.isRemoteClosed == true })
      try await fixture.on { state in
        let call = state.hanging.removeFirst()
        call.onHalfClose { call.finish() }
        call.onMessage { call.send($0) }
        call.resume()
      }
      #expect(try await result.messages == messages)
      #expect(try await result.reply.status == .ok)
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func unreadResponsesEndTheConnection(_ security: TestSecurity) async throws {
    var options = ServerOptions()
    options.maxUnread = .milliseconds(100)
    var client = ClientOptions()
    client.reconnects = false
    try await LoopbackFixture.run(options, client: client, security: security) {
      (fixture) async throws -> Void in
      try await fixture.on { state in
        let call = state.client?.stream(
          "/t.T/Flood", handlers: ClientStreamHandlers(onMessage: { _ in }, onEnd: { _ in }))
        call?.send([])
        call?.halfClose()
        call?.pause()
      }
      #expect(
        try await fixture.eventually { $0.server.counters.ended.map(\.budget) == ["zero_window"] })
      #expect(
        try await fixture.eventually {
          $0.events.contains(.goAway(code: 11, debug: "zero_window"))
        })
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func tooManyPingsDoubleTheKeepaliveInterval(_ security: TestSecurity) async throws {
    var options = ClientOptions()
    options.keepalive = .milliseconds(100)
    try await LoopbackFixture.run(client: options, security: security) {
      (fixture) async throws -> Void in
      async let hanging = fixture.unary("/t.T/Hang")
      #expect(
        try await fixture.eventually {
          $0.events.contains(.goAway(code: 11, debug: "too_many_pings"))
        })
      #expect(try await hanging.status.code == .unavailable)
      #expect(try await fixture.on { $0.client?.keepalive } == .milliseconds(200))
    }
  }

  /// The client writes these calls at once, and together they fit into one read.
  @Test(arguments: TestSecurity.allCases)
  func callsInOneReadAreOneBurst(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
      // After this answer neither side has anything left to send.
      _ = try await fixture.unary("/t.T/Echo")
      let before = try await fixture.on { state in
        for _ in 0..<20 { state.client?.unary("/t.T/Hang", []) { _ in } }
        return state.bursts
      }
      #expect(try await fixture.eventually { $0.hanging.count == 20 })
      #expect(try await fixture.on { $0.bursts } == before + 1)
    }
  }

  /// A turn without a read, such as a timer's, is not reported as a burst, so it does not end a
  /// batch.
  @Test(arguments: TestSecurity.allCases)
  func turnWithoutAReadIsNoBurst(_ security: TestSecurity) async throws {
    try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
      let before = try await fixture.on { state in
        state.turn.atEnd { state.isDrained = true }
        return state.bursts
      }
      #expect(try await fixture.eventually { $0.isDrained })
      #expect(try await fixture.on { $0.bursts } == before)
    }
  }

  /// Idle connections must not keep out clients with calls: at the limit the server closes an idle
  /// one.
  @Test(arguments: TestSecurity.allCases)
  func idleConnectionIsClosedForANewOne(_ security: TestSecurity) async throws {
    var options = ServerOptions()
    options.maxConnections = 2
    try await LoopbackFixture.run(options, security: security) { (fixture) async throws -> Void in
      func connect(
        _ path: String
      ) async throws -> (NIOLoopBound<ClientConnection>, EventLoopFuture<Reply>) {
        let promise = fixture.loop.makePromise(of: Reply.self)
        let connection = try await fixture.on { state in
          var options = state.clientOptions
          options.reconnects = false
          let connection = ClientConnection(
            turn: state.turn, address: state.address, options: options)
          connection.unary(path, [], waitForReady: true) { promise.succeed($0) }
          return NIOLoopBound(connection, eventLoop: fixture.loop)
        }
        return (connection, promise.futureResult)
      }
      let busy = try await connect("/t.T/Hang")
      #expect(try await fixture.eventually { $0.hanging.count == 1 })
      // Each of these is idle once it is answered.
      var idle: [NIOLoopBound<ClientConnection>] = []
      for _ in 0..<10 {
        let (connection, reply) = try await connect("/t.T/Echo")
        idle.append(connection)
        #expect(try await reply.get().status == .ok)
      }
      #expect(try await fixture.eventually { $0.server.counters.connectionsOpen <= 2 })
      #expect(try await fixture.on { $0.server.counters.connectionsRefused } == 0)
      // Both connections are in use, so there is no room.
      let second = try await connect("/t.T/Hang")
      #expect(try await fixture.eventually { $0.hanging.count == 2 })
      let third = try await connect("/t.T/Echo")
      #expect(try await fixture.eventually { $0.server.counters.connectionsRefused > 0 })
      try await fixture.on { state in for call in state.hanging { call.respond([]) } }
      #expect(try await busy.1.get().status == .ok)
      #expect(try await second.1.get().status == .ok)
      // A connection that is not closed may be released on its loop only.
      let all = idle + [busy.0, second.0, third.0]
      try await fixture.on { _ in for connection in all { connection.value.close() } }
      #expect(try await third.1.get().status.code == .unavailable)
    }
  }

  @Test(arguments: TestSecurity.allCases)
  func clientRefusesResponsesOverItsLimit(_ security: TestSecurity) async throws {
    var options = ClientOptions()
    options.maxMessage = ByteCount(100)
    try await LoopbackFixture.run(client: options, security: security) {
      (fixture) async throws -> Void in
      let reply = try await fixture.unary("/t.T/Echo", Bytes(repeating: 1, count: 101))
      #expect(reply.status.code == .resourceExhausted)
      #expect(!reply.isFromServer)
      #expect(try await fixture.unary("/t.T/Echo", Bytes(repeating: 1, count: 100)).status == .ok)
    }
  }
}

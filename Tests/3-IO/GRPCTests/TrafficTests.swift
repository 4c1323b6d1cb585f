import GRPC
import NIOCore
import Testing
import Units

/// The counters come from fixed offsets in a kernel struct, so they are compared with a known exchange.
@Test(arguments: TestSecurity.allCases)
func aCallReportsTheBytesOfItsConnectionInEachDirection(_ security: TestSecurity) async throws {
  try await LoopbackFixture.run(security: security) { (fixture) async throws -> Void in
    _ = try await fixture.unary("/t.T/Large", [2])
    let measured = try await fixture.on { [loop = fixture.loop] state in
      let promise = loop.makePromise(of: [UInt64].self)
      var call: ClientCall?
      let handlers = ClientStreamHandlers(
        onMessage: { _ in
          let traffic = call?.measureTraffic()
          promise.succeed(traffic.map { [$0.acknowledged, $0.received] } ?? [])
        }, onEnd: { _ in promise.succeed([]) })
      call = state.client?.stream("/t.T/Chat", handlers: handlers)
      call?.send(Bytes(repeating: 1, count: 1 << 20))
      #expect(state.client?.hasTransfer == true)
      return promise.futureResult
    }.get()
    #expect(measured.map { $0 >> 20 } == [1, 3])
  }
}

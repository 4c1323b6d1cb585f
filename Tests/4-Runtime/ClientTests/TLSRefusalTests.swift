import GRPC
import Testing
import Units

@testable import Client

/// When a call gives up because of TLS.
@Suite struct TLSRefusalTests {
  private static func refusal(_ kind: TLSRejection.Kind?) -> TLSRefusal? {
    var status = Status(.unavailable, "10.0.0.9:7600: cannot connect: no TLS certificate")
    status.tlsRejection = kind.map { TLSRejection($0, "any wording") }
    return TLSRefusal(
      CallError(
        status: status, address: Address("10.0.0.9:7600"), attempts: 1, isFromServer: false,
        trailers: Metadata()))
  }

  @Test(
    arguments: [(.misconfigured, true), (.unanswered, true), (.transient, false), (nil, nil)]
      as [(TLSRejection.Kind?, Bool?)])
  func refusalLastsIfARetryCannotHelp(_ kind: TLSRejection.Kind?, _ isLasting: Bool?) {
    #expect(TLSRefusalTests.refusal(kind)?.isLasting == isLasting)
  }

  @Test func callGivesUpOnceEveryAddressRefuses() {
    var refusals = TLSRefusals()
    let foreign = TLSRefusalTests.refusal(.misconfigured)
    #expect(!refusals.areFinal(at: [0, 1], .zero))
    refusals.record(foreign, at: 0, .zero)
    #expect(refusals.areFinal(at: [0], .zero) && !refusals.areFinal(at: [0, 1], .zero))
    // Somebody restarts this node.
    refusals.record(TLSRefusalTests.refusal(nil), at: 1, .zero)
    #expect(!refusals.areFinal(at: [0, 1], Monotonic.zero + .seconds(1)))
    refusals.record(foreign, at: 1, .zero)
    #expect(refusals.areFinal(at: [0, 1], .zero))
  }

  @Test func serverThatStopsIsNotTakenForOneOfPlainText() {
    var refusals = TLSRefusals()
    let silent = TLSRefusalTests.refusal(.unanswered)
    func time(_ milliseconds: Int64) -> Monotonic { Monotonic.zero + .milliseconds(milliseconds) }
    refusals.record(silent, at: 0, time(0))
    refusals.record(silent, at: 0, time(150))
    #expect(!refusals.areFinal(at: [0], time(150)))
    // It is gone, so that the time begins again.
    refusals.record(nil, at: 0, time(180))
    refusals.record(silent, at: 0, time(300))
    #expect(!refusals.areFinal(at: [0], time(499)))
    refusals.record(silent, at: 0, time(500))
    #expect(refusals.areFinal(at: [0], time(500)))
  }
}

import Messages
import Sandbox
import Testing
import Units

@testable import Worker

@Suite struct SlowLinkTests {
  /// Whether each result arrives once, as fast as the link allows, while the long attempt keeps running.
  private func onlyDelays(_ link: SlowLink) -> Bool {
    var link = link
    link.run(for: link.transferTime + 20_000, until: \.isDone)
    link.run(for: 20_000)
    return link.results.sorted() == link.jobs.keys.sorted().filter { $0 != SlowLink.longAttempt }
      && link.lapse == nil && link.streams == 1 && link.warnings.isEmpty && !link.hasOverstayed
  }

  /// Returns a link on which large messages are in transit.
  private func busyLink(_ seed: UInt64) -> SlowLink {
    var link = SlowLink(seed: seed)
    link.run(for: 60_000) { $0.up.queue.contains(where: \.isLarge) }
    link.run(for: Int64(seed * 700), until: \.isDone)
    return link
  }

  @Test(arguments: 1...40 as ClosedRange<UInt64>) func aSlowLinkOnlyDelaysMessages(seed: UInt64) {
    #expect(onlyDelays(SlowLink(seed: seed)))
  }

  @Test func theSeedsFindAWorkerThatCountsOnlyResponses() {
    #expect((1...3).contains { !onlyDelays(SlowLink(seed: $0, countsOnlyResponses: true)) })
  }

  @Test(arguments: [SlowLink.Fault.cut, .noQuorum], 1...10 as ClosedRange<UInt64>)
  func aLeaseThatIsNotConfirmedEnds(fault: SlowLink.Fault, seed: UInt64) {
    var link = busyLink(seed)
    link.fault = fault
    link.run(for: 9_100)
    #expect(link.lapse != nil && !link.hasOverstayed)
    link.run(for: 1_000)
    #expect(link.streams > 1)
  }

  @Test(arguments: 1...10 as ClosedRange<UInt64>)
  func aDeadConnectionIsReplacedAlthoughRenewalsSucceed(seed: UInt64) {
    var link = busyLink(seed)
    link.fault = .deadConnection
    link.run(for: 20_000)
    #expect(link.streams == 2)
    link.run(for: link.transferTime + 20_000, until: \.isDone)
    #expect(link.isDone && link.lapse == nil && !link.hasOverstayed)
  }

  @Test(arguments: 1...10 as ClosedRange<UInt64>)
  func aWorkerThatCannotDeliverGivesUpItsLeasesWithoutGuessingWhy(seed: UInt64) {
    var link = SlowLink(seed: seed)
    link.fault = .largePacketsLost
    link.run(for: 45_000)
    #expect(link.lapse != nil)
    #expect(link.warnings.contains { $0.contains("3 streams in a row") })
    #expect(!link.warnings.contains { $0.contains("MTU") })
  }

  /// A frozen node's kernel still acknowledges what the worker sends.
  @Test func acknowledgementsWithoutABacklogDoNotDelayTheMoveToAnotherNode() {
    var worker = SimulatedWorker.connected()
    worker.run(3_000)
    for count in 1...9 as ClosedRange<UInt64> {
      worker.run(300)
      #expect(worker.actions.contains(.measure))
      worker.step(.measured(acknowledged: count * 50_000, received: 0, isSending: false))
      #expect(worker.actions.isEmpty)
    }
    worker.run(300)
    #expect(worker.actions.contains(.disconnect))
  }

  /// The leader takes back every lease up to `lastGrant` that a renewal does not list.
  @Test func aRenewalThatOvertakesAResultStillListsItsLease() {
    var worker = SimulatedWorker.connected()
    worker.lease(5)
    worker.end(5)
    worker.run(3_000)
    let sent = worker.now
    for count in 1...2 as ClosedRange<UInt64> {
      worker.run(300)
      worker.step(.measured(acknowledged: count * 9_000, received: 0, isSending: true))
    }
    let held = [HeldLease(execution: "E5", token: 5, ended: true)]
    let request = KeepAliveRequest(session: "s1", lastGrant: 5, held: held)
    #expect(worker.actions.last == .keepAlive(request, beat: 1, timeout: .seconds(6)))
    #expect(worker.commands.isEmpty)
    worker.step(.keptAlive(beat: 1))
    #expect(worker.commands == [.lease(until: sent + .seconds(9))])
  }
}

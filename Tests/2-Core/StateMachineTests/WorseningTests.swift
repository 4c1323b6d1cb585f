import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

/// An acknowledgement covers only what its reader saw.
@Suite struct WorseningTests {
  @Test(arguments: [
    ("Mon Jan  4 02:00:01 UTC 2027: degraded", "Tue Feb 16 02:00:09 UTC 2027: degraded", true),
    ("cannot write /tmp/tmp.aBcDeFgHiJ", "cannot write /tmp/tmp.KlMnOpQrSt", true),
    ("wrote 17 files in 3.2s", "wrote 17 files in 44s", true),
    ("commit 3fa9c1e is broken", "commit b77d0a2 is broken", true),
    (
      "mkstemp \"/b/.shop.dump.TeNJmR\" failed (13)",
      "mkstemp \"/b/.shop.dump.eVs954\" failed (13)", true
    ),
    ("2030-01-16T02:00:01Z job[4711]: failed", "2030-01-17T03:10:09Z job[4890]: failed", true),
    ("no /b/2030-01-16/db_20300116.sql", "no /b/2030-01-17/db_20300117.sql", true),
    ("id 550e8400-e29b-41d4-a716-446655440000", "id f47ac10b-58cc-4372-a567-0e02b2c3d479", true),
    ("no /b/2030-01-16/test.sql", "no /b/2030-01-17/customers.sql", false),
    ("cannot reach 10.0.0.5", "cannot reach 10.0.0.6", false),
    ("web-01 is down", "web-02 is down", false),
    ("db1.example.org: failed", "db2.example.org: failed", false), ("free: 40G", "free: 0G", false),
    ("/dev/nvme0n1: bad", "/dev/nvme1n1: bad", false),
    ("1200 files lost", "950000 files lost", false),
    ("gave up after 12 seconds", "gave up after 40 seconds", true),
    ("Failed Devices : 1", "Failed Devices : 2", false),
    ("/var is 91% full", "/var is 100% full", false), ("85.5% full", "99.9% full", false),
    ("1/12 failed", "12/12 failed", false), ("Failures: 1.", "Failures: 12.", false),
    ("real 1.52", "real 2.5", true), ("failed on 05/01", "failed on 06/01", true),
    ("failed on 12.01.2030", "failed on 13.01.2030", true),
    ("the spare disk is missing", "the array has FAILED", false),
    ("/dev/sda1 is faulty", "/dev/sdb1 is faulty", false),
    ("db1: no route", "db2: no route", false),
    ("HTTP 404", "HTTP 500", false), ("[UU_]", "[U__]", false), ("été", "hiver", false),
  ])
  func newOutputEndsAnAcknowledgement(first: String, second: String, isSame: Bool) throws {
    var inbox = Inbox()
    inbox.fail(printing: [first, "done"])
    #expect(inbox.last?.incident?.newOutput == "")
    inbox.acknowledge()
    try inbox.node.continueReloaded()
    #expect(inbox.fail(printing: [second, "done"]) == (isSame ? [] : [.failed]))
    #expect(inbox.isAcknowledged() == isSame)
    #expect(inbox.last?.incident?.newOutput == (isSame ? "" : second))
    #expect(inbox.last?.incident?.endedAcknowledgement == !isSame)
  }

  @Test(arguments: [(7, true), (30, false)])
  func acknowledgementDoesNotCoverTheNextRunOfARareJob(days: Int64, isCovered: Bool) {
    var inbox = Inbox()
    inbox.fail()
    inbox.acknowledge()
    #expect(inbox.wait(.hours(24 * days)) == [])
    #expect(inbox.fail() == (isCovered ? [] : [.failed]))
  }

  @Test(arguments: [0, 450, 899]) func newLineIsNoticedAnywhereInALongOutput(position: Int) {
    var lines = (0..<900).map { number in
      String("\(number)".map { Character(UnicodeScalar(($0.asciiValue ?? 0) + 49)) })
    }
    var inbox = Inbox()
    inbox.fail(printing: lines)
    inbox.acknowledge()
    #expect(inbox.fail(printing: lines) == [])
    lines[position] = "the array has FAILED"
    #expect(inbox.fail(printing: lines) == [.failed])
  }

  @Test func numberIsNewsOnlyOutsideTheRangeThatWasSeen() {
    var inbox = Inbox()
    for count in [10, 30] { inbox.fail(printing: ["\(count) files are missing"]) }
    inbox.acknowledge()
    #expect(
      [20, 11, 31].map { inbox.fail(printing: ["\($0) files are missing"]) } == [[], [], [.failed]])
  }

  @Test func outputThatKeepsChangingIsSentAtGrowingIntervals() {
    var inbox = Inbox()
    for letter in "abcdefghijklmnopqrstuvwx" {
      inbox.fail(printing: ["line \(letter)"])
      inbox.wait(.minutes(58))
    }
    let times = inbox.received.map(\.time)
    #expect(
      zip(times, times.dropFirst()).map { ($1 - $0 + .minutes(30)).microseconds / 3_600_000_000 }
        == [1, 1, 4, 16])
  }

  @Test func outputThatWasNotSentBeforeTheAcknowledgementIsStillSent() {
    var inbox = Inbox()
    #expect(inbox.fail(printing: ["a"]) + inbox.fail(printing: ["b"]) == [.failed, .failed])
    #expect(inbox.fail(printing: ["c"]) + inbox.fail(printing: ["a"]) == [])
    inbox.acknowledge()
    #expect(inbox.wait(.hours(72)) == [.failed])
    #expect(inbox.last?.incident?.newOutput == "c" && inbox.isAcknowledged())
  }

  private func slowJob(_ change: (inout NotifyPolicy) -> Void = { _ in }) -> Inbox {
    var inbox = Inbox {
      $0.longerThan = .hours(2)
      change(&$0)
    }
    inbox.node.edit("a", "timeouts.attempt") { $0.timeouts = Timeouts(attempt: .hours(24 * 20)) }
    return inbox
  }

  @Test(arguments: [false, true]) func delayThatDoublesEndsAnAcknowledgement(once: Bool) throws {
    var inbox = slowJob { $0.once = once }
    _ = (inbox.node.enqueue("a"), inbox.node.startAll())
    #expect(inbox.wait(.hours(5)) == [.ranTooLong])
    inbox.acknowledge()
    try inbox.node.continueReloaded()
    #expect(inbox.wait(.minutes(295)) == [])
    #expect(inbox.wait(.minutes(10)) == [.ranTooLong] && !inbox.isAcknowledged())
  }

  @Test func acknowledgedSlownessCoversOnlyRunsThatEnd() {
    var inbox = slowJob()
    func slowRun() {
      _ = inbox.node.enqueue("a")
      let grants = inbox.node.startAll()
      inbox.wait(.hours(3))
      for grant in grants { inbox.node.complete(grant) }
      inbox.succeed()
    }
    slowRun()
    slowRun()
    inbox.acknowledge()
    let count = inbox.received.count
    for _ in 0..<12 { slowRun() }
    #expect(inbox.received.count == count && inbox.isAcknowledged())
    _ = (inbox.node.enqueue("a"), inbox.node.startAll())
    #expect(inbox.wait(.hours(8)) == [.ranTooLong])
  }

  @Test func acknowledgedFlappingDoesNotCoverADayWithoutASuccess() {
    var inbox = Inbox()
    _ = inbox.fail() + inbox.succeed() + inbox.fail()
    inbox.acknowledge()
    #expect(inbox.succeed() + inbox.fail() + inbox.wait(.hours(23)) == [])
    #expect(inbox.wait(.hours(2)) == [.failed])
  }

  @Test(arguments: [false, true]) func watchdogIsNeverSilenced(isStopped: Bool) {
    var inbox = Inbox()
    inbox.node = .notifying(schedule: isStopped ? "0 0 1 6 *" : "") {
      if isStopped { $0.stoppedFor = .hours(26) } else { $0.successWithin = .hours(26) }
    }
    inbox.fail()
    inbox.acknowledge()
    if isStopped { inbox.node.send(.pauseSchedule, PauseScheduleRequest(schedule: "a")) }
    #expect(inbox.examine(after: .hours(26)) == [.noSuccess] && !inbox.isAcknowledged())
    inbox.acknowledge()
    #expect(inbox.wait(.hours(6 * 24)) == [])
    #expect(inbox.wait(.hours(25)) == [.noSuccess])
  }

  @Test func hostThatIsOffEveryNightStaysAcknowledgedUntilItStaysOff() {
    var inbox = Inbox()
    inbox.strand("b", on: "db1")
    func night(_ length: TimeSpan = .hours(10)) -> [NotifyPolicy.Kind] {
      let session = inbox.node.join("db1")
      for grant in inbox.node.dispatch([session]) { inbox.node.complete(grant) }
      let sent = inbox.wait(.hours(14))
      inbox.node.disconnect(session)
      _ = inbox.node.enqueue("b")
      return sent + inbox.wait(length)
    }
    inbox.wait(.hours(10))
    #expect(night() == [.recovered, .didNotStart])
    inbox.acknowledge("hosts/db1")
    for _ in 0..<5 { #expect(night() == []) }
    #expect(night(.hours(25)) == [.didNotStart])
  }

  @Test func furtherLossEndsTheAcknowledgementOfAFinding() {
    var inbox = Inbox()
    inbox.configure(NoticeSettings(operators: [SingleNode.ops]), "operators")
    var finding = ClusterFinding(check: "dead-letters", subject: "c")
    finding.lastLoss = inbox.node.clock
    #expect(inbox.change { $0.raise(finding, &$1) } == [.cluster])
    inbox.acknowledge(finding.key)
    #expect(inbox.change { $0.raise(finding, &$1) } + inbox.wait(.hours(50)) == [])
    finding.lastLoss = inbox.node.clock
    #expect(inbox.change { $0.raise(finding, &$1) } == [.cluster])
  }
}

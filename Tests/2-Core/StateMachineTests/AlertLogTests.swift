import Messages
import Testing
import Units

@testable import Leader
@testable import StateMachine

@Suite struct AlertLogTests {
  /// A cluster without any notification settings, and with the job `a`.
  private struct Site {
    var node = SingleNode()
    var log = AlertLog()
    var monitor = ClusterMonitor()
    var waiting: [Int] = []

    init(notify: NotifyPolicy? = nil) {
      _ = node.session(capacity: 1_000)
      node.job("a", notify: notify)
    }

    /// Steps once a second, and returns the incidents of the lines.
    mutating func watch(seconds: Int, seeing observed: [ClusterFinding] = []) -> [String] {
      (0..<seconds).flatMap { _ in
        node.tick(after: .seconds(1))
        if monitor.isDue(at: node.clock) {
          #expect(monitor.review(observed: observed, of: node.machine, at: node.clock) == nil)
        }
        let due = log.step(
          node.machine, findings: monitor.findings(of: node.machine), at: node.clock)
        if due.waiting > 0 { waiting.append(due.waiting) }
        return due.lines.map(\.incident)
      }
    }
  }

  @Test func failuresInARowAreOneAlertAndARelapseIsAnother() {
    var site = Site()
    site.node.runOnce(succeeds: true)
    #expect(site.watch(seconds: 5) == [])
    for _ in 0..<2 {
      site.node.runOnce(succeeds: false)
      #expect(site.watch(seconds: 90) == ["job/a"])
      site.node.runOnce(succeeds: false)
      #expect(site.watch(seconds: 90) == [])
      site.node.runOnce(succeeds: true)
      #expect(site.watch(seconds: 90) == [])
    }
  }

  @Test func failureThatIsOverBeforeThePassIsLoggedEvenByTheNextLeader() {
    var site = Site()
    site.node.runOnce(succeeds: false)
    site.node.tick(after: .milliseconds(1))
    site.node.runOnce(succeeds: true)
    #expect(site.watch(seconds: 10) == ["job/a"])
    site.log = AlertLog()
    #expect(site.watch(seconds: 600) == ["job/a"])
    site.log = AlertLog()
    #expect(site.watch(seconds: 10) == [])
  }

  @Test func flappingJobGetsOneLineAMinuteAndItsLastFailureIsNotLost() {
    var site = Site()
    var count = 0
    for _ in 0..<15 {
      for succeeds in [false, true] {
        site.node.runOnce(succeeds: succeeds)
        count += site.watch(seconds: 3).count
      }
    }
    #expect(count == 2)
    #expect(site.watch(seconds: 400) == ["job/a"])
  }

  @Test func toleratedAndSilencedFailuresAreNotAlerts() {
    var site = Site(notify: NotifyPolicy(afterFailures: 2))
    for succeeds in [false, true, false] {
      site.node.runOnce(succeeds: succeeds)
      #expect(site.watch(seconds: 5) == [])
    }
    let silence = Silence(job: "a", untilTime: site.node.clock + .seconds(30))
    site.node.send(.createSilence, CreateSilenceRequest(silence: silence))
    site.node.runOnce(succeeds: false)
    #expect(site.watch(seconds: 20) == [])
    #expect(site.watch(seconds: 20) == ["job/a"])
  }

  @Test func stormIsLoggedCompletelyAtABoundedRate() {
    var site = Site()
    for number in 0..<(AlertLog.maxJobsPerStep + 10) {
      site.node.job("idle-\(number)", notify: nil)
    }
    let names = (0..<250).map { "storm-\($0)" }
    for name in names {
      site.node.job(name, notify: nil)
      site.node.runOnce(name, succeeds: false)
    }
    let minutes = (0..<4).map { _ in site.watch(seconds: 60) }
    #expect(minutes.map(\.count) == [100, 100, 50, 0] && site.waiting == [150, 50])
    #expect(Set(minutes.joined()) == Set(names.map { "job/" + $0 }))
  }

  @Test func findingIsLoggedWithoutOperatorsAndAgainWhenItWorsensOrReturns() {
    var site = Site()
    var disk = ClusterFinding(check: "disk", subject: "n1")
    #expect(site.watch(seconds: 240, seeing: [disk]) == [])
    #expect(site.watch(seconds: 600, seeing: [disk]) == ["disk/n1"])
    disk.isSevere = true
    #expect(site.watch(seconds: 300, seeing: [disk]) == ["disk/n1"])
    #expect(site.watch(seconds: 300) == [])
    #expect(site.watch(seconds: 90, seeing: [disk]) == ["disk/n1"])
  }

  @Test func operatorsAndTheirDeclaredAbsenceExcludeEachOther() {
    func update(_ node: inout SingleNode, _ settings: NoticeSettings, _ mask: [String]) -> Bool {
      let request = UpdateNoticeSettingsRequest(settings: settings, updateMask: mask)
      return node.send(.updateNoticeSettings, request).isSuccess
    }
    var (node, old) = (SingleNode(), SingleNode(version: 12))
    let (none, both) = (
      NoticeSettings(noOperators: true), NoticeSettings(operators: ["a@b"], noOperators: true)
    )
    let results = [
      update(&old, none, ["no_operators"]), update(&node, both, []), update(&node, none, []),
    ]
    #expect(results == [false, false, true] && node.machine.noticeSettings.noOperators)
    // A client sends back what it has read, with the operators that it has added.
    let isAccepted = update(&node, both, [])
    #expect(isAccepted && !node.machine.noticeSettings.noOperators)
  }
}

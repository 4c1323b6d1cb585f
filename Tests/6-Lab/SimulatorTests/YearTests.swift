import Checkers
import TestKit
import Testing

@testable import Simulator

/// Short parts of the simulated year. `tools/simulate year` runs whole years.
@Suite struct YearTests {
  @Test(arguments: Sample.fixed(oneIn: 9, of: YearOptions.Fault.allCases))
  func faultIsReportedWithFewMessages(_ fault: YearOptions.Fault) {
    var options = YearOptions()
    (options.faults, options.days) = (
      [fault], fault.isForgotten || fault == .permanentPause ? 10 : 6
    )
    let year = Year(seed: 0, options: options)
    #expect(year.run() == [])
    #expect(Set(year.history.successes.map(\.job)).count == year.jobs.count)
    // Only the heartbeat can report these two.
    if fault != .outage, fault != .clockAhead {
      #expect(year.history.messages.isEmpty == YearOptions.Fault.harmless.contains(fault))
    }
  }

  @Test func overlappingFaultsAreReported() {
    var options = YearOptions()
    options.days = 10
    #expect(Year(seed: 2, options: options).run() == [])
  }

  @Test(arguments: [
    (YearOptions.Safeguard.watchdog, YearOptions.Fault.skippedRuns, "unreported"),
    (.heartbeatRule, .brokenChannels, "unreported"), (.damping, .flapping, "too many"),
    (.acknowledgementRule, .worsening, "hidden"),
    (.acknowledgementRule, .slowThenHanging, "hidden"),
  ])
  func checkerNoticesAMissingSafeguard(
    safeguard: YearOptions.Safeguard, fault: YearOptions.Fault, violation: String
  ) {
    var options = YearOptions()
    (options.faults, options.without, options.days) = ([fault], [safeguard], 5)
    let found = Year(seed: 0, options: options).run()
    #expect(found.first?.hasPrefix(violation) == true, "\(found)")
  }
}

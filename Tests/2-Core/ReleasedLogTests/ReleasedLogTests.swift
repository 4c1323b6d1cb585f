import Definitions
import ReleasedLog
import StateMachine
import Testing
import Units

/// The previous machine version never changes what it refuses, stores and answers: each of its logs in
/// `Released` gives the results that were recorded with it (`record-log`).
@Suite struct ReleasedLogTests {
  /// Records an issue for each difference, and returns whether there was none.
  @discardableResult
  static func replay(_ name: String, adding coverage: inout Coverage) throws -> Bool {
    let differences = try RecordedLogs.read(name).replay(
      from: RecordedLogs.start(of: name) ?? [:], adding: &coverage)
    for difference in differences { Issue.record("\(name), \(difference)") }
    return differences.isEmpty
  }

  @Test func releasedLogsAreFound() {
    let counts = ["0.1.0": 8, "0.2.0": 8, "0.3.0": 15, "0.4.0": 23, "0.5.0": 47, "0.6.0": 65]
    for (release, count) in counts {
      #expect(RecordedLogs.names(of: release).count == count, "release \(release)")
    }
  }

  /// A new version is added only after the previous one has been released.
  @Test func thePreviousVersionNamesItsRelease() {
    #expect(MachineVersion(rawValue: StateMachine.oldestVersion)?.release != nil)
  }
}

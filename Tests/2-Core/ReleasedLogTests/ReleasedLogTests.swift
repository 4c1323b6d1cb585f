import ReleasedLog
import StateMachine
import Testing
import Units

/// A released machine version never changes what it refuses, stores and answers: every log in
/// `Released` gives the results that were recorded with it (`record-log`).
@Suite struct ReleasedLogTests {
  /// Records an issue for each difference, and returns whether there was none.
  @discardableResult
  static func replay(_ name: String, adding coverage: inout Coverage) throws -> Bool {
    let differences = try RecordedLogs.read(name).replay(adding: &coverage)
    for difference in differences { Issue.record("\(name), \(difference)") }
    return differences.isEmpty
  }

  @Test func releasedLogsAreFound() {
    let counts = ["0.1.0": 8, "0.2.0": 8, "0.3.0": 15, "0.4.0": 23, "0.5.0": 47, "0.6.0": 65]
    for (release, count) in counts {
      #expect(RecordedLogs.names(of: release).count == count, "release \(release)")
    }
  }

  /// From version 8 on, a new version is added only after the previous one has been released.
  @Test func everySupersededVersionNamesItsRelease() {
    for number in 8..<StateMachine.newestVersion {
      #expect(MachineVersion(rawValue: number)?.release != nil, "machine version \(number)")
    }
  }

  @Test func everyReleasedVersionHasLogs() throws {
    for version in MachineVersion.allCases {
      guard let release = version.release else { continue }
      let isReached = try RecordedLogs.names(of: release).contains { name in
        var (machine, output) = (StateMachine(), ApplyOutput(wantsAnswers: false))
        return try RecordedLogs.read(name).entries.contains { entry in
          output.removeAll()
          entry.apply(to: &machine, into: &output)
          return machine.version == version.rawValue
        }
      }
      #expect(
        isReached,
        """
        no log of release \(release) reaches machine version \(version.rawValue): run \
        'record-log scripts \(release) FOLDER' in a checkout of that release
        """)
    }
  }

  /// `ReleasedLogCoverageTests` replays the logs of 0.2.0 to 0.6.0.
  @Test(
    arguments: Set(RecordedLogs.names).subtracting(
      ["0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"].flatMap(RecordedLogs.names(of:))
    ).sorted())
  func everyReleasedEntryGivesItsRecordedResult(name: String) throws {
    var coverage = Coverage()
    try Self.replay(name, adding: &coverage)
  }
}

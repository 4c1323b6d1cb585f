import Foundation
import ReleasedLog
import StateMachine
import Testing
import Units

/// A released machine version never changes what it refuses, stores and answers: every log in
/// `Released` gives the results that were recorded with it (`record-log`).
@Suite struct ReleasedLogTests {
  static let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .appendingPathComponent("Released")

  static let names: [String] = {
    let found = try? FileManager.default.subpathsOfDirectory(atPath: folder.path)
    return (found ?? []).filter { $0.hasSuffix(".log") }.sorted()
  }()

  /// The logs of each release are in a folder of that name, except those of the first.
  static func logs(of release: String) -> [String] {
    names.filter { release == "0.1.0" ? !$0.contains("/") : $0.hasPrefix("\(release)/") }
  }

  private static func read(_ name: String) throws -> ReleasedLog {
    try ReleasedLog(Bytes(Data(contentsOf: folder.appendingPathComponent(name))))
  }

  /// Records an issue for each difference, and returns whether there was none.
  @discardableResult
  static func replay(_ name: String, adding coverage: inout Coverage) throws -> Bool {
    let differences = try read(name).replay(adding: &coverage)
    for difference in differences { Issue.record("\(name), \(difference)") }
    return differences.isEmpty
  }

  @Test func releasedLogsAreFound() {
    for (release, count) in ["0.1.0": 8, "0.2.0": 8, "0.3.0": 15, "0.4.0": 23] {
      #expect(Self.logs(of: release).count == count, "in \(Self.folder.path)")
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
      let isReached = try Self.logs(of: release).contains { name in
        var (machine, output) = (StateMachine(), ApplyOutput(wantsAnswers: false))
        return try Self.read(name).entries.contains { entry in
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

  /// `ReleasedLogCoverageTests` replays the logs of 0.2.0, 0.3.0 and 0.4.0.
  @Test(arguments: Set(names).subtracting(["0.2.0", "0.3.0", "0.4.0"].flatMap(logs(of:))).sorted())
  func everyReleasedEntryGivesItsRecordedResult(name: String) throws {
    var coverage = Coverage()
    try Self.replay(name, adding: &coverage)
  }
}

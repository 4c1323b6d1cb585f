import Foundation
import ReleasedLog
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

  static let ofRelease010 = names.filter { !$0.contains("/") }
  static let ofRelease020 = names.filter { $0.hasPrefix("0.2.0/") }
  static let ofRelease030 = names.filter { $0.hasPrefix("0.3.0/") }

  /// Records an issue for each difference, and returns whether there was none.
  @discardableResult
  static func replay(_ name: String, adding coverage: inout Coverage) throws -> Bool {
    let log = try ReleasedLog(Bytes(Data(contentsOf: folder.appendingPathComponent(name))))
    let differences = try log.replay(adding: &coverage)
    for difference in differences { Issue.record("\(name), \(difference)") }
    return differences.isEmpty
  }

  @Test func releasedLogsAreFound() {
    #expect(Self.ofRelease010.count == 8, "in \(Self.folder.path)")
    #expect(Self.ofRelease020.count == 8, "in \(Self.folder.path)")
    #expect(Self.ofRelease030.count == 15, "in \(Self.folder.path)")
  }

  /// `ReleasedLogCoverageTests` replays the logs of 0.2.0 and 0.3.0.
  @Test(arguments: names.filter { !ofRelease020.contains($0) && !ofRelease030.contains($0) })
  func everyReleasedEntryGivesItsRecordedResult(name: String) throws {
    var coverage = Coverage()
    try Self.replay(name, adding: &coverage)
  }
}

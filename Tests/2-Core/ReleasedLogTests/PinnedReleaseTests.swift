import Definitions
import Foundation
import ReleasedLog
import StateMachine
import TestKit
import Testing
import Units

/// A release is pinned by its recorded logs and its kit. Without them, a later change could alter
/// its machine version, or fail to open its users' data, and still pass every test.
@Suite struct PinnedReleaseTests {
  /// What the repository says about its releases.
  struct Pins {
    /// The version of this build.
    var version: String
    /// The releases that `MachineVersion` names.
    var releases: [String]
    var isNewestMachineVersionReleased: Bool
    var logs: Set<String>
    var kits: Set<String>

    var problems: [String] {
      let number = String(version.prefix { $0 != "-" })
      let isRelease = !version.hasSuffix("-dev")
      var found = releases.filter { !logs.contains($0) }.map {
        "release \($0) has no logs: run 'record-log scripts \($0) FOLDER' on its commit"
      }
      found += Set(releases + (isRelease ? [version] : [])).subtracting(kits).sorted().map {
        "release \($0) has no kit: run tools/release-kit on its commit"
      }
      if isRelease, !isNewestMachineVersionReleased {
        found.append(
          "release \(version) has no logs: record them, and name it in MachineVersion.releases")
      }
      if !isRelease, kits.contains(number) {
        found.append("release \(number) exists: give this build the number of the next release")
      }
      return found
    }
  }

  private static func releasesWithKits() throws -> Set<String> {
    let folder = Repository.path("Tests/ReleaseTests")
    let versions = try FileManager.default.contentsOfDirectory(atPath: folder).compactMap { kit in
      let text = try? String(contentsOfFile: "\(folder)/\(kit)/release", encoding: .utf8)
      return text?.split(separator: "\n").first { $0.hasPrefix("version ") }
    }
    return Set(versions.map { String($0.dropFirst("version ".count)) })
  }

  @Test func everyReleaseHasLogsAndAKit() throws {
    let releases = MachineVersion.releases.values.sorted()
    let pins = Pins(
      version: Release.version, releases: releases,
      isNewestMachineVersionReleased: MachineVersion.allCases.last?.release != nil,
      logs: Set(releases.filter { !RecordedLogs.names(of: $0).isEmpty }),
      kits: try Self.releasesWithKits())
    for problem in pins.problems { Issue.record("\(problem)") }
  }

  /// Release 1.0.0 is pinned in every case. The other values describe release 1.1.0.
  @Test(arguments: [
    (version: "1.1.0-dev", has: "", problems: 0),
    ("1.1.0", "", 2),
    ("1.1.0-rc1", "", 2),
    ("1.1.0", "kit", 1),
    ("1.1.0", "name kit", 1),
    ("1.1.0", "name logs", 1),
    ("1.1.0", "name logs kit", 0),
    ("1.1.0-dev", "name logs kit", 1),
    ("1.1.1", "name logs kit", 1),
    ("1.2.0-dev", "name", 2),
    ("1.2.0-dev", "name logs kit", 0),
  ])
  func onlyADevelopmentBuildMayLackThem(version: String, has: String, problems: Int) {
    func releases(with part: String) -> [String] {
      has.contains(part) ? ["1.0.0", "1.1.0"] : ["1.0.0"]
    }
    let pins = Pins(
      version: version, releases: releases(with: "name"),
      isNewestMachineVersionReleased: has.contains("name"), logs: Set(releases(with: "logs")),
      kits: Set(releases(with: "kit")))
    #expect(pins.problems.count == problems, "\(pins.problems)")
  }
}

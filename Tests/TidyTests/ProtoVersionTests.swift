import Foundation
import Testing

/// A build applies only its own machine version and the previous one, so `proto/` names no others.
@Suite struct ProtoVersionTests {
  /// Returns the options that make no difference at `oldest` or any later version.
  static func obsoleteOptions(in text: String, oldest: Int) -> [String] {
    text.matches(of: /\((?:value_|method_)?(since|until)\)\s*=\s*(\d+)/).filter { option in
      let version = Int(option.2) ?? 0
      return option.1 == "since" ? version <= oldest : version < oldest
    }.map { String($0.0) }
  }

  @Test func noOptionConcernsOnlyVersionsThatAreNoLongerApplied() throws {
    let newest = try VersionWindowTests.newestVersion()
    let paths = Tree.paths(in: "proto/carillon").filter { $0.hasSuffix(".proto") }
    #expect(paths.contains("proto/carillon/v1/jobs.proto"))
    for path in paths {
      let obsolete = Self.obsoleteOptions(in: try Tree.read(path), oldest: newest - 1)
      #expect(
        obsolete.isEmpty, "\(path): delete each such `since`, and whatever has such an `until`")
    }
  }

  @Test(arguments: [
    ("(since) = 1", true), ("(since) = 12", true), ("(since) = 13", false),
    ("(value_since)=12", true), ("(method_since) = 12", true), ("(method_since) = 13", false),
    ("(until) = 11", true), ("(value_until) = 11", true), ("(until) = 12", false),
  ])
  func optionIsObsoleteIfItDoesNotDistinguishVersions(_ option: String, _ isObsolete: Bool) {
    let found = Self.obsoleteOptions(in: "bool a = 1 [\(option)];", oldest: 12)
    #expect(found == (isObsolete ? [option] : []))
  }
}

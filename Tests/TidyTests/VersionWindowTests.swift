import Foundation
import Testing

/// A build applies only its own machine version and the previous one, so the code that serves older
/// versions must not grow.
@Suite struct VersionWindowTests {
  private static let folder = "Sources/2-Core/Definitions/Versions"
  private let sources = Tree.files.filter { !$0.isTest }

  static func newestVersion() throws -> Int {
    let line = /public static let newest = v(\d+)/
    let text = try Tree.read("\(folder)/MachineVersion.swift")
    return try #require(text.firstMatch(of: line).flatMap { Int($0.1) })
  }

  /// Returns whether a line gives a rule, a field or a method any version but the newest. The previous
  /// version may appear only as a default argument, and a method that every version serves has 0.
  static func isOutsideWindow(_ line: Substring, newest: Int) -> Bool {
    let code = Rules.split(line).code
    let defaults = code.matches(of: /since: MachineVersion = \.v(\d+)/)
    let named = code.matches(of: /since(?::| =) (?:MachineVersion)?\.v(\d+)/)
    let methods = code.matches(of: /since: ([1-9]\d*), requestRules/)
    return defaults.contains { Int($0.1) != newest - 1 }
      || (named + methods).contains { Int($0.1) != newest }
  }

  @Test func everySinceNamesTheNewestVersion() throws {
    let newest = try Self.newestVersion()
    for file in sources where file.text.has("since") {
      for (offset, line) in file.lines.enumerated()
      where line.has("since") && Self.isOutsideWindow(line, newest: newest) {
        Issue.record(
          "\(file.path):\(offset + 1): every cluster has this version: delete the rule or `since:`"
        )
      }
    }
  }

  @Test(arguments: [
    ("static let a = VersionRule(since: .v13)", false),
    ("static let a = VersionRule(since: .v12)", true),
    ("static let a = VersionRule(since: MachineVersion.v12)", true),
    ("JobField(path, since: .v13, manifest: .init(key, since: .v9))", true),
    ("key.since = .v12", true), ("since: MachineVersion = .v12", false),
    ("since: MachineVersion = .v11", true), ("since: 0, requestRules: a", false),
    ("since: 12, requestRules: a", true), ("since: 13, requestRules: a", false),
    ("// since: .v9", false),
  ])
  func onlyTheNewestVersionIsInsideTheWindow(_ line: String, _ isOutside: Bool) {
    #expect(Self.isOutsideWindow(line[...], newest: 13) == isOutside)
  }

  /// Lower these numbers when you delete a rule or a use. Raise them only if `Converter` would otherwise
  /// lose acknowledged writes.
  @Test func settledRulesDoNotGrow() {
    func count(_ text: String) -> Int {
      sources.filter { $0.text.has(text) }.flatMap(\.lines).filter { $0.has(text) }
        .reduce(0) { $0 + Rules.split($1).code.components(after: text).count }
    }
    let rules = count("SettledRule(since:")
    let uses = count("follows(settled:") + count("SettledRule.")
    #expect(rules == 91)
    #expect(uses == 209)
  }

  @Test func everySettledRuleIsUsed() throws {
    func names(after prefix: String, in text: String) -> [String] {
      text.components(after: prefix).map { String($0.prefix { $0.isLetter || $0.isNumber }) }
    }
    let used = ["follows(settled: .", "SettledRule.", "begins(."].flatMap { prefix in
      sources.filter { $0.text.has(prefix) }.flatMap { names(after: prefix, in: $0.text) }
    }
    let rules = try Tree.read("\(Self.folder)/SettledRule.swift")
    let unused = Set(names(after: "static let ", in: rules)).subtracting(used)
    #expect(!used.isEmpty && unused.isEmpty, "\(unused.sorted())")
  }
}

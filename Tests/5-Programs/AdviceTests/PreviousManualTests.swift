import Foundation
import TestKit
import Testing

/// The commands in the examples of the previous release's manual still parse, unless the changelog lists
/// them. `tools/manual-examples` extracts them.
@Suite struct PreviousManualTests {
  /// The commands and flags that this release has removed.
  static let removedNames = [
    "job upgrade", "notice", "execution refuse", "--make-up", "--consumers-win", "--cpu-permille",
    "--failed-only", "--update-defaults", "member replace",
  ]

  static func usesRemovedName(_ mention: Mention) -> Bool {
    removedNames.contains { " \(mention.arguments)".contains(" \($0)") }
  }

  @Test func everyExampleStillParses() async throws {
    let examples = try Advice.all(inFile: "Tests/5-Programs/previous-manual.txt")
      .filter { $0.mention.program == "clusterctl" && $0.mention.form == .line }
    #expect(examples.count > 700)
    for example in examples where !Self.usesRemovedName(example.mention) {
      let problem = await Program.problem(of: example.mention, allowsAliases: true)
      #expect(problem == nil, "\(example.path):\(example.line): \(example.mention.text)")
    }
  }

  @Test(arguments: removedNames)
  func removedNameIsInTheTableOfTheChangelog(_ name: String) throws {
    let text = try String(
      contentsOfFile: Repository.path("docs/operate/changelog.md"), encoding: .utf8)
    let newest = try #require(text.components(separatedBy: "\n## ").dropFirst().first)
    #expect(newest.split(separator: "\n").contains { $0.hasPrefix("|") && $0.contains(name) })
  }
}

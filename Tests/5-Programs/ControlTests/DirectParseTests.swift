import ArgumentParser
import Testing

@testable import Control
@testable import ControlMain

/// The direct parse must return what the parse from the root returns, or leave the line to it.
/// `HelpTests` also compares the results for every example.
@Suite struct DirectParseTests {
  /// Describes the type and all values of a command. Help depends only on the words of the line.
  static func contents(_ command: (any ParsableCommand)?) -> String? {
    guard let command else { return nil }
    return type(of: command).configuration.commandName == "help" ? "help" : "\(command)"
  }

  private static func run(values count: Int) -> String {
    "run a " + (0..<count).map { "key\($0)=1" }.joined(separator: " ")
  }

  @Test(arguments: [
    "exec enqueue a --wait --queue=q --on h1 --on h2 x=1", "jobs", "job -n 3", "job get list",
    "job create a --command x --cron @daily --tz UTC --enable --no-enable --cpu 5 --edition 2027",
    "job update a --no-steps --retries -1", "run --on h -- ls --queue --help", "job --help",
    "job create --retries 1 -h", "run a --wait --timeout=5s", run(values: 64),
  ])
  func validLineGivesTheSameCommand(_ line: String) async throws {
    let arguments = Control.normalized(ShellLine.words(line))
    let expected = Self.contents(try await Clusterctl.asyncParseAsRoot(arguments))
    #expect(Self.contents(await DirectParse.command(arguments)) == expected)
  }

  @Test(arguments: [
    "", "help job", "--version", "job --version", "job get a --version", "snapshot", "jbo list",
    "job lst", "job get", "run a --wiat", "run a --queue", "run a --no-queue", "run a b",
    "pool create p", "job create a", "job update a --no-steps=1",
    "---completion job get -- positional@0 0 0", "job get ---completion -- positional@0 0 0",
    "status --generate-completion-script bash", "status --experimental-dump-help", run(values: 65),
  ])
  func otherLineIsLeftToTheCompleteParser(_ line: String) async {
    let arguments = Control.normalized(ShellLine.words(line))
    #expect(Self.contents(await DirectParse.command(arguments)) == nil)
  }

  @Test func tableThatMayBeSkippedHasNoRequiredRow() {
    #expect(ExecutionOptions.rows.filter(\.isRequired).isEmpty)
  }

  /// The direct parse skips the groups, so it would skip their options.
  @Test func noGroupHasOptions() {
    for path in HelpTests.paths.map({ CommandPath.resolve($0).path }) where path.isGroup {
      #expect(Mirror(reflecting: path.command.init()).children.isEmpty, "\(path.fullName)")
    }
  }
}

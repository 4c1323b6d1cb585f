import ArgumentParser
import Testing

@testable import Control
@testable import ControlMain

/// The help pages: their order, their width and their examples.
@Suite struct HelpTests {
  static let paths: [[String]] = {
    func walk(_ path: CommandPath) -> [[String]] { [path.words] + path.children.flatMap(walk) }
    return walk(.root)
  }()

  private func lines(_ command: String, width: Int = 80, subject: String = "all") -> [String] {
    let path = CommandPath.resolve(ShellLine.words(command)).path
    return HelpPage(path: path, width: width, subject: subject).text.split(separator: "\n").map(
      String.init)
  }

  /// Returns the arguments of each `clusterctl` in a shell command, without their quotes.
  private func invocations(in example: String) -> [[String]] {
    let words = ShellLine.words(example.replacing("<(", with: "").replacing("bash)", with: "bash"))
    let commands = words.split { ["|", "&&", ";"].contains($0) }
    return commands.compactMap { command -> [String]? in
      guard let start = command.firstIndex(of: "clusterctl") else { return nil }
      let arguments = command[(start + 1)...].prefix { !"<>#".contains($0.first ?? " ") }
      let unquoted = arguments.map {
        "'\"".contains($0.first ?? " ") ? String($0.dropFirst().dropLast()) : $0
      }
      return unquoted + (command.first == "xargs" ? ["value"] : [])
    }
  }

  @Test(arguments: paths)
  func everyExampleParsesAndTheDirectParseAgrees(_ words: [String]) async {
    for example in Discussion(CommandPath.resolve(words).path.configuration.discussion).examples {
      let all = invocations(in: example)
      #expect(!all.isEmpty, "\(example)")
      for arguments in all where arguments != ["--version"] {
        // Parsing from the root is slow, so start at the command that the words select.
        let (path, rest) = CommandPath.resolve(Control.normalized(arguments))
        await #expect(throws: Never.self, "\(example)") {
          let command = try await
            (path.command as? any AsyncParsableCommand.Type ?? Clusterctl.self)
            .asyncParseAsRoot(rest)
          let direct = await DirectParse.command(path.words + rest)
          #expect(
            DirectParseTests.contents(direct) == DirectParseTests.contents(command), "\(example)")
        }
      }
    }
  }

  @Test(arguments: paths)
  func pageFitsTheTerminalAndKeepsItsExamples(_ words: [String]) {
    let path = CommandPath.resolve(words).path
    let text = HelpPage(path: path, width: 60, subject: "all").text
    #expect(text.contains("Usage: \(path.fullName)"))
    let shown = text.split(separator: "\n\n").first { $0.hasPrefix("Examples:") } ?? ""
    #expect(
      Discussion(String(shown)).examples == Discussion(path.configuration.discussion).examples)
    // Only examples, verbatim lines and single long words may be wider.
    let exempt = String(shown) + "\n" + path.configuration.discussion
    let wide = text.split(separator: "\n").filter { $0.count > 60 && !exempt.contains($0) }
    #expect(wide.allSatisfy { $0.split(separator: " ").count == 1 }, "\(wide)")
    guard !path.isGroup else { return }
    #expect(ArgumentInfo.all(of: path.command).allSatisfy { $0.isHidden || !$0.meaning.isEmpty })
  }

  @Test(
    arguments: [
      ("c a --cron '0 2 * * *' --on db1", 80, ["  c a --cron '0 2 * * *' --on db1"]),
      (
        "c a --cron '0 2 * * *' --on db1", 10,
        ["  c a \\", "      --cron '0 2 * * *' \\", "      --on db1"]
      ),
      (#"c "a \" b" 'c " d'"#, 5, ["  c \\", #"      "a \" b" \"#, #"      'c " d'"#]),
      ("c a # it's a comment", 5, ["  c \\", "      a # it's a comment"]),
    ] as [(String, Int, [String])])
  func exampleBreaksOnlyBetweenWords(_ line: String, _ width: Int, _ expected: [String]) {
    #expect(ShellLine.wrapped(line, to: width) == expected)
  }

  @Test(arguments: ["job create", "job update"])
  func firstPageIsShortAndItsSubjectsReachEveryFlag(_ command: String) {
    func flags(_ subject: String) -> Set<Substring> {
      Set(
        lines(command, subject: subject).filter { $0.hasPrefix("  -") }.map {
          $0.split(separator: " ")[0]
        })
    }
    let first = lines(command, subject: "")
    #expect(first.count <= 36 && flags("").contains("--command"))
    let subjects = first.drop { !$0.hasSuffix("Subjects:") }.dropFirst().joined().split {
      ", ".contains($0)
    }
    #expect(subjects.reduce(flags("")) { $0.union(flags(String($1))) } == flags("all"))
    #expect(flags("memory") == flags("resources") && !flags("memory").contains("--command"))
  }

  @Test func proseIsReflowedButIndentedLinesAreKept() {
    let discussion = Discussion("a\nb\n\nList:\n  0  x\nc\nExamples:\n  run \\\n    --wait\n  logs")
    #expect(discussion.paragraphs.map(\.text) == ["a b", "List:", "c"])
    #expect(discussion.paragraphs[1].verbatim == ["  0  x"])
    #expect(discussion.examples == ["run --wait", "logs"])
  }

  @Test(
    arguments: [
      ("", ["Examples:", "Common commands:", "  status", "  notification", "Exit status:"]),
      (
        "job create",
        [
          "Examples:", "Common settings:", "  --command", "Resource limits:", "  --cpu CORES",
          "Global options:", "  -o, --output", "  --endpoint", "  --tls-key",
        ]
      ),
      ("job update", ["Common settings:", "  --env", "  --set-env", "  --no-env", "Retention:"]),
      ("schedule create", ["Common settings:", "  --job", "  --cron", "Other options:"]),
      ("run", ["Common options:", "  --wait ", "Retries:", "Global options:"]),
      ("consumer update", ["Common settings:", "  --events", "Delivery:"]),
      (
        "queue list",
        ["Options:", "  --filter", "  -n, --limit", "  -w, --watch", "Global options:"]
      ),
    ] as [(String, [String])])
  func commonThingsComeFirst(_ command: String, _ prefixes: [String]) {
    let lines = lines(command)
    let indexes = prefixes.compactMap { prefix in lines.firstIndex { $0.hasPrefix(prefix) } }
    #expect(indexes.count == prefixes.count && indexes == indexes.sorted())
  }

  @Test(arguments: ["job update", "schedule update", "execution run", "consumer update"])
  func headingsNameFlagsThatExist(_ command: String) throws {
    let words = ShellLine.words(command)
    let commands = [words, [words[0], "create"]].map { CommandPath.resolve($0).path }.filter {
      !$0.isGroup
    }
    let names = commands.flatMap { ArgumentInfo.all(of: $0.command) }.map(\.name)
    let type = try #require(commands[0].command as? any HasFlagHeadings.Type)
    #expect(type.headings.flatMap(\.flags).filter { !names.contains("--" + $0) } == [])
  }

  @Test(arguments: [
    ("job create", "--tz"), ("job create", "edition"), ("job update", "edition"),
    ("run", "edition"),
  ])
  func helpHidesOtherSpellings(_ command: String, _ spelling: String) {
    #expect(!lines(command).contains { $0.contains(spelling) })
  }
}

import GRPC
import TestKit
import Testing

@testable import ArgumentParser
@testable import Control
@testable import ControlMain

/// Command lines: every command explains itself, and the exit status tells a usage error from a
/// failure.
@Suite struct CommandTests {
  /// Every command without subcommands, with the words that select it.
  static let leaves: [(words: [String], command: any ParsableCommand.Type)] = {
    var found: [(words: [String], command: any ParsableCommand.Type)] = []
    func walk(_ command: any ParsableCommand.Type, _ words: [String]) {
      let below = command.configuration.subcommands
      if below.isEmpty { found.append((words, command)) }
      for next in below { walk(next, words + [next.configuration.commandName ?? "?"]) }
    }
    walk(Clusterctl.self, [])
    return found
  }()

  @Test func thereAreCommands() { #expect(CommandTests.leaves.count > 35) }

  /// ArgumentParser checks this by itself only in SwiftPM's debug configuration.
  @Test func noCommandDeclaresConflictingArguments() throws {
    for leaf in CommandTests.leaves { try leaf.command._validate(parent: nil) }
  }

  @Test(arguments: leaves.map(\.words))
  func helpShowsTwoExamples(_ words: [String]) throws {
    let leaf = try #require(CommandTests.leaves.first { $0.words == words })
    let examples = leaf.command.configuration.discussion.split(separator: "\n").filter {
      $0.contains("clusterctl ")
    }
    #expect(examples.count >= 2, "\(words.joined(separator: " "))")
    #expect(!leaf.command.configuration.abstract.isEmpty)
  }

  @Test(arguments: leaves.map(\.words))
  func helpIsNotTakenForAValue(_ words: [String]) throws {
    let leaf = try #require(CommandTests.leaves.first { $0.words == words })
    let parsed = try leaf.command.parseAsRoot(["--help"])
    #expect(type(of: parsed).configuration.commandName == "help")
  }

  /// Parsing from the root is slow, and takes the same path for every command.
  @Test(arguments: Sample.fixed(oneIn: 16, of: leaves.map(\.words)))
  func helpExitsWithSuccess(_ words: [String]) {
    do {
      var command = try Clusterctl.parseAsRoot(words + ["--help"])
      try command.run()
      Issue.record("--help was taken for a value")
    } catch { #expect(Clusterctl.exitCode(for: error).isSuccess) }
  }

  /// Nothing listens on port 1 of this machine, so a command that gets as far as the network ends
  /// with 2. No case may use --watch, which would take the output of other tests for an answer.
  @Test(
    arguments: [
      (["nope"], 64), (["job", "creat"], 64), (["job", "get"], 64),
      (["job", "list", "--bogus"], 64),
      (["job", "get", "x", "--timeout", "5q"], 64),
      (["job", "list", "--endpoint", "nowhere"], 64),
      (["execution", "list", "-n", "0", "--endpoint", "127.0.0.1:1"], 64),
      (["event", "list", "-n", "-3", "--endpoint", "127.0.0.1:1"], 64),
      (["schedule", "preview", "--endpoint", "127.0.0.1:1"], 64),
      (
        ["schedule", "preview", "--cron", "@daily", "--every", "1h", "--endpoint", "127.0.0.1:1"],
        64
      ),
      (["status", "--endpoint", "127.0.0.1:1", "--timeout", "60s"], 2),
      (["--endpoint", "127.0.0.1:1", "--timeout", "60s", "job", "list"], 2),
      (["module", "apply", "/no/such/directory", "--endpoint", "127.0.0.1:1"], 66),
      (["job", "apply", "-f", "x", "--prune"], 64),
      (["worker", "drain", "w", "--wait", "--undo"], 64),
      (["snapshot", "restore", "-", "--data", "d", "--name", "n", "--address", "h:1"], 64),
      (["module", "init", "-", "--language", "python"], 64),
      (["cert", "init", "-", "--client", "a"], 64),
      (["job", "list", "--health", "sick"], 64), (["queue", "list", "-n", "0"], 64),
      (["get", "jobs", "--endpoint", "127.0.0.1:1"], 2), ([], 0),
      (["help", "retry"], 0),
      (["version"], 0), (["job", "create", "--help"], 0),
    ] as [([String], Int32)])
  func exitStatusMatchesTheFailure(_ arguments: [String], _ status: Int32) async {
    #expect(await Control.run(arguments) == status)
  }

  @Test func globalOptionsMayPrecedeTheCommand() {
    #expect(
      Control.movingGlobalOptionsLast(["--endpoint", "a:1", "-o", "json", "job", "list"])
        == ["job", "list", "--endpoint", "a:1", "-o", "json"])
    #expect(
      Control.movingGlobalOptionsLast(["--endpoint=a:1", "status"]) == ["status", "--endpoint=a:1"])
    #expect(Control.movingGlobalOptionsLast(["--help"]) == ["--help"])
    #expect(Control.movingGlobalOptionsLast(["--endpoint", "a:1"]) == ["--endpoint", "a:1"])
  }

  @Test func readsSeveralAddresses() throws {
    let context = try Context.parse(["127.0.0.1:7601, [::1]:7602", "h:1"], origin: "--endpoint")
    #expect(context.addresses.map(\.description) == ["127.0.0.1:7601", "[::1]:7602", "h:1"])
  }

  @Test(arguments: [
    ("nowhere", "invalid address 'nowhere' in --endpoint"),
    ("h:0", "invalid address 'h:0' in --endpoint"),
    ("h:99999", "invalid address 'h:99999' in --endpoint"), (",", "--endpoint contains no address"),
  ])
  func errorQuotesAnInvalidAddress(_ text: String, _ expected: String) {
    do throws(Problem) {
      _ = try Context.parse([text], origin: "--endpoint")
      Issue.record("taken for an address")
    } catch {
      #expect(error.message == expected)
      #expect(error.status == .usage)
    }
  }
}

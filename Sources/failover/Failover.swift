import ArgumentParser
import FaultLab
import Glibc
import Units

/// The namespaces in which the process runs, and the owner of its ledger. Set before anything else.
struct RunContext: Sendable {
  var namespaces: Namespaces
  var owner: CleanupLedger.Owner
}

/// `failover`: injects faults into a cluster, and reports what its clients saw.
struct Failover: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "failover",
    abstract: "Injects faults into a cluster and checks what its clients saw.",
    discussion: """
      Examples:
        failover run leader-kill --tries 10
        failover run rolling-restart power-cut -o json --html report.html
        failover run transfer --endpoint 10.0.0.1:7600,10.0.0.2:7600

      Exit status: 0 all limits and checkers hold, 1 one does not or a step could not be done, 64 usage,
      65 a scenario is wrong, 66 no such scenario, 69 the cluster does not answer or a program is
      missing, 71 a program such as ip or mount failed, 73 a file or directory cannot be created, 77 root
      is needed.
      """,
    version: Release.version,
    subcommands: [RunCommand.self, ListCommand.self, CleanCommand.self, WatchCommand.self])

  static func start(_ context: RunContext) async {
    do {
      var command = try parseAsRoot()
      if let run = command as? RunCommand {
        try await run.run(context)
      } else {
        Namespaces.onSignal {}
        try command.run()
      }
    } catch let error as LabError {
      Namespaces.waitForSignalExit()
      // A message that cannot be written has nowhere else to go.
      _ = unsafe Array("failover: \(error)\n".utf8).withUnsafeBytes {
        unsafe write(2, $0.baseAddress, $0.count)
      }
      Glibc.exit(error.code.rawValue)
    } catch {
      Namespaces.waitForSignalExit()
      exit(withError: error)
    }
    Namespaces.waitForSignalExit()
  }
}

/// What is printed.
enum Output: String, ExpressibleByArgument, CaseIterable {
  case table
  case json
}

struct RunCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "run", abstract: "Run scenarios, each on a cluster of its own.",
    discussion:
      "docs/internals/fault-injection.md describes scenario files. A run removes everything that it made."
  )

  @Argument(help: "Names in --scenarios, or paths of scenario files.") var scenario: [String]
  @Option(help: ArgumentHelp("The folder of scenario files.", valueName: "directory"))
  var scenarios = Layout.current.scenarios
  @Option(help: "How often to run the steps (default: as the scenario says).") var tries: Int?
  @Option(help: "The seed of all random choices.") var seed: UInt64 = 1
  @Option(name: .shortAndLong, help: "table, or json: one object per line.")
  var output = Output.table
  @Option(help: ArgumentHelp("Write a page with a timeline.", valueName: "file"))
  var html: String?
  @Option(help: ArgumentHelp("Write the history as JSON lines.", valueName: "file"))
  var history: String?
  @Option(help: ArgumentHelp("The directory of clusterd.", valueName: "directory"))
  var bin = Layout.current.programs
  @Option(
    help: ArgumentHelp("The directory of the build to upgrade to.", valueName: "directory"))
  var nextBin: String?
  @Option(
    help: ArgumentHelp("The directory for the nodes' data, on a disk.", valueName: "directory"))
  var dir = ".build-failover"
  @Option(
    help: ArgumentHelp(
      "Addresses of a running cluster to use, separated by commas.", valueName: "list"))
  var endpoint: String?
  @Flag(help: "With --endpoint: skip faults that cannot be injected from outside.")
  var loadOnly = false
  @Option(help: "Measure another system under the same kill -9, too: etcd.") var peer: String?
  @Flag(help: "Keep data and logs.") var keep = false
  @Flag(help: "Print no progress.") var quiet = false
  @Option(help: .hidden) var python: String?
  @Option(help: .hidden) var pythonPath: String?
  @Option(help: .hidden) var stockClient = "tools/stock-client"

  func validate() throws {
    if let peer, peer != "etcd" { throw ValidationError("the only peer is etcd, not '\(peer)'") }
    if let endpoint, !endpoint.contains(where: { $0 != "," }) {
      throw ValidationError("--endpoint names no address: write host:port, as in 127.0.0.1:7600")
    }
    if loadOnly, endpoint == nil {
      throw ValidationError("--load-only is for a cluster given by --endpoint")
    }
    if history != nil, scenario.count > 1 {
      throw ValidationError("--history is of one scenario: there are \(scenario.count)")
    }
    if let tries, !(1...100_000).contains(tries) {
      throw ValidationError("--tries is 1 to 100000, not \(tries)")
    }
  }

  private var session: Session {
    var options = LabOptions()
    options.programs = bin
    options.nextPrograms = nextBin
    options.directory = dir
    options.seed = seed
    options.tries = tries
    options.endpoints = endpoint.map { $0.split(separator: ",").map(String.init) } ?? []
    options.isLoadOnly = loadOnly
    options.keeps = keep
    options.python = python
    options.pythonPath = pythonPath
    options.stockClient = stockClient
    var session = Session(
      options: options, output: output == .json ? .json : .table, page: html, history: history,
      peer: peer != nil)
    session.isQuiet = quiet
    return session
  }

  func run(_ context: RunContext) async throws {
    let ledger = try CleanupLedger(owner: context.owner)
    Namespaces.onSignal { ledger.interrupted() }
    defer { ledger.close() }
    let found = try Session.read(scenario, folder: scenarios)
    guard try await session.run(found, namespaces: context.namespaces, ledger: ledger) else {
      throw ExitCode(1)
    }
  }
}

struct ListCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List the scenarios with their descriptions.")

  @Option(help: ArgumentHelp("The folder of scenario files.", valueName: "directory"))
  var scenarios = Layout.current.scenarios

  func run() throws {
    let found = Session.scenarios(in: scenarios)
    guard !found.isEmpty else {
      throw LabError(
        .noInput, "there are no scenarios in '\(scenarios)': name their folder with --scenarios")
    }
    for (name, path) in found {
      let scenario = try Scenario(path: path)
      print(name + String(repeating: " ", count: max(1, 20 - name.count)) + scenario.about)
    }
  }
}

struct CleanCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "clean", abstract: "Remove what a killed run has left.")

  func run() throws {
    let undone = CleanupLedger.clean()
    for line in undone { print("undone: \(line)") }
    if undone.isEmpty { print("nothing was left") }
  }
}

/// Undoes what a killed run has left; `run` starts it.
struct WatchCommand: ParsableCommand {
  static let configuration = CommandConfiguration(commandName: "watch", shouldDisplay: false)

  @Argument var pid: Int32
  @Argument var started: UInt64

  func run() throws { CleanupLedger.waitAndClean(pid: pid, started: started) }
}

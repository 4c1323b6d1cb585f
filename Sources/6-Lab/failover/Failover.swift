import ArgumentParser
import FaultLab
import Glibc
import Units

/// The namespaces in which the process runs, and the owner of its cleanup ledger. Both are
/// determined before anything else runs.
struct RunContext: Sendable {
  var namespaces: Namespaces
  var owner: CleanupLedger.Owner
}

/// `failover`: injects faults into a cluster, and reports what its clients saw.
struct Failover: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "failover",
    abstract: "Inject faults into a cluster and check what its clients observed.",
    discussion: """
      Examples:
        failover run leader-kill --tries 10
        failover run rolling-restart power-cut -o json --html report.html
        failover run transfer --endpoint 10.0.0.1:7600,10.0.0.2:7600

      Exit status:
        0   all limits were met and all checkers passed
        1   a limit was exceeded, a checker failed, or a step failed
        64  invalid command line
        65  invalid scenario
        66  scenario not found
        69  the cluster does not respond, or a required program is missing
        71  a system program such as ip or mount failed
        73  a file or directory cannot be created
        77  root privileges are required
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
      // If the message cannot be written, there is no other way to report it.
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

/// The output format.
enum Output: String, ExpressibleByArgument, CaseIterable {
  case table
  case json
}

struct RunCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "run", abstract: "Run scenarios, each on a new cluster.",
    discussion:
      """
      The format of scenario files is described in docs/internals/fault-injection.md in \
      Carillon's source tree. A run removes everything that it created.
      """
  )

  @Argument(help: "Names of scenarios in the --scenarios directory, or paths of scenario files.")
  var scenario: [String]
  @Option(help: ArgumentHelp("The directory of scenario files.", valueName: "directory"))
  var scenarios = Layout.current.scenarios
  @Option(help: "How many times to run the steps (default: set by the scenario).") var tries: Int?
  @Option(help: "The seed for all random choices.") var seed: UInt64 = 1
  @Option(name: .shortAndLong, help: "Output format; json prints one object per line.")
  var output = Output.table
  @Option(help: ArgumentHelp("Write an HTML report with a timeline.", valueName: "file"))
  var html: String?
  @Option(help: ArgumentHelp("Write the history as JSON lines.", valueName: "file"))
  var history: String?
  @Option(help: ArgumentHelp("The directory that contains clusterd.", valueName: "directory"))
  var bin = Layout.current.programs
  @Option(
    help: ArgumentHelp(
      "The directory that contains the clusterd to upgrade to.", valueName: "directory"))
  var nextBin: String?
  @Option(
    help: ArgumentHelp(
      "The directory for the nodes' data. It must be on a disk.", valueName: "directory"))
  var dir = ".build-failover"
  @Option(
    help: ArgumentHelp(
      "Use the running cluster at these comma-separated addresses.", valueName: "list"))
  var endpoint: String?
  @Flag(help: "With --endpoint: skip faults that cannot be injected from outside.")
  var loadOnly = false
  @Option(help: "Also measure another system under the same faults. Only etcd is supported.")
  var peer: String?
  @Flag(help: "Keep the nodes' data and logs after the run.") var keep = false
  @Flag(help: "Do not print progress.") var quiet = false
  @Option(help: .hidden) var python: String?
  @Option(help: .hidden) var pythonPath: String?
  @Option(help: .hidden) var stockClient = "tools/stock-client"

  func validate() throws {
    if let peer, peer != "etcd" {
      throw ValidationError("invalid value '\(peer)' for --peer: only etcd is supported")
    }
    if let endpoint, !endpoint.contains(where: { $0 != "," }) {
      throw ValidationError("--endpoint has no address: use host:port, such as 127.0.0.1:7600")
    }
    if loadOnly, endpoint == nil {
      throw ValidationError("--load-only requires --endpoint")
    }
    if history != nil, scenario.count > 1 {
      throw ValidationError(
        "--history requires a single scenario, but \(scenario.count) were given")
    }
    if let tries, !(1...100_000).contains(tries) {
      throw ValidationError("--tries must be between 1 and 100000, but is \(tries)")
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

  @Option(help: ArgumentHelp("The directory of scenario files.", valueName: "directory"))
  var scenarios = Layout.current.scenarios

  func run() throws {
    let found = Session.scenarios(in: scenarios)
    guard !found.isEmpty else {
      throw LabError(
        .noInput, "no scenarios found in '\(scenarios)': use --scenarios to name their directory")
    }
    for (name, path) in found {
      let scenario = try Scenario(path: path)
      print(name + String(repeating: " ", count: max(1, 20 - name.count)) + scenario.about)
    }
  }
}

struct CleanCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "clean", abstract: "Remove anything that a killed run left behind.")

  func run() throws {
    let undone = CleanupLedger.clean()
    for line in undone { print("cleaned up: \(line)") }
    if undone.isEmpty { print("nothing to clean up") }
  }
}

/// Waits for a run to exit, and cleans up after it if it was killed. `run` starts this command.
struct WatchCommand: ParsableCommand {
  static let configuration = CommandConfiguration(commandName: "watch", shouldDisplay: false)

  @Argument var pid: Int32
  @Argument var started: UInt64

  func run() throws { CleanupLedger.waitAndClean(pid: pid, started: started) }
}

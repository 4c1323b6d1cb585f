internal import Checkers
internal import Units

/// Implements `failover run`: runs scenarios one after another, each on a new cluster, and prints
/// their reports.
public struct Session: Sendable {
  public enum Output: String, Sendable, CaseIterable {
    case table
    case json
  }

  public var options: LabOptions
  public var output: Output
  /// The files for the HTML page and the history. Nothing is written if they are nil.
  public var page: String?
  public var history: String?
  public var peer: Bool
  public var isQuiet = false

  public init(
    options: LabOptions, output: Output, page: String?, history: String?, peer: Bool
  ) {
    self.options = options
    self.output = output
    self.page = page
    self.history = history
    self.peer = peer
  }

  /// Returns the scenario files in a directory, with their names.
  public static func scenarios(in folder: String) -> [(name: String, path: String)] {
    System.list(folder).filter { $0.hasSuffix(".scenario") }.map { file in
      (String(file.dropLast(".scenario".count)), "\(folder)/\(file)")
    }
  }

  /// Reads the scenarios that `words` name. Each word is the name of a scenario in `folder`, or the
  /// path of a file.
  public static func read(_ words: [String], folder: String) throws -> [Scenario] {
    let known = scenarios(in: folder)
    return try words.map { word in
      if let found = known.first(where: { $0.name == word }) {
        return try Scenario(path: found.path)
      }
      if word.contains("/") || word.hasSuffix(".scenario") { return try Scenario(path: word) }
      let hint = Suggestion.nearest(to: word, in: known.map(\.name)).map { "did you mean '\($0)'?" }
      throw LabError(
        .noInput,
        "scenario '\(word)' not found in \(folder); "
          + (hint ?? "run 'failover list' to see all scenarios"))
    }
  }

  /// Runs the scenarios, and returns whether all of them passed.
  public func run(_ scenarios: [Scenario], namespaces: Namespaces, ledger: CleanupLedger)
    async throws
    -> Bool
  {
    // Check the paths first, so that an hour-long run does not fail at its end because of a bad
    // path.
    for path in [page, history] { if let path { try System.mustBeWritable(path) } }
    var reports: [RunReport] = []
    var hasPassed = true
    for scenario in scenarios {
      let run = Run(
        scenario, options, namespaces: namespaces, ledger: ledger, printProgress: printProgress)
      let report = try await run.run()
      hasPassed = hasPassed && report.hasPassed
      System.printOutput(output == .json ? report.json : report.table + "\n")
      reports.append(report)
      if let page { try System.write(RunReport.page(reports), to: page) }
      if let history {
        try System.write(String(decoding: report.history, as: UTF8.self), to: history)
      }
    }
    if peer { try await runPeer(scenarios, namespaces: namespaces, ledger: ledger) }
    return hasPassed
  }

  private func printProgress(_ line: String) { if !isQuiet { System.printError(line) } }

  private func runPeer(_ scenarios: [Scenario], namespaces: Namespaces, ledger: CleanupLedger)
    async throws
  {
    for plan in EtcdPlan.plans(for: scenarios) {
      let peer = EtcdPeer(
        plan, options: options, namespaces: namespaces, ledger: ledger, printProgress: printProgress
      )
      let statistics = try await peer.run()
      let gaps = [Scenario.Statistic.gapP50, .gapP99, .gapMax].map { statistics.value($0) }
      if output == .json {
        var writer = JSONObject()
        writer.add("scenario", text: plan.title)
        writer.add("tries", number: Double(statistics.tries))
        writer.add("gap_p50_ms", number: gaps[0])
        writer.add("gap_p99_ms", number: gaps[1])
        writer.add("gap_max_ms", number: gaps[2])
        writer.add("client_errors", number: Double(statistics.clientErrors))
        writer.add("operations", number: Double(statistics.operations))
        System.printOutput(writer.text)
      } else {
        System.printOutput(
          "\(plan.title), \(statistics.tries) tries at \(plan.rate)/s: write gap "
            + "p50 \(RunReport.text(gaps[0])) ms, p99 \(RunReport.text(gaps[1])) ms, max "
            + "\(RunReport.text(gaps[2])) ms, \(statistics.clientErrors) client errors")
      }
    }
  }
}

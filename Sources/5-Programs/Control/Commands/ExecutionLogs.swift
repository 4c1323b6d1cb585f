internal import ArgumentParser
internal import Messages
internal import Units

struct ExecutionLogs: ClusterCommand {
  enum Stream: String, ExpressibleByArgument, CaseIterable { case stdout, stderr, system }

  static let configuration = CommandConfiguration(
    commandName: "logs", abstract: "Print the log of an execution.",
    discussion: """
      The log of a flow or a multi-host run contains the lines of all its steps, hosts and \
      children, each after the name of the part that wrote it.

      Examples:
        clusterctl execution logs sync-inventory
        clusterctl execution logs 0000000D80001 --follow
        clusterctl execution logs rollout --part web1/upgrade --tail 20
        clusterctl execution logs backup --search timeout --all-runs
      """, aliases: ["log"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: ExecutionID.help, completion: Completion.executions) var execution: String
  @Flag(name: [.short, .long], help: "Keep printing new lines until the execution finishes.")
  var follow = false
  @Option(
    help: ArgumentHelp(
      "Show the execution's own log of this attempt. Default: the latest attempt.", valueName: "n"))
  var attempt: UInt32 = 0
  @Option(
    name: [.customShort("n"), .long],
    help: ArgumentHelp("Show only this many lines from the end.", valueName: "n")) var tail: UInt32?
  @Option(
    help: ArgumentHelp(
      "Show only the lines of this host, step, item or child job, such as web1 or web1/upgrade.",
      valueName: "name")) var part: String?
  @Option(help: "Show only the lines of this stream.") var stream: Stream?
  @OptionGroup var searching: LogSearchOptions

  func validate() throws {
    if part?.isEmpty == true { throw ValidationError("--part needs the name of a host or a step") }
    if part != nil, attempt > 0 { throw ValidationError("--part cannot be used with --attempt") }
    if searching.search != nil, follow || tail != nil {
      throw ValidationError("--search cannot be used with --follow or --tail")
    }
  }

  func run(on cluster: Cluster) async throws {
    let selection = LogSelection(
      part: part,
      stream: stream.flatMap { LogLine.Stream(protoName: $0.rawValue.uppercased()) } ?? .unspecified
    )
    if searching.search != nil {
      return try await searching.run(in: execution, on: cluster) {
        selection.contains($0) && (attempt == 0 || $0.attempt == attempt)
      }
    }
    let id = try await ExecutionID.resolve(execution, on: cluster)
    let found = try await cluster.execution(id)
    let isFlow = found.children > 0 || found.state == .blocked && found.attempt == 0
    guard isFlow || part == nil else {
      throw Problem(
        "execution \(id) has no steps, hosts or children", hint: "omit --part", status: .usage)
    }
    let request = ListLogsRequest(
      execution: id, attempt: attempt, stream: selection.stream, parts: isFlow && attempt == 0)
    let print: @Sendable () async throws -> Bool = {
      var reader = LogReader(cluster: cluster, request: request, selection: selection)
      var position = ""
      if let tail {
        position = try await reader.show(last: max(1, Int(tail)))
      } else if !follow {
        try await reader.showAll()
      }
      if follow { try await reader.follow(from: position) }
      reader.printer.finish()
      return reader.hasLines
    }
    let hasLines =
      follow
      ? try await ExecutionWaiter.wait(
        for: id, on: cluster, except: isFlow ? .children : .unspecified, print) : try await print()
    guard request.parts, cluster.output == .table || cluster.output == .wide else { return }
    if hasLines, part != nil { return }
    let flow: GetFlowResponse? = try? await cluster.read(
      Methods.ExecutionService.getFlow, GetFlowRequest(execution: id))
    if flow?.nodes.contains(where: { $0.execution?.job == "" }) == true {
      return Terminal.printError(
        "the logs of some steps or children are hidden: ask for the viewer role for their jobs")
    }
    if hasLines { return }
    Terminal.printError(
      """
      \(part.map { "no log lines of '\($0)' were found" } ?? "no log lines were found"); list the \
      steps, hosts or children with 'clusterctl execution flow \(id)'
      """)
  }
}

/// The lines that the flags of `execution logs` select.
struct LogSelection: Sendable {
  /// One or more whole, consecutive names in the path of a part.
  var part: String?
  var stream = LogLine.Stream.unspecified

  func contains(_ line: LogLine) -> Bool {
    guard stream == .unspecified || stream == line.stream else { return false }
    guard let part else { return true }
    let names = line.part.split(separator: "/", omittingEmptySubsequences: false)
    let wanted = part.split(separator: "/", omittingEmptySubsequences: false)
    return (0..<max(0, names.count - wanted.count + 1)).contains { start in
      // A job's name selects all the children that run it, whatever their numbers.
      zip(names[start...], wanted).allSatisfy { name, wanted in
        name == wanted || name.lastIndex(of: "#").map { name[..<$0] } == wanted
      }
    }
  }
}

/// Reads a log page by page or as a stream, and prints the selected lines.
private struct LogReader {
  let cluster: Cluster
  let request: ListLogsRequest
  let selection: LogSelection
  let printer: LogPrinter
  private(set) var hasLines = false

  init(cluster: Cluster, request: ListLogsRequest, selection: LogSelection) {
    (self.cluster, self.request, self.selection) = (cluster, request, selection)
    printer = LogPrinter(text: cluster.output == .table || cluster.output == .wide)
  }

  private mutating func show(_ line: LogLine) {
    guard selection.contains(line) else { return }
    hasLines = true
    printer.show(line)
  }

  mutating func showAll() async throws {
    var request = request
    request.pageSize = 1_000
    repeat {
      let page: ListLogsResponse = try await cluster.read(
        Methods.ExecutionService.listLogs, request)
      if request.pageToken.isEmpty { reportAttempt(of: page.lines) }
      for line in page.lines { show(line) }
      request.pageToken = page.nextPageToken
    } while !request.pageToken.isEmpty
  }

  /// Prints the last lines, and returns the position after them.
  mutating func show(last count: Int) async throws -> String {
    var request = request
    // A page of a joint log is measured in lines, and any other page in chunks of many lines.
    let lineCount = selection.part == nil ? min(1_000, count + 1) : 1_000
    (request.tail, request.pageSize) = (true, request.parts ? UInt32(lineCount) : 10)
    var pages: [[LogLine]] = []
    var (found, position) = (0, "")
    repeat {
      let page: ListLogsResponse = try await cluster.read(
        Methods.ExecutionService.listLogs, request)
      if request.pageToken.isEmpty {
        position = page.followPosition
        reportAttempt(of: page.lines)
      }
      let lines = page.lines.filter(selection.contains)
      pages.append(lines)
      // A line that is redrawn repeatedly has many chunks, which count as one line.
      found += lines.count { !$0.text.utf8.contains(UInt8(ascii: "\r")) }
      request.pageToken = page.nextPageToken
    } while found <= count && !request.pageToken.isEmpty
    for line in printer.joined(pages.reversed().flatMap(\.self)).suffix(count) { show(line) }
    return position
  }

  mutating func follow(from position: String) async throws {
    var next = FollowExecutionRequest(
      execution: request.execution, position: position, partLogs: request.parts)
    try await cluster.follow(
      Methods.ExecutionService.followExecution, start: { next }, as: FollowExecutionResponse.self
    ) { response in
      next.position = response.position
      if case .line(let line) = response.item { show(line) }
      return true
    }
  }

  /// Mentions earlier attempts, because only the latest is shown without `--attempt`. A joint log
  /// contains all attempts.
  private func reportAttempt(of lines: [LogLine]) {
    guard printer.isText, request.attempt == 0, let line = lines.first, line.attempt > 1,
      line.execution.isEmpty
    else { return }
    let last = line.attempt - 1
    Terminal.printError(
      """
      showing attempt \(line.attempt); for earlier attempts, use --attempt \
      \(last == 1 ? "1" : "1 to \(last)")
      """)
  }
}

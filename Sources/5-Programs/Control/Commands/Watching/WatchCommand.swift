internal import ArgumentParser
internal import CLinux
internal import Files
internal import Glibc
internal import Messages
internal import NIOPosix
internal import Sandbox
internal import Units
internal import Worker

package enum Wrapper {
  /// Set once, before the process has threads.
  nonisolated(unsafe) fileprivate static var run: UnsafePointer<carillon_watch>?

  /// Runs the command of `clusterctl watch`. This precedes the parser, so that no mistake in the options
  /// can prevent it. If there is a command, only the process that reports the run returns.
  package static func runCommand(in arguments: [String]) {
    var name = 1
    while name < arguments.count, arguments[name].hasPrefix("-"), arguments[name] != "--" {
      name += GlobalOptions.names.contains(arguments[name]) ? 2 : 1
    }
    guard name < arguments.count, arguments[name] == "watch",
      let end = arguments[name...].dropLast().firstIndex(of: "--")
    else { return }
    // The original arguments need not be valid UTF-8.
    unsafe run = carillon_watch_command(CommandLine.unsafeArgv + end + 1)
  }
}

struct WatchCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "watch", abstract: "Run a command for cron, and report the run to a watched job.",
    discussion: """
      The command always runs at once, with its input, output, signals and exit status unchanged. A \
      background process reports the start, the log and the end. While the cluster cannot be reached, \
      it keeps the job's last 100 reports in ~/.local/state/carillon-watch, and sends them later.

      Unless a flag or a variable names the cluster, the files context.json and token are read from \
      ~/.config/carillon-watch, or else from /etc/carillon-watch. Problems with reporting are never \
      printed, because cron would email them. Use --check to see them.

      Examples:
        clusterctl watch backup -- /usr/local/bin/backup.sh --full
        clusterctl watch backup --check
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The watched job.") var job: String
  @Argument(parsing: .postTerminator, help: "The command and its arguments, after --.")
  var command: [String] = []
  @Flag(help: "Instead of running a command, check the setup and send the reports that are kept.")
  var check = false

  func run() async throws {
    if unsafe Wrapper.run != nil { return await report() }
    guard check else { throw ValidationError("put the command to run after --, or use --check") }
    let spool = ReportSpool(job: job)
    let kept = spool?.runs.count ?? 0
    if spool == nil {
      Terminal.warn(["reports cannot be kept: neither HOME nor /var/tmp is writable"])
    }
    try await send(ReportRunRequest(job: job, validateOnly: true), from: nil)
    try await send(nil, from: spool)
    Terminal.print(
      "job \(job) is watched, and accepts reports from here (\(kept) kept reports sent)")
  }

  private func report() async {
    guard let start = unsafe Wrapper.run?.pointee.start else { return }
    var report = ReportRunRequest(
      job: job, runId: "\(start)-\(UInt64.random(in: 0...UInt64.max))", host: HostFiles.hostName,
      startTime: Instant(microseconds: start))
    let spool = ReportSpool(job: job)
    let lock = spool?.save(report)
    let first = Task { [report] in await deliver(report, isKept: lock != nil, spool) }
    _ = try? await NIOThreadPool.singleton.runIfActive { try Files.read(from: 0, limit: 1) }
    addEnd(to: &report)
    let isKept = spool?.save(report) != nil
    // The wrapper may exit now, and a shutdown need not wait for this process.
    _ = shutdown(0, Int32(SHUT_RDWR))
    var none = sigset_t()
    _ = unsafe pthread_sigmask(SIG_SETMASK, &none, nil)
    first.cancel()
    await deliver(report, isKept: isKept, spool)
    withExtendedLifetime(lock) {}
  }

  private func addEnd(to report: inout ReportRunRequest) {
    guard let shared = unsafe Wrapper.run else { return }
    let run = unsafe shared.pointee
    if run.duration < 0 {
      report.markLost()
    } else {
      report.duration = .microseconds(run.duration)
      (report.exitCode, report.signal) = (run.exit_code, UInt32(run.signal))
      report.error =
        run.signal == 0 ? "exit code \(run.exit_code)" : "killed by signal \(run.signal)"
    }
    if run.write_error != 0, run.exit_code == 0 {
      let reason = unsafe String(cString: strerror(run.write_error))
      (report.lost, report.error) = (true, "the command's output could not be written: \(reason)")
    }
    let head = 0..<min(run.pieces, Int64(CARILLON_WATCH_HEAD))
    let tail = max(head.upperBound, run.pieces - Int64(CARILLON_WATCH_TAIL))..<run.pieces
    let pieces = [head, tail].joined().map { unsafe carillon_watch_piece_at(shared, $0).pointee }
    let words = command.map(JoinLine.quoted).joined(separator: " ")
    var log = RecordedLog(heading: "watching: \(words)", at: Instant(microseconds: run.start))
    for (index, piece) in pieces.enumerated() {
      if index == head.count, tail.lowerBound > head.upperBound {
        let omitted = UInt64(clamping: pieces.reduce(run.bytes) { $0 - Int64($1.count) })
        log.skip(bytes: omitted, isError: true)
        log.skip(bytes: 0, isError: false)
      }
      log.append(
        unsafe withUnsafeBytes(of: piece.bytes) { unsafe Bytes($0.prefix(Int(piece.count))) },
        isError: run.is_merged || piece.descriptor == 2, at: Instant(microseconds: piece.time))
    }
    log.finish(into: &report, isMerged: run.is_merged)
  }

  /// Tries for a day, or until the process of a later run takes over the kept reports. A report that is
  /// only in memory gets ten minutes, because nothing else limits the number of such processes.
  private func deliver(_ own: ReportRunRequest, isKept: Bool, _ spool: ReportSpool?) async {
    var wait = 1
    for _ in 0..<(isKept ? 2_880 : 24) {
      do {
        return try await send(isKept ? nil : own, from: spool)
      } catch let problem as Problem where [.usage, .notPermitted].contains(problem.status) {
        return
      } catch {
        guard (try? await Task.sleep(for: .seconds(wait))) != nil else { return }
        if isKept, spool?.runs.contains(where: { $0 > own.runId }) == true { return }
        wait = min(2 * wait, 30)
      }
    }
  }

  /// The wrapper has a configuration of its own, so that it does not use the user's login, and so that
  /// the crontab needs no variables, which the commands would inherit.
  private func connect() async throws -> Cluster {
    let home = Terminal.variable("HOME").map { $0 + "/.config/carillon-watch" }
    let variables = ["CARILLON_ENDPOINTS", "CARILLON_CONTEXT"].compactMap(Terminal.variable)
    for case let folder? in [home, "/etc/carillon-watch"]
    where (variables + global.endpoint).isEmpty {
      guard let context = try Context.read(folder + "/context.json") else { continue }
      var options = global
      if options.tokenFile == nil, Files.exists(folder + "/token") {
        options.tokenFile = folder + "/token"
      }
      return try await Cluster.connect(
        options, context, await context.clientOptions(options, logins: nil))
    }
    return try await Cluster.connect(global)
  }

  /// Sends the kept reports in the order of their runs, and then `last`.
  private func send(_ last: ReportRunRequest?, from spool: ReportSpool?) async throws {
    let cluster = try await connect()
    func send(_ report: ReportRunRequest) async throws {
      do {
        let _: ReportRunResponse = try await cluster.write(Methods.WorkerService.reportRun, report)
        guard report.hasEnded else { return }
      } catch let problem as Problem where [.missing, .data].contains(problem.status) {
        // The job is gone or the report is invalid, so it would only hold up later reports.
        if report.validateOnly { throw problem }
      }
      if !report.validateOnly { spool?.remove(report.runId) }
    }
    do {
      for run in spool?.runs ?? [] where run != last?.runId {
        if let report = spool?.read(run) { try await send(report) } else { spool?.remove(run) }
      }
      if let last { try await send(last) }
    } catch {
      await cluster.close()
      throw error
    }
    await cluster.close()
  }
}

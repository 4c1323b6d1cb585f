internal import ArgumentParser
internal import Messages
internal import Units

struct HostDrain: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "drain", abstract: "Put a host into maintenance, which survives reboots.",
    discussion: """
      The host finishes its attempts and the flows that have begun there, and gets no new work. Its \
      alerts are silenced until the end time. Repeat the command to change that time.

      With --wait, the exit status is 0 once the host is safe to stop, 75 if its work cannot end by \
      itself or outlasts --timeout, and 1 if the maintenance ends first.

      Examples:
        clusterctl host drain db1 --for 45m --dry-run
        clusterctl host drain db1 --for 45m --note 'kernel update' --wait
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the host.", completion: Completion.hosts) var host: String
  @Option(name: .note, help: ArgumentHelp("The reason for the maintenance.", valueName: "text"))
  var note = ""
  @Option(help: ArgumentHelp("Resume at this time, such as 06:00 (local time).", valueName: "time"))
  var until: String?
  @Option(
    name: .customLong("for"),
    help: ArgumentHelp("Resume after this duration, such as 45m.", valueName: "duration"))
  var duration: String?
  @OptionGroup var stop: PermanenceOption
  @Flag(help: "Do not let flows finish: their next steps move to another host, or wait.")
  var holdSteps = false
  @Flag(help: "Wait until the host is safe to stop.") var wait = false
  @Flag(help: "Show what the maintenance would disturb, without starting it.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let (start, printer) = (TimeText.now(), Printer(format: cluster.output))
    let end = try MomentText.local(.future, now: start).end(until: until, for: duration)
    guard !dryRun else {
      let length =
        duration.flatMap { DurationText.parse($0) } ?? end.map { $0 - start } ?? .hours(1)
      let preview: PreviewDrainResponse = try await cluster.read(
        Methods.HostService.previewDrain, PreviewDrainRequest(host: host, duration: length))
      return printer.object(preview, name: host) {
        HostText.lines(preview, for: length, now: TimeText.now())
      }
    }
    let request = DrainHostRequest(
      host: host, note: note, untilTime: end, permanent: stop.permanent, holdSteps: holdSteps)
    let pause: Pause = try await cluster.write(Methods.HostService.drainHost, request)
    if wait { try await follow(on: cluster, since: start) }
    let state = "host \(host) is in maintenance\(ScheduleText.end(of: pause))"
    let seen: Host? = try? await cluster.read(
      Methods.HostService.getHost, GetHostRequest(host: host),
      timeout: min(cluster.timeout, .seconds(3)))
    printer.object(pause, name: host) {
      [state + (wait ? ", and is safe to stop" : "; add --wait to wait until it is safe to stop")]
        + HostText.aliasLines(of: seen)
        + (pause.untilTime == nil ? ["without --for or --until, its alerts are not silenced"] : [])
    }
  }

  private func follow(on cluster: Cluster, since start: Instant) async throws {
    Interruption.explain("host \(host) stays in maintenance; 'clusterctl host resume' ends that")
    var (answered, unhindered, shown) = (start, start, [Host.Work]())
    let own = ["CARILLON_EXECUTION", "CARILLON_PARENT", "CARILLON_RUN"].compactMap {
      Terminal.variable($0)
    }
    while true {
      let now = TimeText.now()
      let isLate = cluster.limit.map { now - start >= $0 }
      do {
        let seen: Host = try await cluster.read(
          Methods.HostService.getHost, GetHostRequest(host: host),
          timeout: min(cluster.timeout, .seconds(3)))
        for work in seen.work where !own.contains(work.execution) && !shown.contains(work) {
          Terminal.printError("waiting for \(HostText.line(work, now: now))")
        }
        (answered, shown) = (now, seen.work)
        if try Self.isSafe(seen, own: own, isLate: isLate, at: now, unhindered: &unhindered) {
          return
        }
      } catch let problem as Problem where problem.isUnanswered && answered != now {
        if isLate ?? (now - answered >= DrainWatch.patience) { throw problem }
      }
      try await Task.sleep(for: .milliseconds(500))
    }
  }

  /// Throws if there is no point in waiting any longer.
  /// - Parameters:
  ///   - own: the execution and the flows that run this command, which must not wait for themselves.
  ///   - isLate: whether `--timeout` has passed, or nil without that option.
  ///   - unhindered: when some of the work could last make progress.
  static func isSafe(
    _ host: Host, own: [String] = [], isLate: Bool?, at now: Instant, unhindered: inout Instant
  )
    throws(Problem) -> Bool
  {
    guard host.maintenance != nil else {
      throw Problem(
        "host \(host.name) accepts work again: its maintenance has ended", status: .failed)
    }
    let others = host.work.filter { !own.contains($0.execution) }
    if others.isEmpty, !host.work.isEmpty { return true }
    if others.isEmpty || others.contains(where: \.obstacle.isEmpty) { unhindered = now }
    guard !host.drained, isLate ?? (now - unhindered >= DrainWatch.patience) else {
      return host.drained
    }
    throw Problem(
      "host \(host.name) is not safe to stop, because its work has not ended",
      hint: "the maintenance continues; wait again, cancel the work, or add --hold-steps",
      status: .tryAgain)
  }
}

struct HostResume: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "resume", abstract: "End a host's maintenance, so that it gets work again.",
    discussion: """
      Examples:
        clusterctl host resume db1
        clusterctl host list --filter 'maintenance = true' -o name | xargs -n1 clusterctl host resume
      """, aliases: ["undrain"])

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name of the host.", completion: Completion.hosts) var host: String

  func run(on cluster: Cluster) async throws {
    let answer: Empty = try await cluster.write(
      Methods.HostService.resumeHost, ResumeHostRequest(host: host))
    Printer(format: cluster.output).object(answer, name: host) { ["host \(host) resumed"] }
  }
}

internal import Leader
internal import Messages
internal import Notifications
internal import Queries
internal import StateMachine
internal import Units

/// Rejects the values that cannot work: recipients whom the cluster cannot reach, commands with Windows
/// line ends, edits that end a flow's listed order by accident, and single runs in the past. A value
/// passes if the stored job already has it, so that such a job can still be edited.
enum UnusableValues {
  typealias Check = IgnoredFields.Check

  /// A quick test that excludes most jobs.
  static func mayApply(to job: Job) -> Bool {
    job.notify?.to.isEmpty == false || !job.windowsCommands.isEmpty || job.steps.hasUnstatedStarts
  }

  /// Returns a check that runs `other` first.
  static func check(jobs: [Job], after other: Check?, at path: (Int) -> String) -> Check? {
    let suspects = jobs.indices.filter { mayApply(to: jobs[$0]) }.map { (jobs[$0], path($0) + ".") }
    guard !suspects.isEmpty else { return other }
    return { machine in
      if let failure = other?(machine) { return failure }
      for (job, prefix) in suspects {
        if let (field, why) = problem(of: job, named: job.name.isEmpty ? job.id : job.name, machine)
        {
          return .field(prefix + field, .fieldInvalid, why)
        }
      }
      return nil
    }
  }

  static func check(_ request: UpdateJobRequest, after other: Check?) -> Check? {
    guard let job = request.job, mayApply(to: job) else { return other }
    return { machine in
      if let failure = other?(machine) { return failure }
      guard let stored = machine.writtenJob(job.name.isEmpty ? job.id : job.name),
        let result = machine.job(stored, after: request)
      else { return nil }
      return problem(of: result, named: stored.name, machine).map {
        .field("job." + $0.field, .fieldInvalid, $0.why)
      }
    }
  }

  /// - Parameter jobs: the manifest's jobs, followed by its listeners.
  static func failure(
    of request: ApplyModuleRequest, _ manifest: JSON, jobs: [Job],
    in machine: borrowing StateMachine
  ) -> Failure? {
    guard let names = machine.handlers(declaredBy: request)?.handlers.map(\.job) else { return nil }
    for (index, (job, name)) in zip(jobs, names).enumerated() where mayApply(to: job) {
      guard let (field, why) = problem(of: job, named: name, machine) else { continue }
      let pointer = IgnoredFields.pointer(
        to: FieldWithoutEffect(field, why), ofJob: index, in: manifest)
      return .field("manifest" + pointer, .fieldInvalid, why)
    }
    return nil
  }

  /// Returns a check that runs `other` first.
  static func check(
    schedules: [Schedule], now: Instant, after other: Check? = nil, at path: (Int) -> String
  ) -> Check? {
    let past = schedules.enumerated().compactMap { index, schedule -> (String, Instant, String)? in
      guard case .atTime(let time) = schedule.timing, time <= now else { return nil }
      let name = schedule.job.isEmpty ? schedule.name : "\(schedule.job)/\(schedule.name)"
      return (schedule.id.isEmpty ? name : schedule.id, time, path(index) + ".at_time")
    }
    guard !past.isEmpty else { return other }
    return { machine in
      if let failure = other?(machine) { return failure }
      return past.first { name, time, _ in machine.schedule(named: name)?.once != time }.map {
        let why = "\($1) is in the past, so the job would never run: check the time and its zone"
        return .field($2, .fieldInvalid, why)
      }
    }
  }

  static func check(_ request: RunCommandRequest) throws(Failure) {
    try require(!request.command.hasWindowsLineEnds, "command", windowsAdvice)
  }

  /// The operators are checked against the mail server that the same request sets.
  static func failure(of request: UpdateNoticeSettingsRequest, in machine: borrowing StateMachine)
    -> Failure?
  {
    guard let settings = machine.noticeSettings(after: request) else { return nil }
    let stored = machine.noticeSettings.operators
    return problem(ofRecipients: settings.operators, besides: stored, settings, machine).map {
      .field("settings.operators", .fieldInvalid, $0)
    }
  }

  private static let windowsAdvice = """
    the command has Windows (CRLF) line ends, which a shell would take as part of each line's last \
    word: convert them to LF, or give the file to --script, which converts them
    """

  private static func problem(of job: Job, named name: String, _ machine: borrowing StateMachine)
    -> (field: String, why: String)?
  {
    if job.steps.hasUnstatedStarts, let stored = machine.writtenJob(name), stored.runsInOrder,
      stored.steps.count > 1
    {
      let names = job.steps.filter(\.waitsForNothing).prefix(5).map { "'\($0.name.prefix(80))'" }
      let why = """
        the steps run in the listed order only while none has needs, so this edit would start \
        \(names.joined(separator: ", ")) at once: give each step its needs, or confirm the start with \
        needs: [] (needs=none in --step)
        """
      return ("steps", why)
    }
    // Only a job with a problem is compared with the stored one, because rendering that is expensive.
    func problem(since stored: Job?) -> (String, String)? {
      let old = stored?.windowsCommands.map(\.text) ?? []
      if let new = job.windowsCommands.first(where: { !old.contains($0.text) }) {
        return (new.path, windowsAdvice)
      }
      return Self.problem(
        ofRecipients: job.notify?.to ?? [], besides: stored?.notify?.to ?? [],
        machine.noticeSettings, machine
      ).map { ("notify.to", $0) }
    }
    return problem(since: nil) == nil ? nil : problem(since: machine.writtenJob(name))
  }

  private static func problem(
    ofRecipients names: [String], besides stored: [String], _ settings: NoticeSettings,
    _ machine: borrowing StateMachine
  ) -> String? {
    // Apply has a better message for an invalid list.
    guard machine.mustReach(names) else { return nil }
    for name in names where !stored.contains(name) {
      var why = machine.missingTransport(for: name, with: settings)
      if let url = machine.noticeChannel(named: name)?.url, !url.isEmpty {
        why = DestinationCheck.problem(
          of: .webhook(url: url, secret: nil), policy: SendPolicy(settings))
      }
      if let why { return "cannot notify '\(name)': \(why)" }
    }
    return nil
  }
}

extension Job {
  /// The `http` launcher's commands are not read by a shell.
  fileprivate var windowsCommands: [(path: String, text: String)] {
    var found = command.hasWindowsLineEnds && launcher != "http" ? [("command", command)] : []
    for (index, step) in steps.enumerated().prefix(100)
    where step.command.hasWindowsLineEnds
      && (step.launcher.isEmpty ? launcher : step.launcher) != "http"
    {
      found.append(("steps[\(index)].command", step.command))
    }
    return found
  }
}

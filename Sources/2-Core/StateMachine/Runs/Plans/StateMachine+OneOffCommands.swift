package import Definitions
package import Messages
package import Units

/// Runs a one-off command as the only execution of a job that is deleted from the start. Like any
/// deleted job, it is removed when that execution has ended.
extension StateMachine {
  /// A command that was typed for immediate use must not surprise anyone by starting days later.
  static let oneOffStartLimit = TimeSpan.hours(1)
  /// How long a one-off command waits for a host, because a person is waiting for it.
  private static let oneOffHostWait = TimeSpan.seconds(15)

  mutating func runCommand(
    _ request: RunCommandRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    var ids = entry
    let (definition, draft) = try oneOffJob(request, id: ids.nextID(), "")
    if let refusal = refuse(new: definition) { throw refusal }
    try checkLimits(queues: [definition.queue])
    if let queue = queues.slot(named: definition.queue),
      // With a queue given, the job's slot is not used.
      let refusal = checkCapacity(-1, queue: queue)
    {
      throw refusal
    }
    if let rule = draft.placement { try executions.placements.checkRoom(for: [rule]) }
    guard request.target?.isSpread != true || flows.hasRoom(for: FlowSize(members: 1)) else {
      throw .flow(FlowRefusal(.memoryFull, limit: FlowTable.maxBytes))
    }
    if request.validateOnly { return answer(.oneOffCommand(nil, request.target), &output) }
    let job = entry.nextID()
    var new = NewExecution(
      job: create(definition, oneOff: job, principal: command.principal, &output))
    new.apply(draft, at: time)
    (new.origin, new.principal, new.trace) = (.manual, command.principal, command.trace)
    let id = createExecution(new, &output)
    var audit = AuditRecord(
      principal: command.principal, origin: command.origin, method: "RunCommand",
      subject: request.auditSubject(id))
    // If the command contains a password, the leader has attached a masked copy.
    let values = command.item.auditValues
    if values.isEmpty { audit.note = request.command }
    audit.details = Boxed(AuditDetails(execution: id, values: values))
    entry.audit.add(audit)
    return answer(.oneOffCommand(id, request.target), &output)
  }

  /// Refuses a command that would wait in vain, because none of its known hosts allows its user.
  private func checkUser(of job: Job, _ rule: PlacementRule?) throws(Refusal) {
    guard version.follows(settled: .namedOmissions), !job.user.isEmpty,
      let requirements = Requirements.of(.of(job), rule)
    else { return }
    let added = hosts.added.all.filter { !hasOwnWorker(host: $0.name) }.map(\.identity)
    let known = sessions.sessions + added + flows.departed.sessions(leftAfter: .epoch)
    let gaps = known.map { (Bytes($0.hostLabel.utf8), requirements.gap(of: $0, at: version)) }
    let refusing = gaps.filter { $1 == .user(job.user) }.map(\.0)
    guard gaps.allSatisfy({ $1 != nil }),
      let host = refusing.min(by: { $0.lexicographicallyPrecedes($1) })
    else { return }
    throw .host(HostRefusal(.userNotAllowed, String(decoding: host, as: UTF8.self)))
  }

  /// Validates a request, and returns its job and the fields of its execution.
  package func oneOffJob(_ request: RunCommandRequest, id: RecordID, _ path: String) throws(Refusal)
    -> (JobDefinition, ExecutionDraft)
  {
    guard !request.command.isEmpty else { throw .required("\(path)command") }
    try LaunchCheck.command(request.command, "\(path)command")
    try LaunchCheck.user(request.user, "\(path)user")
    try LaunchCheck.path(request.directory, "\(path)directory")
    try LaunchCheck.environment(request.environment, "\(path)environment")
    _ = try Bounds.check(span: request.timeout, "\(path)timeout", .hours(24 * 30))
    guard request.edition == 0 || request.edition == Edition.only else {
      throw .badLaunch("\(path)edition", rule: .unknownEdition, text: String(request.edition))
    }
    var enqueue = EnqueueRequest()
    (enqueue.queue, enqueue.priority, enqueue.labels) = (
      request.queue, request.priority, request.labels
    )
    (enqueue.placement, enqueue.target) = (request.placement, request.target)
    let hasEdition = request.edition != 0 || version.follows(.oneSetOfDefaults)
    if hasEdition, request.target?.isSpread == true, request.target?.waitForHost == nil {
      enqueue.target?.waitForHost = Self.oneOffHostWait
    }
    let draft = try ExecutionDraft(enqueue, path)
    var job = Job(name: OneOffJob.name(for: id))
    (job.command, job.user, job.directory) = (request.command, request.user, request.directory)
    (job.environment, job.queue) = (request.environment, request.queue)
    job.edition = hasEdition ? Edition.only : nil
    job.expectReboot = request.expectReboot
    job.timeouts = Timeouts(attempt: request.timeout, startWithin: Self.oneOffStartLimit)
    // Nobody has promised that the command is safe to repeat.
    job.retry = RetryPolicy(onLost: .fail)
    let definition = try JobValidation.definition(job, at: version)
    try checkUser(of: job, draft.placement)
    return (definition, draft)
  }

  /// Like a command job without a module, a one-off command requires a role that is not narrowed. The
  /// handler writes the audit event, because only it knows the id of the execution.
  var oneOffScope: CommandScope { CommandScope(CommandScope.cluster().items, subject: nil) }

  /// Returns whether apply treats a job as that of a one-off command.
  func isOneOff(job: Int32) -> Bool { jobs[job: job].isOneOff }
}

extension JobState {
  /// A job that a user has given such a name does not count while it is in service.
  package var isOneOff: Bool {
    deletion != .none && name.utf8.starts(with: OneOffJob.namePrefix.utf8)
      && name == OneOffJob.name(for: id)
  }

  /// Whether lists, totals and health reports omit the job.
  package var isUnlisted: Bool { isHidden || isOneOff }
}

extension RunCommandRequest {
  /// Returns a subject such as `0000000D80001 target=all user=root on='role = "web"'`. It omits the
  /// values of environment variables, which may be passwords.
  fileprivate func auditSubject(_ execution: RecordID) -> String {
    let selector = placement?.required ?? ""
    let fields = [
      ("target", target?.hostsText ?? ""), ("user", user), ("queue", queue),
      ("on", selector.isEmpty ? "" : "'\(selector)'"), ("directory", directory),
      ("environment", environment.map(\.key).joined(separator: ",")),
    ]
    return ([execution.text] + fields.filter { !$0.1.isEmpty }.map { "\($0)=\($1)" })
      .joined(separator: " ")
  }
}

internal import GRPC
internal import Leader
internal import Masking
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Adds the details that apply cannot read or compute to a planned message: logs, and the jobs'
/// masked definitions. Anything that cannot be read, for example because retention has deleted it,
/// is omitted and does not delay the message.
final class NotificationDetails {
  private static let maxCommandBytes = 2_048
  private static let maxDescriptionBytes = 512
  private static let maxChanges = 10
  private static let maxChangedBytes = 160

  private let node: Node
  private let logs: LogReader
  private var command: SealNotificationsCommand
  /// Maps a job's name to the version that ran, and to its definition if that is still stored.
  private var versions: [String: (number: UInt64, job: Job?)] = [:]

  init(_ plan: SealNotificationsCommand, at node: Node) {
    (self.node, logs) = (node, LogReader(node))
    command = plan
    if command.consoleURL.isEmpty { command.consoleURL = node.consoleURL }
  }

  func gather(from index: Int = 0, then done: @escaping (SealNotificationsCommand) -> Void) {
    guard index < command.details.count else { return describeJobs(then: done) }
    let request = GetExecutionRequest(
      execution: command.details[index].execution, omitPayload: true)
    node.query(Query(.getExecution, request.encoded()), .stale, for: nil) { [self] answer in
      let next = { [self] in readLog(at: index) { [self] in gather(from: index + 1, then: done) } }
      let execution = try? Execution(decoding: answer.result.get())
      let current = node.readMachine {
        $0.unusualNextStep(after: request.execution, ofJob: execution?.job ?? "")
      }
      command.details[index].nextStep = current ?? insteadOfRequeue(of: execution)
      guard let execution else { return next() }
      node.definition(of: execution) { [self] job in
        versions[execution.job] = (execution.jobVersion, job)
        if job?.watched == true, execution.state == .expired, let due = execution.dueTime {
          let placement = job?.placement?.required ?? ""
          command.details[index].waitReason =
            "it was scheduled for \(due.sentenceText)\(placement.isEmpty ? "" : " (\(placement))")"
        }
        readChanges(of: execution, at: index, then: next)
      }
    }
  }

  /// Returns the advice about an earlier failure that cannot be requeued, or an empty string if it can.
  private func insteadOfRequeue(of execution: Execution?) -> String {
    guard let execution else {
      return
        "The failed run is no longer stored, so it cannot be repeated. Fix the cause before the next run."
    }
    if !execution.requeuedAs.isEmpty {
      return
        "The run has already been repeated. See 'clusterctl execution get \(execution.requeuedAs)'."
    }
    guard node.readMachine({ $0.stamp(of: .nameOrID(execution.job)) }) == nil else { return "" }
    return "Read the run's log with 'clusterctl logs \(execution.id)'. Its job no longer exists."
  }

  // MARK: Changes

  private func readChanges(of execution: Execution, at index: Int, then done: @escaping () -> Void)
  {
    guard [.failed, .timeout].contains(execution.state) else { return done() }
    let request = GetExecutionChangesRequest(execution: execution.id)
    node.query(Query(.executionChanges, request.encoded()), .stale, for: nil) { [self] answer in
      guard var found = try? ExecutionChanges(decoding: answer.result.get()),
        !found.lastSuccess.isEmpty
      else { return done() }
      if found.changes.count > NotificationDetails.maxChanges { found.incomplete = true }
      found.changes = Array(found.changes.prefix(NotificationDetails.maxChanges))
      let current = Set(found.changes.map(\.job)).sorted().compactMap { name in
        node.readMachine { machine in
          machine.stamp(of: .nameOrID(name)).flatMap {
            machine.definitionForNotification(ofJob: $0.job.text)
          }
        }
      }
      let jobs = current + [versions[execution.job]?.job].compactMap { $0 }
      let secrets = jobs.flatMap(\.allSecrets).compactMap { try? node.openSecret(named: $0.name) }
      let rules = jobs.flatMap { $0.masking?.rules ?? [] }
      node.runInBackground { [found] in
        Masker(secrets: secrets, rules: rules).mask(
          found, maxBytes: NotificationDetails.maxChangedBytes)
      } then: { [self] in
        command.details[index].changes = $0
        done()
      }
    }
  }

  // MARK: Logs

  private func readLog(at index: Int, then done: @escaping () -> Void) {
    let detail = command.details[index]
    // The outputs in a digest share the limit.
    let maxBytes =
      LogExcerpt.maxOutputBytes / max(1, command.details.count { $0.logPart == .output })
    func finish(_ excerpt: @escaping @Sendable () -> LogExcerpt) {
      node.runInBackground(excerpt) { [self] excerpt in
        command.details[index].log = excerpt.text
        command.details[index].logPart = excerpt.part
        done()
      }
    }
    read(detail, tail: true) { [self] tail in
      guard detail.logPart == .output else { return finish { LogExcerpt(endOf: tail.logPage) } }
      read(detail, tail: false) { head in
        finish {
          LogExcerpt(
            head: head.logPage, tail: tail.logPage, of: detail.execution, maxBytes: maxBytes)
        }
      }
    }
  }

  private func read(
    _ detail: SealNotificationsCommand.Detail, tail: Bool, then done: @escaping (NodeAnswer) -> Void
  ) {
    // The page size counts chunks, each of which has at least one line.
    let request = ListLogsRequest(
      execution: detail.execution, attempt: detail.attempt,
      pageSize: detail.logPart == .output ? 1_000 : UInt32(LogExcerpt.maxEndLines), tail: tail)
    logs.query(Query(.listLogs, request.encoded()), .stale, for: nil, completion: done)
  }

  // MARK: Definitions

  private struct Definition: Sendable {
    var detail: SealNotificationsCommand.JobDetail
    var job: Job
    var secrets: [Bytes]
  }

  private func describeJobs(then done: @escaping (SealNotificationsCommand) -> Void) {
    let definitions = command.jobs.compactMap(definition(for:))
    node.runInBackground {
      definitions.map(NotificationDetails.masked)
    } then: { [self] in
      command.jobs = $0
      for (index, detail) in command.jobs.enumerated() {
        let advice = node.readMachine { $0.adviceAboutLetters(ofJob: detail.job) }
        command.jobs[index].nextStep = advice?.nextStep ?? ""
      }
      done(command)
    }
  }

  /// Returns the definition that ran, or the current one if that is no longer stored. Returns nil if
  /// the job has been deleted.
  private func definition(for planned: SealNotificationsCommand.JobDetail) -> Definition? {
    guard let current = node.readMachine({ $0.definitionForNotification(ofJob: planned.job) })
    else {
      return nil
    }
    let ran = versions[current.name]
    var job = ran?.job ?? current
    let rules = current.masking?.rules ?? []
    job.masking = MaskingPolicy(
      rules: rules + (job.masking?.rules ?? []).filter { !rules.contains($0) })
    job.zone = current.zone
    var detail = planned
    detail.isEdited = ran.map { $0.job == nil && $0.number != current.version } ?? false
    let secrets = job.allSecrets.compactMap { try? node.openSecret(named: $0.name) }
    return Definition(detail: detail, job: job, secrets: secrets)
  }

  /// Masks secrets in the job's definition. The default patterns apply even if the job has disabled
  /// them for its log, since a message leaves the cluster. Text is masked before it is truncated,
  /// so that truncation cannot hide a secret from the masker.
  private static func masked(_ definition: Definition) -> SealNotificationsCommand.JobDetail {
    let job = definition.job
    let masker = Masker(secrets: definition.secrets, rules: job.masking?.rules ?? [])
    func shown(_ text: String, maxBytes: Int) -> String {
      let masked = masker.mask(text)
      return masked.utf8.count <= maxBytes ? masked : masked.prefix(bytes: maxBytes) + "..."
    }
    var detail = definition.detail
    detail.command = shown(job.command, maxBytes: maxCommandBytes)
    detail.description = shown(job.description, maxBytes: maxDescriptionBytes)
    (detail.handler, detail.user, detail.zone) = (job.handler, job.user, job.zone)
    return detail
  }
}

extension NodeAnswer {
  var logPage: ListLogsResponse {
    (try? ListLogsResponse(decoding: result.get())) ?? ListLogsResponse()
  }
}

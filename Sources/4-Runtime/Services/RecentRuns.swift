internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Decides whether a later run has done the work of one that failed. A job's health follows only its
/// newest run, which may belong to another schedule, or have other values or hosts.
struct RecentRuns: Sendable {
  /// Whether a later run does the work of an earlier one.
  private enum Match: Comparable {
    case no
    /// It has the same values, but was sent to other hosts.
    case otherHosts
    /// It repeats the run of a later date, which is the same work unless the job depends on its date.
    case otherDate
    case yes
  }

  private let job: Job
  /// Newest first.
  private let runs: [Execution]
  private let values: [Bytes]
  /// Successes with a smaller ID may be missing from `runs`.
  var oldestSuccess = ""
  var hasAllDeadLetters = true
  /// Whether the job works on the date for which it was scheduled.
  var isDated = false

  init(_ found: [Execution], of job: Job) {
    let unique = Dictionary(found.map { ($0.id, $0) }) { first, _ in first }
    let defaults = job.parameters?.defaults ?? []
    (self.job, runs) = (job, unique.values.sorted { $0.id > $1.id })
    values = runs.map { Self.values(of: $0, defaults) }
  }

  /// The runs whose work may still be owed, and the newest one for which that is certain.
  var undone: (count: Int, certain: Execution?) {
    let able = runs.indices.filter { runs[$0].state == .completed || runs[$0].endTime == nil }
    let open = runs.indices.filter { runs[$0].isLeftOpen }.map { index in
      (run: runs[index], match: able.map { match($0, index) }.max() ?? .no)
    }
    let certain = open.first { $0.match == .no && ($0.run.due != nil || $0.run.id > oldestSuccess) }
    return (open.count { $0.match != .yes }, certain?.run)
  }

  /// The next step of a job that is healthy otherwise. It advises a rerun only if that is certainly owed.
  var advice: JobHealth? {
    let (count, certain) = undone
    let list = "clusterctl execution list --job \(job.name) --dead-letters"
    guard let run = certain else {
      guard count > 0 || !hasAllDeadLetters else { return nil }
      let text = """
        The later runs may not have done the work of all earlier failures. See them with '\(list)', and \
        requeue those whose dates, values or hosts are still needed. Dismiss the others.
        """
      return JobHealth(state: .healthy, nextStep: text, nextCommand: list)
    }
    let command = "clusterctl execution requeue \(run.id)"
    let others = count > 1 ? " Then check the other failures (\(count - 1)) with '\(list)'." : ""
    return JobHealth(
      state: .healthy,
      nextStep: "A \(run.loss). If it is still needed, repeat it with '\(command)'.\(others)",
      execution: run.id, nextCommand: command)
  }

  /// Runs without a schedule are usually unrelated to each other, so they cause no warning.
  var warningAboutUndoneWork: Warning? {
    guard let run = undone.certain, run.due != nil else { return nil }
    let message =
      "a \(run.loss): to continue it with its values, use 'clusterctl execution requeue \(run.id)'"
    return Warning(.failureOpen, about: run.id, message: message)
  }

  /// Tells somebody who is about to repeat one of the runs what has succeeded since.
  func warning(aboutRepeating id: String) -> Warning? {
    guard let earlier = runs.firstIndex(where: { $0.id == id }) else { return nil }
    let later = runs.indices.filter {
      runs[$0].state == .completed && runs[$0].follows(runs[earlier])
    }
    .map { (run: runs[$0], match: match($0, earlier)) }
    guard let best = later.map(\.match).max(),
      let run = later.first(where: { $0.match == best })?.run
    else { return nil }
    let hosts = run.placement.map { "on \($0.required)" } ?? "on other hosts"
    let meaning =
      switch best {
      case .no: ", but for other values or another date"
      case .otherHosts: " with the same values \(hosts), so this one may repeat part of its work"
      case .otherDate, .yes: ", and repeating this older one may duplicate or overwrite its work"
      }
    let message = """
      a later run succeeded at \((run.endTime ?? .epoch).sentenceText)\(meaning): check it first with \
      'clusterctl execution get \(run.id)'
      """
    return Warning(
      best > .otherHosts ? .laterSuccess : .otherSuccess, about: run.id, message: message)
  }

  private func match(_ later: Int, _ earlier: Int) -> Match {
    let (new, old) = (runs[later], runs[earlier])
    guard new.follows(old) else { return .no }
    if new.requeuedFrom == old.id { return .yes }
    let hasOtherDate = old.due != nil && new.due?.dueTime != old.due?.dueTime
    // Each run of a backfill was requested for its own date.
    if hasOtherDate, isDated || old.due?.backfill != "" { return .no }
    // The schedule's own values may have been edited, whereas a trigger may pass any.
    if new.origin == .schedule, [.schedule, .requeue].contains(old.origin),
      new.due?.schedule == old.due?.schedule
    {
      return .yes
    }
    guard values[later] == values[earlier] else { return .no }
    guard new.placement == old.placement, new.target == old.target else { return .otherHosts }
    return hasOtherDate && new.due != nil && !new.requeuedFrom.isEmpty ? .otherDate : .yes
  }

  /// Returns a payload in a form that does not depend on the order of its keys, on omitted defaults, or
  /// on whether its event was replayed.
  private static func values(of run: Execution, _ defaults: [JSON.Member]) -> Bytes {
    guard run.payload.count <= 16_384, let members = JobParameters.members(of: run.payload) else {
      return run.payload
    }
    let all =
      JobParameters.isEvent(members)
      ? members.filter { $0.key == "id" }
      : members.addingMissing(defaults).sorted { $0.key < $1.key }
    return Bytes(JSON.object(all).encoded.utf8)
  }
}

extension Execution {
  fileprivate var isLeftOpen: Bool {
    (deadLetter || state == .cancelled && (due != nil || !requeuedFrom.isEmpty))
      && requeuedAs.isEmpty
      && parent.isEmpty && !watched
  }

  fileprivate var loss: String {
    """
    run of \(due.map { "the schedule '\($0.schedule)'" } ?? "the job") \
    \(state == .cancelled ? "was cancelled" : "failed") at \((endTime ?? .epoch).sentenceText), and no \
    later run has done its work
    """
  }

  /// A rerun has the place of the run that it repeats.
  fileprivate func follows(_ other: Execution) -> Bool {
    if let own = due?.dueTime, let theirs = other.due?.dueTime, own != theirs {
      return own > theirs
    }
    return (requeuedFrom.isEmpty ? id : requeuedFrom, id)
      > (other.requeuedFrom.isEmpty ? other.id : other.requeuedFrom, other.id)
  }
}

extension Node {
  /// Reads a bounded number of a job's runs, with the permissions of the call. Unless `earlier` is given,
  /// it reads nothing for a job that has neither a dead letter nor a recent cancellation.
  func recentRuns(
    of name: String, since earlier: Execution? = nil, for call: NodeCall?,
    then done: @escaping (RecentRuns) -> Void
  ) {
    guard earlier != nil || readMachine({ $0.mayHaveUndoneWork(name) }) == true,
      let job = readMachine({ $0.definition(ofJob: name) })
    else { return done(RecentRuns([], of: Job())) }
    let newest = ListExecutionsRequest(
      pageSize: 20, job: job.name, includePayloads: true, omitParts: true)
    var (completed, other) = (newest, newest)
    (completed.state, other.pageSize) = (.completed, 100)
    if let earlier {
      // A caller that tries again usually does so soon after the failure.
      (other.state, other.orderBy) = (.completed, "create_time asc")
      other.filter = "create_time >= \"\(earlier.createTime ?? .epoch)\""
    } else {
      other.deadLettersOnly = true
    }
    read([completed, other] + (earlier == nil ? [newest] : []), for: call) { [self] pages in
      let runs = (earlier.map { [$0] } ?? []) + pages.flatMap(\.executions)
      // A rare schedule's runs may lie far behind those of a frequent one.
      let failed = earlier.map { [$0] } ?? runs.filter(\.isLeftOpen)
      let lists = Set(failed.compactMap(\.due?.schedule)).sorted().prefix(10).map { schedule in
        var request = completed
        (request.schedule, request.pageSize) = ("\(job.name)/\(schedule)", 5)
        return request
      }
      read(lists[...], for: call) { more in
        var recent = RecentRuns(runs + more.flatMap(\.executions), of: job)
        if !pages[0].nextPageToken.isEmpty {
          recent.oldestSuccess = pages[0].executions.last?.id ?? ""
        }
        recent.hasAllDeadLetters = pages[1].nextPageToken.isEmpty
        recent.isDated = self.readMachine { $0.dependsOnDate(job.name) } == true
        done(recent)
      }
    }
  }

  private func read(
    _ lists: ArraySlice<ListExecutionsRequest>, after found: [ListExecutionsResponse] = [],
    for call: NodeCall?, then done: @escaping ([ListExecutionsResponse]) -> Void
  ) {
    guard let list = lists.first else { return done(found) }
    query(Query(.listExecutions, list.encoded()), .stale, for: call) { [self] answer in
      let page = try? ListExecutionsResponse(decoding: answer.result.get())
      read(
        lists.dropFirst(), after: found + [page ?? ListExecutionsResponse()], for: call, then: done)
    }
  }
}

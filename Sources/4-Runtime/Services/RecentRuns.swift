internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Decides whether a later run has done the work of one that failed. A job's health follows only its
/// newest run, which may belong to another schedule, or have other values or hosts.
struct RecentRuns: Sendable {
  /// Newest first.
  private let runs: [Execution]
  private let parameters: JobParameters?

  init(_ runs: [Execution], schema: Bytes = []) {
    let unique = Dictionary(runs.map { ($0.id, $0) }) { first, _ in first }
    (self.runs, parameters) = (
      unique.values.sorted { $0.id > $1.id }, JobParameters(schema: schema)
    )
  }

  /// The newest dead letter or cancelled scheduled run that no later run has taken over.
  var undone: (execution: String, what: String)? {
    let work = runs.map(values)
    let found = runs.indices.first { index in
      runs[index].isLeftOpen
        && !runs.indices.contains {
          runs[$0].replaces(runs[index], isSame: work[$0] == work[index])
        }
    }
    guard let run = found.map({ runs[$0] }) else { return nil }
    let of = run.due.map { "the schedule '\($0.schedule)'" } ?? "the job"
    let end = run.state == .cancelled ? "was cancelled" : "failed"
    let time = (run.endTime ?? .epoch).sentenceText
    return (run.id, "run of \(of) \(end) at \(time), and no later run has done its work")
  }

  /// The description and the next step of a job that is healthy otherwise.
  var advice: JobHealth? {
    guard let (id, what) = undone else { return nil }
    let command = "clusterctl execution requeue \(id)"
    return JobHealth(
      state: .healthy, nextStep: "A \(what). If it is still needed, repeat it with '\(command)'.",
      execution: id, nextCommand: command)
  }

  var warningAboutUndoneWork: Warning? {
    undone.map { id, what in
      let message =
        "a \(what): to continue it with its values, use 'clusterctl execution requeue \(id)'"
      return Warning(.failureOpen, about: id, message: message)
    }
  }

  /// Tells somebody who is about to repeat a run what has succeeded since.
  func warning(aboutRepeating earlier: Execution) -> Warning? {
    let (later, work) = (
      runs.filter { $0.state == .completed && $0.follows(earlier) }, values(earlier)
    )
    let same = later.first { $0.replaces(earlier, isSame: values($0) == work) }
    guard let run = same ?? later.first else { return nil }
    let risk =
      same == nil
      ? " with other values, hosts or dates, and repeating this older one may overwrite its work"
      : ", and repeating this older one may duplicate or overwrite its work"
    let message = """
      a later run succeeded at \((run.endTime ?? .epoch).sentenceText)\(risk): check it first with \
      'clusterctl execution get \(run.id)'
      """
    return Warning(same == nil ? .otherSuccess : .laterSuccess, about: run.id, message: message)
  }

  /// Returns a payload in a form that does not depend on the order of its keys, or on omitted defaults.
  private func values(_ run: Execution) -> Bytes {
    guard run.payload.count <= 4_096, let members = JobParameters.members(of: run.payload) else {
      return run.payload
    }
    let all = members.addingMissing(parameters?.defaults ?? []).sorted { $0.key < $1.key }
    return Bytes(JSON.object(all).encoded.utf8)
  }
}

extension Execution {
  fileprivate var isLeftOpen: Bool {
    (deadLetter || state == .cancelled && due != nil) && requeuedAs.isEmpty && parent.isEmpty
      && !watched
  }

  /// A rerun has the place of the run that it repeats.
  fileprivate func follows(_ other: Execution) -> Bool {
    if let own = due?.dueTime, let theirs = other.due?.dueTime, own != theirs {
      return own > theirs
    }
    return (requeuedFrom.isEmpty ? id : requeuedFrom, id)
      > (other.requeuedFrom.isEmpty ? other.id : other.requeuedFrom, other.id)
  }

  /// - Parameter hasSameValues: whether the two payloads are equal.
  fileprivate func replaces(_ other: Execution, isSame hasSameValues: Bool) -> Bool {
    guard follows(other) else { return false }
    if requeuedFrom == other.id { return true }
    // Each run of a backfill was requested for its own date.
    if other.due?.backfill.isEmpty == false, due?.dueTime != other.due?.dueTime { return false }
    return due != nil && due?.schedule == other.due?.schedule
      || hasSameValues && placement == other.placement && target == other.target
  }
}

extension Node {
  /// Reads a bounded number of a job's runs, with the permissions of the call. Unless `earlier` is given,
  /// it reads nothing for a job that has neither a dead letter nor a recent cancellation.
  func recentRuns(
    of job: String, since earlier: Execution? = nil, for call: NodeCall?,
    then done: @escaping (RecentRuns) -> Void
  ) {
    guard earlier != nil || readMachine({ $0.mayHaveUndoneWork(job) }) == true else {
      return done(RecentRuns([]))
    }
    let newest = ListExecutionsRequest(
      pageSize: 20, job: job, includePayloads: true, omitParts: true)
    var (dead, completed) = (newest, newest)
    (dead.deadLettersOnly, completed.state) = (true, .completed)
    read(earlier == nil ? [newest, dead, completed] : [completed], for: call) { [self] runs in
      // A rare schedule's runs may lie far behind those of a frequent one.
      let failed = earlier.map { [$0] } ?? runs.filter(\.isLeftOpen)
      let lists = Set(failed.compactMap(\.due?.schedule)).sorted().prefix(5).map { name in
        var request = earlier == nil ? newest : completed
        (request.schedule, request.pageSize) = ("\(job)/\(name)", 5)
        return request
      }
      read(lists[...], after: runs, for: call) { [self] in
        done(RecentRuns($0, schema: readMachine { $0.payloads(ofJob: job).schema } ?? []))
      }
    }
  }

  private func read(
    _ lists: ArraySlice<ListExecutionsRequest>, after found: [Execution] = [], for call: NodeCall?,
    then done: @escaping ([Execution]) -> Void
  ) {
    guard let list = lists.first else { return done(found) }
    query(Query(.listExecutions, list.encoded()), .stale, for: call) { [self] answer in
      let page = (try? ListExecutionsResponse(decoding: answer.result.get()))?.executions ?? []
      read(lists.dropFirst(), after: found + page, for: call, then: done)
    }
  }
}

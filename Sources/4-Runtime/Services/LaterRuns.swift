internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Tells somebody who is about to repeat a run what has succeeded since. It does not decide what is owed.
struct LaterRuns: Sendable {
  let earlier: Execution
  /// Whether the earlier run belongs to a scheduled time that no other run can replace.
  let isOwed: Bool
  /// The defaults of the job's parameters.
  let defaults: [JSON.Member]
  let completed: [Execution]

  var warning: Warning? {
    let later = completed.filter { $0.follows(earlier) }.sorted { $0.id > $1.id }
    let same = later.first(where: doesSameWork)
    guard let run = same ?? later.first else { return nil }
    let meaning =
      same != nil
      ? ", and repeating this older one may duplicate or overwrite its work"
      : ", but for other values, other hosts or another date"
    let message = """
      a later run succeeded at \((run.endTime ?? .epoch).sentenceText)\(meaning): check it first with \
      'clusterctl execution get \(run.id)'
      """
    return Warning(same != nil ? .laterSuccess : .otherSuccess, about: run.id, message: message)
  }

  private func doesSameWork(_ run: Execution) -> Bool {
    guard !isOwed else { return false }
    if run.requeuedFrom == earlier.id { return true }
    // The schedule's own values may have been edited, whereas a trigger may pass any.
    if run.origin == .schedule, [.schedule, .requeue].contains(earlier.origin),
      run.due?.schedule == earlier.due?.schedule
    {
      return true
    }
    return values(of: run) == values(of: earlier) && run.placement == earlier.placement
      && run.target == earlier.target
  }

  /// Returns a payload in a form that does not depend on the order of its keys, on omitted defaults, or
  /// on whether its event was replayed.
  private func values(of run: Execution) -> Bytes {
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
  /// Reads the newest successes of a run's job and those that followed the run, with the permissions of
  /// the call.
  func laterRuns(
    than earlier: Execution?, for call: NodeCall, then done: @escaping (LaterRuns?) -> Void
  ) {
    guard let earlier, let job = readMachine({ $0.definition(ofJob: earlier.job) }) else {
      return done(nil)
    }
    let isOwed = RecordID(text: earlier.id).flatMap { id in readMachine { $0.isOwed(id) } } == true
    var newest = ListExecutionsRequest(
      pageSize: 20, job: job.name, includePayloads: true, omitParts: true)
    newest.state = .completed
    // A caller that tries again usually does so soon after the failure.
    var following = newest
    (following.pageSize, following.orderBy) = (100, "create_time asc")
    following.filter = "create_time >= \"\(earlier.createTime ?? .epoch)\""
    query(Query(.listExecutions, newest.encoded()), .stale, for: call) { [self] first in
      query(Query(.listExecutions, following.encoded()), .stale, for: call) { second in
        let pages = [first, second].compactMap {
          try? ListExecutionsResponse(decoding: $0.result.get())
        }
        done(
          LaterRuns(
            earlier: earlier, isOwed: isOwed, defaults: job.parameters?.defaults ?? [],
            completed: pages.flatMap(\.executions)))
      }
    }
  }
}

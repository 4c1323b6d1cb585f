import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  func listExecutions(
    _ request: ListExecutionsRequest, _ visibility: Visibility, runner: RunnerView? = nil
  ) throws(Failure) -> QueryStep {
    let page = try Page(
      request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ExecutionField.all,
      path: [
        request.job, "\(request.state.rawValue)", "\(request.deadLettersOnly)", request.queue,
        request.schedule,
      ].joined(separator: "\u{0}"))
    var filter = ExecutionFilter(page.filter, visibility)
    if !request.job.isEmpty {
      // The request can give a name or an id. A deleted job can only be found by its id.
      filter.job =
        jobs.slot(nameOrID: request.job).map { jobs[job: $0].id } ?? RecordID(text: request.job)
      guard let job = filter.job, job.index <= index, visibility.shows(job: job) else {
        throw .notFound("job", request.job)
      }
    }
    filter.runner = runner
    filter.excludesOwnParts = request.omitParts
    filter.queue = request.queue
    filter.schedule = request.schedule
    if request.deadLettersOnly { filter.onlyDeadLetters = true }
    if request.state != .unspecified { filter.keepStates { Rendering.state($0) == request.state } }

    var list = ExecutionList(page, withPayloads: request.includePayloads, time: time, visibility)
    if let job = filter.job, runner?.mayOnlyRun(job) != true {
      list.counts = jobs.slot(of: job).map { executionCounts(ofJob: $0) } ?? []
    } else if !visibility.isLimited {
      list.counts = executionCounts(
        ended: counts.ended, running: counts.running, waiting: counts.waiting)
      let begun = UInt64(clamping: flows.inProgress.values.reduce(0, +))
      if begun > 0 { list.counts.append(Count(name: "RUNNING_FLOWS", count: begun)) }
    }
    let ids =
      page.after == 0
      ? 0..<UInt64.max
      : page.isDescending ? 0..<page.after : min(page.after, .max - 1) + 1..<UInt64.max
    let parts: Candidate.Parts = [.state, .creation, .deadLetter, .requeueLink]
    let goal = ExecutionSearch.Goal(maximum: page.size, parts: parts) { [list] in list.finish($0) }
    return plan(filter, among: ids, isDescending: page.isDescending, maximum: page.size).begin(goal)
  }

  private func executionCounts(ofJob slot: Int32) -> [Count] {
    let job = jobs[job: slot]
    return executionCounts(
      ended: { job.counts.ended[Int($0.rawValue)] }, running: UInt64(max(0, job.running)),
      waiting: UInt64(max(0, job.live - job.running)))
  }

  private func executionCounts(
    ended: (ExecutionState) -> UInt64, running: UInt64, waiting: UInt64
  ) -> [Count] {
    ExecutionState.allCases.filter { $0.isTerminal && ended($0) > 0 }
      .map { Count(name: $0.name, count: ended($0)) }
      + [Count(name: "RUNNING", count: running), Count(name: "WAITING", count: waiting)]
  }
}

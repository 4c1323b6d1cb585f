import Messages
import Units

extension StateMachine {
  func listExecutions(_ request: ListExecutionsRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: [
        .init("state", .oneOf(ExecutionState.allCases.map(\.name))), "job", "queue", "schedule",
        .init("priority", .number), .init("dead_letter", .flag), .init("create_time", .time),
        .init("end_time", .time), "labels.",
      ],
      path: [
        request.job, "\(request.state.rawValue)", "\(request.deadLettersOnly)", request.queue,
        request.schedule,
      ].joined(separator: "\u{0}"))
    guard page.isDescending else {
      throw .field("order_by", .fieldInvalid, "executions come newest first: create_time desc")
    }
    var job: RecordID?
    if !request.job.isEmpty {
      // By name or id; a deleted job is found only by its id.
      job = jobs.slot(nameOrID: request.job).map { jobs[job: $0].id } ?? RecordID(text: request.job)
      guard let job, job.index <= index, visibility.shows(job: job) else {
        throw .notFound("job", request.job)
      }
    }
    let filter = ExecutionFilter(request, page.filter, visibility, time: time)
    let source: ExecutionList.Source =
      filter.wantsDeadLetters ? .deadLetters(job) : job.map { .job($0) } ?? .all
    var list = ExecutionList(
      source, filter, page, withPayloads: request.includePayloads, time: time)
    // The counts are those of the whole cluster.
    if visibility.isLimited { return list.read(below: page.after) }
    for state in ExecutionState.allCases {
      let count = state.isTerminal ? counts.ended(state) : 0
      if count > 0 { list.counts.append(Count(name: state.name, count: count)) }
    }
    list.counts.append(Count(name: "RUNNING", count: counts.running))
    list.counts.append(Count(name: "WAITING", count: counts.waiting))
    return list.read(below: page.after)
  }
}

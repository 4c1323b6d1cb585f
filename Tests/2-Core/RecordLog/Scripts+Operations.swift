import Definitions
import Messages
import Queries
import StateMachine
import Units

/// Work over several entries: large batches, operations and the removal of schedules.
extension Scripts {
  static func operations(_ leader: inout Leader) {
    leader.job("op") {
      $0.queue = "op"
      $0.retry = RetryPolicy(retries: 0)
    }
    leader.start(.cancel, expecting: "textTooLong") { $0.reason = long }
    leader.start(.cancel, expecting: "tooMany") { $0.ids = Array(repeating: .none, count: 1_001) }
    leader.start(.purge, expecting: "required") { _ in }
    leader.start(.purge, expecting: "notFound") { $0.subject = "nobody" }
    leader.start(.reprioritize, expecting: "outOfRange") { $0.subject = "op" }
    leader.expect(
      "unreadable", .startPurge, bytes: StartOperationCommand(OperationSpec(.cancel)).encoded())
    leader.expect("notFound", .cancelOperation, CancelOperationRequest(operation: "0000000000001"))

    leader.enqueueBatch(Array(repeating: EnqueueRequest(job: "op"), count: 130))
    let raise = leader.start(.reprioritize, isCounted: false) {
      ($0.subject, $0.priority) = ("op", 2)
    }
    leader.proceed(raise)
    leader.expect("operationEnded", .cancelOperation, CancelOperationRequest(operation: raise.text))

    // An execution that starts between the leader's search and the step is left alone, and a step
    // that comes twice is void.
    let session = leader.session("op", queues: ["op"])
    let purge = leader.start(.purge) { $0.subject = "op" }
    let step = leader.nextStep(of: purge) ?? []
    let running = leader.dispatch(8)
    for _ in 0..<2 { leader.propose(.operationStep, step) }
    for _ in 0..<2 {
      leader.expectAccepted(.cancelOperation, CancelOperationRequest(operation: purge.text))
    }
    guard running.count == 8 else { return leader.check(false) }
    for grant in running.dropFirst() { leader.fail(grant) }
    let ids = running.map(\.execution)
    leader.start(.cancel) { ($0.ids, $0.reason) = ([ids[0], ids[1]], "by id") }
    leader.fail(running[0], .cancelled)
    leader.start(.discard) { $0.ids = [ids[1], ids[0]] }
    leader.proceed(leader.start(.cancel) { ($0.filter, $0.reason) = ("job = op", "by filter") })
    requeues(&leader, ids[2])

    // A full queue holds a requeue back, and a changed job fails its items if it keeps definitions.
    leader.proceed(leader.start(.requeue) { ($0.failedOnly, $0.keepsDefinition) = (true, true) })
    leader.expectAccepted(.updateQueue, UpdateQueueRequest(queue: Queue(name: "op", depthLimit: 3)))
    let requeue = leader.start(.requeue) { ($0.filter, $0.failedOnly) = ("job = op", true) }
    for _ in 0..<3 {
      leader.proceed(requeue)
      for grant in leader.dispatch() { leader.fail(grant) }
      leader.tick(after: .seconds(2))
    }
    leader.proceed(leader.start(.discard) { $0.filter = "job = op" })
    leader.close(session)

    let uncounted = Leader.command(.startDiscard, StartOperationCommand(.init(.discard)).encoded())
    leader.apply(Array(repeating: uncounted, count: 100))
    leader.start(.discard, expecting: "quota.operation") { _ in }
    let cancels = leader.machine.operations.running.map {
      CancelOperationRequest(operation: $0.text)
    }
    leader.apply(cancels.map { Leader.command(.cancelOperation, $0.encoded()) })
  }

  /// The options of a requeue by id. It leaves the job at a newer version.
  private static func requeues(_ leader: inout Leader, _ id: RecordID) {
    let found = leader.query(.requeueSource, GetExecutionRequest(execution: id.text).encoded())
    guard let candidate = found.flatMap({ RequeueCandidate($0[...]) }) else {
      return leader.check(false)
    }
    func requeue(isDryRun: Bool = false, keeps: Bool) -> Bytes {
      var options = RequeueCommand.Options(isDryRun: isDryRun, keepsDefinition: keeps)
      options.origins = [.init(jobVersion: candidate.jobVersion, before: candidate.before)]
      options.leftOut = [.init(execution: RecordID(7), state: .completed)]
      return RequeueCommand(sources: [candidate.source], options: options).encoded()
    }
    leader.expect(nil, .requeue, bytes: requeue(isDryRun: true, keeps: true))
    leader.expectAccepted(
      .updateJob, UpdateJobRequest(job: Job(name: "op", handler: "new"), updateMask: ["handler"]))
    leader.expect("definitionGone", .requeue, bytes: requeue(keeps: true))
    leader.expect(nil, .requeue, bytes: requeue(keeps: false))
  }

  static func backfills(_ leader: inout Leader) {
    leader.job("fill") {
      ($0.queue, $0.schedule) = ("fill", "* * * * *")
      $0.timeouts = Timeouts(startWithin: .hours(1))
    }
    let session = leader.session("fill", queues: ["fill"])
    var range = OperationSpec.Backfill()
    range.start = Instant(seconds: 1_700_000_040)
    range.end = range.start + .minutes(4)
    leader.start(.backfill, expecting: "notFound") { $0.backfill = range }
    range.schedule = leader.machine.schedule(named: "fill/default")?.id ?? .none
    let cases: [(OverlapPolicy, TimeSpan)] = [
      (.allow, .zero), (.skip, .zero), (.bufferAll, .zero), (.allow, .seconds(1)),
    ]
    for (overlap, spacing) in cases {
      (range.overlap, range.spacing) = (overlap, spacing)
      let id = leader.start(.backfill) { ($0.subject, $0.backfill) = ("fill/default", range) }
      for _ in 0..<5 where leader.machine.operations[id]?.state == .running {
        leader.proceed(id)
        leader.completeAll()
        leader.tick(after: .seconds(1))
      }
      leader.check(leader.machine.operations[id]?.state == .succeeded)
    }
    let orphan = leader.start(.backfill) { ($0.subject, $0.backfill) = ("fill/default", range) }
    leader.expectAccepted(.deleteSchedule, DeleteScheduleRequest(schedule: "fill/default"))
    leader.proceed(orphan)
    leader.close(session)
  }
}

import Definitions
import Messages
import StateMachine
import Units

/// Tells users what a run will execute, and where.
extension StateMachine {
  func getRunPlan(_ request: GetRunPlanRequest, _ visibility: Visibility, now: Instant)
    throws(Failure) -> QueryStep
  {
    let id = try queriedID(request.execution, "execution", "execution")
    guard let slot = executions.slot(of: id),
      visibility.shows(job: jobs[job: executions[slot].job].id)
    else {
      throw Failure(
        .notFound, .notFound,
        "execution \(id) has no plan, because it has finished or does not exist")
    }
    // Hosts that have left are forgotten as time passes, even while nothing is written.
    var machine = self
    machine.time = now
    var plan = machine.runPlan(of: machine.plannedPart(of: slot), visibility)
    plan.fixed = executions[slot].isFixed
    return .answer(plan.encoded())
  }

  func previewRun(_ request: PreviewRunRequest, _ visibility: Visibility, now: Instant) -> QueryStep
  {
    // A request may need a queue or a job that does not exist yet. They are added to a copy.
    var machine = self
    machine.time = now
    do throws(Refusal) {
      var (request, plan) = (request, RunPlan())
      let isPlainTrigger = request.requeue.isEmpty && request.request?.payload.isEmpty != false
      let schedule = try schedule(previewedBy: &request, visibility)
      let new = try machine.addRun(of: request, visibility)
      if request.requeue.isEmpty {
        plan = machine.runPlan(of: machine.plannedPart(of: new, below: .none), visibility)
        plan.fingerprint = ""
        plan.warnings += machine.resolveFlow(of: new).options.target?.warnings ?? []
        if let asked = request.request {
          plan.warnings += machine.warnings(aboutOptionsOf: asked, job: new.job)
        }
      }
      plan.codedWarnings += machine.warnings(
        aboutStarting: new.job, of: schedule?.id, repeating: RecordID(text: request.requeue))
      if isPlainTrigger, let id = schedule?.id,
        let due = schedules.index(of: id).flatMap(timeForTrigger(of:)),
        let run = schedules.times[id].entry(at: due)?.run
      {
        // The trigger takes the place of that run.
        plan.codedWarnings.removeAll { $0.code == .failureOpen && $0.subjects == [run.text] }
      }
      return .answer(plan.encoded())
    } catch {
      return .refused(error)
    }
  }

  /// Returns the request's schedule, and completes the request from it. The schedule of a requeued run
  /// may have been deleted.
  private func schedule(previewedBy request: inout PreviewRunRequest, _ visibility: Visibility)
    throws(Refusal) -> ScheduleState?
  {
    guard request.requeue.isEmpty else { return schedule(named: request.schedule) }
    guard !request.schedule.isEmpty else { return nil }
    guard shows(schedule: request.schedule, to: visibility) else {
      throw .notFound(.schedule, name: request.schedule)
    }
    let index = try scheduleIndex(request.schedule)
    let (stored, given) = (Rendering.schedule(self, index), request.request?.payload ?? [])
    request.request = EnqueueRequest(
      job: stored.job, payload: given.isEmpty ? stored.payload : given, queue: stored.queue)
    return schedules[index]
  }

  private mutating func addRun(of preview: PreviewRunRequest, _ visibility: Visibility)
    throws(Refusal) -> NewExecution
  {
    var output = ApplyOutput()
    if let command = preview.command {
      guard preview.request == nil else { throw .exclusive("command", other: "request") }
      let id = RecordID(.max)
      let (definition, draft) = try oneOffJob(command, id: id, "command.")
      var new = NewExecution(job: create(definition, oneOff: id, principal: "", &output))
      new.apply(draft, at: time)
      return new
    }
    guard let request = preview.request else { throw .required("request") }
    guard request.job.isEmpty || shows(job: request.job, to: visibility) else {
      throw .notFound(.job, name: request.job)
    }
    var new = NewExecution(job: try job(request.job, "request.job"))
    new.apply(try ExecutionDraft(request, "request."), at: time)
    return resolveQueue(of: new, named: request.queue, &output)
  }

  private func runPlan(of run: PlannedPart, _ visibility: Visibility) -> RunPlan {
    var plan = PlanWalk(run, in: self, showingTo: visibility).plan
    plan.overrides = overrides(of: run)
    return plan
  }
}

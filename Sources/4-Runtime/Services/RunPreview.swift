internal import GRPC
internal import Masking
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `PreviewRun`, and adds the run's values to the plan that the state machine returns.
struct RunPreview {
  let context: ServiceContext

  func register(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .read, isForwardable: true) { call in
      do throws(Failure) {
        let (request, freshness) = (
          try PreviewRunRequest(decoding: call.request), try context.freshness(call)
        )
        guard !request.requeue.isEmpty else { return plan(request, nil, freshness, call) }
        let read = GetExecutionRequest(execution: request.requeue)
        node.query(Query(.getExecution, read.encoded()), freshness, for: call) { answer in
          guard let earlier = try? Execution(decoding: answer.result.get()) else {
            return call.finish(answer)
          }
          let again = PreviewRunRequest(
            request: EnqueueRequest(job: earlier.job, payload: request.request?.payload ?? []),
            schedule: earlier.due.map { "\(earlier.job)/\($0.schedule)" } ?? "", requeue: earlier.id
          )
          plan(again, earlier, .stale, call)
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// - Parameter earlier: the run that is repeated.
  private func plan(
    _ request: PreviewRunRequest, _ earlier: Execution?, _ freshness: Freshness, _ call: NodeCall
  ) {
    context.node.query(Query(.previewRun, request.encoded()), freshness, for: call) { answer in
      guard let plan = try? RunPlan(decoding: answer.result.get()), request.command == nil else {
        return call.finish(answer)
      }
      let job = plan.parts.first?.job ?? request.request?.job ?? ""
      let stored =
        context.node.readMachine { $0.payloads(ofJob: job) } ?? (schema: [], schedules: [])
      let schedule = context.node.readMachine { $0.schedule(named: request.schedule) }
      var values = RunValues(job: job, schema: stored.schema, given: request.request?.payload ?? [])
      if let earlier {
        values.stored = (earlier.payload, .earlierRun)
        if let schedule, schedule.payload != earlier.payload {
          values.schedules = [(schedule.name, schedule.payload)]
        }
      } else if let schedule {
        values.stored = (schedule.payload, .schedule)
      } else {
        values.schedules = stored.schedules.prefix(20).map { ($0.name, $0.payload) }
      }
      context.node.laterRuns(than: earlier, for: call) { [values] runs in
        context.checkOffLoop(bytes: values.given.count + (earlier?.payload.count ?? 0)) {
          call.fail($0, at: answer.position)
        } then: {
          call.respond($0, at: answer.position)
        } work: {
          var plan = plan
          if let warning = runs?.warning { plan.codedWarnings.append(warning) }
          if let earlier,
            [earlier.endReason, earlier.failedPart?.endReason].contains("ATTEMPT_LOST")
          {
            let message = """
              the lost attempt may have done its work, and the job does not allow a repeat: check that \
              first, beginning with 'clusterctl execution get \(earlier.id)'
              """
            plan.codedWarnings.append(Warning(.outcomeUnknown, about: earlier.id, message: message))
          }
          return values.added(to: plan).encoded()
        }
      }
    }
  }
}

/// The values that a new run receives, and where they come from.
struct RunValues: Sendable {
  let job: String
  let schema: Bytes
  /// The request's payload, which replaces the stored one unless it is empty.
  let given: Bytes
  var stored: (payload: Bytes, source: RunPlan.Value.Source)?
  /// The schedules with whose values those of the run are compared.
  var schedules: [(name: String, payload: Bytes)] = []

  func added(to plan: RunPlan) -> RunPlan {
    var plan = plan
    let payload = given.isEmpty ? stored?.payload ?? [] : given
    // An event brings its own values, so the defaults may not apply.
    let isEvent = JobParameters.members(of: payload).map(JobParameters.isEvent) ?? false
    let defaults = isEvent ? [] : JobParameters(schema: schema)?.defaults ?? []
    let own = Self.members(of: payload).addingMissing(defaults)
    let before = Self.members(of: stored?.payload ?? [])
    let shown = Masker().mask(PasswordSchema(schema)?.hiding(in: .object(own)) ?? .object(own))
    plan.values = own.prefix(100).map { member in
      let value = shown.objectMembers?.value(named: member.key) ?? .string(Masker.marker)
      let text = (value.text ?? value.encoded).withoutNUL
      let usual: RunPlan.Value.Source = defaults.contains(member) ? .jobDefault : .request
      return RunPlan.Value(
        name: member.key.withoutNUL.prefix(bytes: 200),
        value: text.utf8.count > 200 ? text.prefix(bytes: 200) + "…" : text,
        source: before.contains(member) ? stored?.source ?? usual : usual)
    }
    // A value that the user has chosen needs no warning.
    let chosen = Set(plan.values.filter { $0.source == .request }.map(\.name))
    let differences = schedules.map { name, payload in
      let keys = Self.members(of: payload).filter { !own.contains($0) }.map(\.key.withoutNUL)
      return (
        name, keys: keys.filter { !chosen.contains($0) }.prefix(5).map { $0.prefix(bytes: 100) }
      )
    }
    guard differences.allSatisfy({ !$0.keys.isEmpty }) else { return plan }
    plan.codedWarnings += differences.prefix(3).map { name, keys in
      let advice =
        stored == nil
        ? "use them with 'clusterctl schedule trigger \(job)/\(name)'"
        : "this rerun keeps the earlier ones unless you change its payload; see "
          + "'clusterctl schedule get \(job)/\(name)'"
      let names = keys.joined(separator: ", ")
      let message = "the schedule '\(name)' passes other values for \(names): \(advice)"
      return Warning(.scheduleValuesDiffer, about: name, message: message)
    }
    return plan
  }

  /// The schema of an event's type may mark passwords, so only the event's name stands for its payload.
  private static func members(of payload: Bytes) -> [JSON.Member] {
    guard let members = JobParameters.members(of: payload) else {
      return [JSON.Member("payload", .string("(\(payload.count) bytes)"))]
    }
    return JobParameters.isEvent(members) ? members.filter { $0.key == "event" } : members
  }
}

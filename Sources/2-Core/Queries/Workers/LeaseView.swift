import Definitions
import Messages
public import StateMachine
public import Units

extension Rendering {
  /// Returns the encoded `carillon.v1.Lease` that a worker receives for a grant. `values` are the
  /// results of `Grant.payloadReads`, in order.
  public static func lease(_ grant: Grant, _ values: [Bytes?]) -> Bytes {
    let creation = values.first.flatMap { $0 }.flatMap {
      NewExecutionRecord(job: grant.job, id: grant.execution, $0)
    }
    let last = grant.attempt > 1 && values.count > 2 ? values[2].flatMap { AttemptRecord($0) } : nil
    let children = grant.results.map { $0.value.results(values.suffix($0.value.keys.count)) }
    return lease(
      grant, creation, separate: values.count > 1 ? values[1] : nil, last: last, children: children)
  }

  static func lease(
    _ grant: Grant, _ creation: NewExecutionRecord?, separate: Bytes?, last: AttemptRecord?,
    children: [ChildResult]? = nil
  ) -> Bytes {
    var lease = Lease()
    lease.execution = grant.execution.text
    lease.token = grant.token.rawValue
    lease.grant = grant.number
    lease.job = grant.jobName
    lease.handler = grant.handler
    lease.attempt = UInt32(clamping: grant.attempt)
    lease.maxAttempts = UInt32(clamping: grant.attempts)
    if grant.uncounted > 0 { lease.uncountedAttempts = UInt32(grant.uncounted) }
    if grant.resultLimit > 0 { lease.maxResultBytes = UInt64(grant.resultLimit) }
    lease.timeout = grant.timeout
    lease.bundle = grant.bundle == .zero ? "" : grant.bundle.description
    lease.module = grant.module
    lease.jobVersion = grant.jobVersion
    lease.deadlineTime = grant.deadline
    lease.config = grant.config
    lease.requeuedFrom = text(grant.requeuedFrom)
    lease.handlerPath = grant.module.isEmpty ? "" : grant.handler
    if grant.withoutContact > .zero { lease.withoutContact = grant.withoutContact }
    if grant.maxOverrun > .zero { lease.maxOverrun = grant.maxOverrun }
    lease.awaitWork = grant.awaitsWork
    if grant.limits != AttemptLimits() { lease.resources = limits(grant.limits) }
    if !grant.resource.isEmpty, let job = try? Job(decoding: grant.resource) {
      lease.describeProcess(of: job)
      if let id = grant.launchID?.value { lease.launch?.launchId = id }
      if job.reuse { lease.launch?.jobId = grant.job.text }
      if let workspace = grant.workspace?.value {
        lease.launch?.sharedWorkspace = workspace
        // A process keeps its view of the files, so it cannot serve another run.
        lease.launch?.reuse = false
      }
    }
    if let own = grant.parameterSchemas.first {
      lease.launch.orEmpty.parameterSchema = own
      lease.launch.orEmpty.flowParameterSchemas = grant.parameterSchemas.dropFirst().map {
        String(decoding: $0, as: UTF8.self)
      }
    }
    lease.masking = grant.masking
    if let children {
      (lease.children, lease.childrenPageToken) = (children, grant.results?.value.nextToken ?? "")
    }
    lease.killGrace = grant.killGrace
    if let last {
      lease.lastOutcome = outcome(last.outcome)
      lease.lastError = error(of: last)
    }
    if grant.logLimit > 0 { lease.logs.orEmpty.limitBytes = grant.logLimit }
    if let creation {
      lease.payload = creation.payload ?? separate ?? grant.runPayload ?? []
      lease.contentType = creation.contentType
      lease.queue = creation.queue
      lease.labels = creation.labels
      if let flow = creation.options.flow {
        (lease.parent, lease.step, lease.run) = (text(flow.parent), flow.step, text(flow.run))
        (lease.host, lease.item) = (flow.targetHost, flow.item)
        if grant.collectsOutputs { lease.launch.orEmpty.collectOutputs = true }
        if lease.launch?.workspace == true {
          lease.launch?.outsideWorkspace = grant.isOutsideWorkspace
        }
        lease.launch?.inheritedValues = grant.inheritedValues
        if let outcome = grant.results?.value.outcome { lease.runOutcome = state(outcome) }
        // A launcher's `stop` receives only `launch`, and needs these variables too.
        for variable in lease.partVariables {
          lease.launch.orEmpty.environment.removeAll { $0.key == variable.key }
          lease.launch.orEmpty.environment.append(variable)
        }
      }
      if let key = creation.options.runKey, lease.launch?.launcher.isEmpty == false {
        lease.launch?.idempotencyKey = key.description
      }
      if let own = creation.options.attempts?.timeouts?.progress { lease.progressTimeout = own }
      lease.origin = origin(creation.origin)
      lease.correlation = creation.root == grant.execution ? "" : creation.root.text
      if !creation.trace.isEmpty { lease.trace = TraceContext(traceparent: creation.trace) }
      let cause = creation.firstCause
      lease.schedule = cause.scheduleName
      lease.event = text(cause.event)
      lease.due = due(cause)
      // The principal of an event's run is its publisher, who may not know what the event starts.
      if !creation.principal.isEmpty, creation.principal != BuiltInPrincipal.anonymous,
        cause.event == .none || creation.origin == .requeue
      {
        let users = grant.people?.users
        let name = users?.index(named: creation.principal).flatMap { users?[$0].displayName } ?? ""
        (lease.startedBy, lease.startedByName) = (
          creation.principal, name.isEmpty ? creation.principal : name
        )
      }
    } else {
      lease.due = DueTime(dueTime: grant.due, fireTime: grant.created)
    }
    if let due = grant.scheduled?.value.due, due != lease.due?.dueTime {
      lease.due?.dueTime = due
      lease.due?.jitteredTime = nil
    }
    lease.due?.utcOffset = grant.utcOffset
    lease.due?.grantTime = grant.granted
    return lease.encoded()
  }
}

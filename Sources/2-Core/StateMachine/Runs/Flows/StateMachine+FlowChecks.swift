package import Definitions
public import Messages
public import Units

/// Rejects flows that cannot run, before any part of them is created.
extension StateMachine {
  package func flowDefinition(of job: Int32) -> FlowDefinition? {
    jobs[version: jobs[job: job].current].definition.policy.flow?.value
  }

  /// Returns the execution's flow options merged with its job's, and the kind of flow that they
  /// define.
  package func resolveFlow(of new: NewExecution) -> (options: FlowOptions, kind: Flow.Kind) {
    let own = new.options.flow?.asRequested ?? FlowOptions()
    var options = own
    let kind = merge(flowDefinition(of: new), into: &options, isBoot: new.origin == .boot)
    if options.policy != own.policy || options.target != own.target {
      options.requested = FlowOptions.Requested(policy: own.policy, target: own.target)
    }
    return (options, kind)
  }

  func flowDefinition(of new: NewExecution) -> FlowDefinition? {
    jobs[version: new.version ?? jobs[job: new.job].current].definition.policy.flow?.value
  }

  func merge(_ definition: FlowDefinition?, into options: inout FlowOptions, isBoot: Bool)
    -> Flow.Kind
  {
    if options.fanOut != nil { return .items }
    if options.isCommandStep { return .children }
    let hasSteps = definition?.steps.isEmpty == false
    // In a run host by host, the job's policy applies to the hosts. A failed step ends its host's run.
    if hasSteps, !options.host.isEmpty { return .steps }
    if options.policy == .unspecified { options.policy = definition?.policy ?? .unspecified }
    if !options.host.isEmpty || options.staysOnHost
      || hasSteps && !version.follows(settled: .stepsOnHosts)
    {
      return hasSteps ? .steps : .children
    }
    options.target = options.target?.over(definition?.target) ?? definition?.target
    // Each host boots separately, so a run at boot never fans out.
    if isBoot, options.target != nil { options.target = Target(mode: .one) }
    // Steps that were written for a run host by host need their host before the first of them starts.
    if let definition, hasSteps, options.target?.mode == .one, definition.target?.mode != .one,
      definition.steps.contains(where: { !$0.on.isEmpty })
        || !isBoot && definition.target?.isSpread == true,
      choosesHostFirst(below: options.parent)
    {
      options.target = Target(mode: .count, count: 1)
    }
    return options.target?.isSpread == true ? .hosts : hasSteps ? .steps : .children
  }

  @inline(__always)
  func mayHaveFlow(_ new: NewExecution) -> Bool {
    !new.options.isEmpty || hasFlow(job: new.job)
  }

  package func hasFlow(job: Int32) -> Bool {
    jobs[version: jobs[job: job].current].definition.policy.flow != nil
  }

  // MARK: Definitions

  /// Validates the steps of jobs that are defined together and may refer to each other.
  func checkSteps(of definitions: [JobDefinition], without removed: [String] = []) throws(Refusal) {
    guard definitions.contains(where: { !$0.steps.isEmpty }) else { return }
    let given = Dictionary(definitions.map { ($0.name, $0) }) { first, _ in first }
    var walk = StepWalk(maxDepth: Int(settings.flowDepth), maxWidth: Int(settings.flowWidth)) {
      name in
      if let definition = given[name] { return definition }
      guard !removed.contains(name), let slot = jobs.slot(named: name), jobs[job: slot].isEditable
      else { return nil }
      return jobs[version: jobs[job: slot].current].definition
    }
    for definition in definitions where !definition.steps.isEmpty {
      try walk.check(definition.name)
    }
  }

  /// Returns the names of the jobs that these steps run, at any depth.
  package func jobsOfSteps(_ steps: [FlowStep]) -> [String] {
    var (names, seen, open) = ([String](), Set<String>(), steps)
    while let step = open.popLast() {
      let name = step.jobName
      // A run also finds a step's job by its ID.
      guard step.runsJob, seen.insert(name).inserted,
        let slot = version.follows(settled: .rightsFollowWork)
          ? jobs.slot(nameOrID: name) : jobs.slot(named: name)
      else {
        continue
      }
      names.append(name)
      open += flowDefinition(of: slot)?.steps ?? []
    }
    return names
  }

  /// Returns the visible jobs that the steps run, at any depth. They are encoded, so that the caller can
  /// decode them on another thread.
  public func encodedJobs(runBy steps: [FlowStep], _ visibility: Visibility) -> [String: Bytes] {
    jobsOfSteps(steps).filter { shows(job: $0, to: visibility) }.reduce(into: [:]) { found, name in
      found[name] = jobs.slot(nameOrID: name).map {
        jobs[version: jobs[job: $0].current].definition.resource
      }
    }
  }

  // MARK: Executions

  /// The resources that the executions of one request will use.
  private struct Demand {
    var walk: StepWalk
    var children: [NewExecution] = []
    var queues: [String] = []
    var memory = FlowSize()
    var byParent: [RecordID: Int] = [:]
    var byTop: [RecordID: FlowSize] = [:]
  }

  func checkFlows(of planned: [NewExecution]) throws(Refusal) {
    guard planned.contains(where: { mayHaveFlow($0) }) else { return }
    var demand = Demand(
      walk: StepWalk(maxDepth: Int(settings.flowDepth), maxWidth: Int(settings.flowWidth)) { name in
        (try? job(name, "")).map { jobs[version: jobs[job: $0].current].definition }
      })
    for new in planned where mayHaveFlow(new) {
      let options = new.options.flow ?? FlowOptions()
      var (size, depth) = (options.plan.size, 0)
      if options.parent != .none {
        size = size + FlowSize(members: 1, bytes: options.request.count)
      }
      demand.memory = demand.memory + size
      if options.parent != .none {
        depth = try checkParent(options.parent, &demand)
        let top = top(of: options.parent)
        size = size + (demand.byTop[top] ?? flows[top]?.progress.size ?? FlowSize())
        demand.byTop[top] = size
      }
      guard size.members <= FlowSize.max.members else {
        throw .tooMany("children", count: size.members, maximum: FlowSize.max.members)
      }
      guard size.fits else {
        throw .tooLarge("children", bytes: UInt64(size.bytes), maximum: UInt64(FlowSize.max.bytes))
      }
      try checkFlow(of: new, depth: depth, "", &demand)
    }
    guard demand.memory == FlowSize() || flows.hasRoom(for: demand.memory) else {
      throw .flow(FlowRefusal(.memoryFull, limit: FlowTable.maxBytes))
    }
    if !demand.children.isEmpty { try checkRoom(for: demand, beside: planned) }
  }

  /// Checks that the parent can take another child, and returns the depth of that child.
  private func checkParent(_ parent: RecordID, _ demand: inout Demand) throws(Refusal) -> Int {
    guard let slot = executions.slot(of: parent) else { throw notLive(parent, parent.text) }
    guard flows[parent]?.source.kind ?? .children == .children else {
      throw .flow(
        FlowRefusal(.takesNoChildren, "parent", names: [jobs[job: executions[slot].job].name]))
    }
    let known = flows[parent].map { $0.members.count + $0.source.options.plan.count } ?? 0
    let count = demand.byParent[parent, default: known] + 1
    demand.byParent[parent] = count
    guard count <= settings.flowWidth else {
      throw .tooMany("children", count: count, maximum: Int(settings.flowWidth))
    }
    return (executions[slot].options.flow?.depth ?? 0) + 1
  }

  private func checkFlow(
    of new: NewExecution, depth: Int, _ path: String, _ demand: inout Demand
  ) throws(Refusal) {
    let (options, kind) = resolveFlow(of: new)
    let name = jobs[job: new.job].name
    let steps = flowDefinition(of: new)?.steps ?? []
    var height = steps.isEmpty ? 0 : try demand.walk.check(name)
    if kind == .hosts, steps.isEmpty || flowDefinition(of: new)?.target?.isSpread != true {
      height += 1
    }
    guard depth + height <= settings.flowDepth else {
      throw .flow(
        FlowRefusal(.tooDeep, "\(path)job", names: [name], limit: Int(settings.flowDepth)))
    }
    if kind == .steps, options.target?.isSpread == true {
      throw .flow(FlowRefusal(.takesNoChildren, "\(path)target", names: [name]))
    }
    var complete = new
    if !steps.isEmpty { addDefaults(to: &complete) }
    try checkLists(of: steps, in: complete.payload, "\(path)payload")
    if kind == .hosts { try FlowCheck.target(options.target, "\(path)target") }
    if kind != .children {
      demand.memory = demand.memory + FlowSize(members: 1, bytes: new.payload.count)
      guard options.plan.isEmpty else {
        throw .flow(FlowRefusal(.takesNoChildren, "\(path)children", names: [name]))
      }
    }
    guard options.plan.count <= settings.flowWidth else {
      throw .tooMany("\(path)children", count: options.plan.count, maximum: Int(settings.flowWidth))
    }
    for (index, member) in options.plan.enumerated() {
      let path = "\(path)children[\(index)]."
      let (child, queue) = try plan(child: member, path)
      try checkFlow(of: child, depth: depth + 1, path, &demand)
      demand.children.append(child)
      if !queue.isEmpty { demand.queues.append(queue) }
    }
  }

  /// Checks the lists in the payload that steps fan out over.
  private func checkLists(of steps: [FlowStep], in payload: Bytes, _ field: String) throws(Refusal)
  {
    let maxCount = Int(settings.flowWidth)
    // A condition may skip its step exactly when the list is missing.
    for step in steps where step.condition.isEmpty {
      guard case .payload(let path) = step.listSource else { continue }
      let json = step.payload.isEmpty ? payload : step.payload
      do {
        _ = try FanOutList.items(
          at: FanOutList.path(path, in: json, at: version), in: json, maxCount: maxCount)
      } catch {
        let rule: FlowRefusal.Rule = error == .notAList ? .notAList : .listTooLong
        throw .flow(FlowRefusal(rule, field, names: [step.name, step.forEach], limit: maxCount))
      }
    }
  }

  private func checkRoom(for demand: Demand, beside parents: [NewExecution]) throws(Refusal) {
    guard demand.children.count <= FlowCheck.maxChildren else {
      throw .tooMany("children", count: demand.children.count, maximum: FlowCheck.maxChildren)
    }
    let all = parents + demand.children
    var counts: [Int32: Int] = [:]
    for new in all {
      let queue = new.queue ?? jobs[version: jobs[job: new.job].current].queue
      let count = counts[queue, default: 0] + 1
      counts[queue] = count
      if let refusal = checkCapacity(new.job, queue: queue, count: count) { throw refusal }
    }
    guard entry.room >= StateMachine.flowMargin + 2 * all.count else { throw .entryFull }
    try checkLimits(queues: demand.queues)
    try checkLimits(of: all)
    try executions.placements.checkRoom(for: all.compactMap(\.placement))
  }

  /// Returns the execution that a child's request describes, and the name of the queue that it
  /// requests.
  /// - Parameter version: the job version that the child runs, if its run is fixed.
  func plan(child member: FlowMember, _ path: String, version: Int32? = nil) throws(Refusal) -> (
    NewExecution, String
  ) {
    guard let request = try? EnqueueRequest(decoding: member.input) else {
      throw .unreadable("children")
    }
    let job =
      if let version { jobs[version: version].job } else { try job(request.job, "\(path)job") }
    var new = NewExecution(job: job)
    new.version = version
    guard UInt64(request.payload.count) <= settings.payloadLimit else {
      throw .tooLarge(
        "\(path)payload", bytes: UInt64(request.payload.count), maximum: settings.payloadLimit)
    }
    new.payload = request.payload
    new.apply(try ExecutionDraft(request, path), at: time)
    if !request.queue.isEmpty { new.queue = queues.slot(named: request.queue) }
    var options = new.options.flow ?? FlowOptions()
    options.plan = member.inner
    new.options.flow = options
    return (new, request.queue)
  }

  /// Returns the top-level parent of a live execution, or the execution itself if it has no parent.
  func top(of id: RecordID) -> RecordID {
    let parent = executions.slot(of: id).flatMap { executions[$0].options.flow?.parent }
    return parent.flatMap { flows[$0]?.source.top } ?? id
  }
}

/// Walks the graph of jobs and their steps, visiting each job once.
private struct StepWalk {
  private let maxDepth: Int
  private let maxWidth: Int
  private let find: (String) -> JobDefinition?
  private var known: [String: (height: Int, members: Int)] = [:]

  init(maxDepth: Int, maxWidth: Int, find: @escaping (String) -> JobDefinition?) {
    (self.maxDepth, self.maxWidth, self.find) = (maxDepth, maxWidth, find)
  }

  /// Validates the job's steps, and returns the number of levels below the job.
  @discardableResult
  mutating func check(_ job: String) throws(Refusal) -> Int { try visit(job, []).height }

  private mutating func visit(_ job: String, _ trail: [String]) throws(Refusal) -> (
    height: Int, members: Int
  ) {
    if let found = known[job] { return found }
    if let start = trail.firstIndex(of: job) {
      throw .flow(FlowRefusal(.cycle, "steps", names: trail[start...] + [job]))
    }
    let tooDeep = Refusal.flow(FlowRefusal(.tooDeep, "steps", names: [job], limit: maxDepth))
    guard trail.count <= FlowCheck.maxDepth else { throw tooDeep }
    guard let definition = find(job) else {
      throw .unknownReference("steps", kind: .job, name: job)
    }
    let steps = definition.steps
    guard steps.count <= maxWidth else {
      throw .tooMany("steps", count: steps.count, maximum: maxWidth)
    }
    var found = (height: 0, members: 0)
    for step in steps {
      let below = step.runsJob ? try visit(step.jobName, trail + [job]) : (height: 0, members: 0)
      let height = below.height + (step.forEach.isEmpty ? 1 : 2)
      found = (max(found.height, height), found.members + below.members + 1)
    }
    if definition.policy.flow?.value.target?.isSpread == true { found.height += 1 }
    guard found.height <= maxDepth else { throw tooDeep }
    guard found.members <= FlowSize.max.members else {
      throw .tooMany("steps", count: found.members, maximum: FlowSize.max.members)
    }
    known[job] = found
    return found
  }
}

extension FlowCheck {
  static func members(of request: EnqueueRequest, _ path: String) throws(Refusal) -> [FlowMember] {
    let count = descendants(of: request)
    guard count <= maxChildren else {
      throw .tooMany("\(path)children", count: count, maximum: maxChildren)
    }
    return try members(of: request, path, depth: 1)
  }

  private static func members(
    of request: EnqueueRequest, _ path: String, depth: Int
  ) throws(Refusal) -> [FlowMember] {
    try request.children.enumerated().map { index, child throws(Refusal) in
      let job = child.job.prefix(bytes: 255)
      guard depth <= maxDepth else {
        throw .flow(FlowRefusal(.tooDeep, "children", names: [job], limit: maxDepth))
      }
      let path = "\(path)children[\(index)]."
      if !child.parent.isEmpty { throw .flow(FlowRefusal(.notForChild, "\(path)parent")) }
      if child.validateOnly { throw .flow(FlowRefusal(.notForChild, "\(path)validate_only")) }
      return FlowMember(
        kind: .children, job: job, input: try stored(child: child, path),
        inner: try members(of: child, path, depth: depth + 1))
    }
  }
}

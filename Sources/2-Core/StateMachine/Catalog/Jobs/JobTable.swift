package import Definitions
package import Messages
package import Units

/// One version of a job's definition, with its ready executions. A version is kept while it is the
/// newest or live executions use it.
package struct JobVersion: Sendable {
  package var job: Int32 = -1
  package var number: UInt64 = 0
  package var definition = JobDefinition() {
    didSet {
      labels = nil
      runtime = definition.runtime
      let job = definition.messageWithLimits
      (requirements, runsAtBoot) = (Requirements.of(job), job.atBoot)
      (placement, movedTo, definedRequirements) = (job.placement.orEmpty, nil, requirements)
      (limits, parameters) = (JobLimits(job), job.parameters)
      describesProcess = runtime != nil || job.describesProcess || job.hasStepCommands
      runLimit = job.hasStepCommands ? 0 : Int(definition.concurrency)
    }
  }
  /// Caches `definition.runtime`, which every grant reads.
  package private(set) var runtime: HandlerRuntime?
  /// The version's requirements, using the placement `movedTo` if that is set.
  package private(set) var requirements: Requirements?
  private var definedRequirements: Requirements?
  /// The placement in the definition.
  package private(set) var placement = Placement()
  /// The placement that the job was given after this version, if it differs. See `moveVersions`.
  private(set) var movedTo: Placement?
  package private(set) var runsAtBoot = false
  /// Whether the definition has process settings, so that it must be decoded for each lease.
  private(set) var describesProcess = false
  private(set) var limits: JobLimits?
  private(set) var parameters: JobParameters?
  /// The maximum number of running executions, or 0 for no limit. The concurrency limit of a job with
  /// steps counts whole runs, so it does not apply to the steps that run as executions of that job.
  private(set) var runLimit = 0
  /// The indexed labels, decoded from the definition when the first execution needs them.
  fileprivate var labels: [DeclaredLabel]?
  package var queue: Int32 = -1
  /// The version's groups in `JobTable.ready`, one for each queue in which it has ready executions.
  fileprivate(set) var groups: [Int32] = []
  /// The groups for suspects, and for executions that have their own placement, pool claims or keys.
  fileprivate(set) var placedGroups: [Destination: Int32] = [:]
  /// The number of live executions and fixed flows that use this version.
  var live = 0

  package var allGroups: [Int32] {
    placedGroups.isEmpty ? groups : groups + placedGroups.values.sorted()
  }

  mutating func move(to new: Placement) {
    movedTo = new.hasSameBytes(as: placement) ? nil : new
    requirements = requirements(under: new)
  }

  /// Returns the requirements of an execution of this version that has the placement `rule`.
  func requirements(with rule: PlacementRule?) -> Requirements? {
    guard let rule else { return requirements }
    if let fixed = rule.fixed { return .of(requirements(under: fixed), rule.requested) }
    return .of(rule.required == nil ? requirements : definedRequirements, rule)
  }

  private func requirements(under other: Placement) -> Requirements? {
    if other.hasSameBytes(as: placement) { return definedRequirements }
    return Requirements.of(definition.messageWithLimits, under: other)
  }

  package struct Destination: Hashable, Sendable {
    var queue: Int32
    var rule: PlacementRule?
    var claims: [PoolClaim]
    var hasKeys: Bool
    var isSuspect: Bool
    var share: RunShare

    /// Returns nil for an execution that belongs in one of the job's common groups.
    @inline(__always)
    init?(_ live: LiveExecution) {
      guard live.hasOwnGroup else { return nil }
      (queue, rule, isSuspect) = (live.queue, live.placement, live.isSuspect)
      (claims, hasKeys, share) = (live.options.limits?.pools ?? [], live.hasKeys, live.share)
    }
  }
}

/// The jobs, indexed by slot and by name, and their versions, indexed by slot.
package struct JobTable: Sendable {
  package private(set) var jobs: [JobState] = []
  package private(set) var versions: [JobVersion] = []
  private var freeJobs: [Int32] = []
  private var freeVersions: [Int32] = []
  private var names: [String: Int32] = [:]
  private var ids: [RecordID: Int32] = [:]
  /// The slots of all jobs, sorted by id. The scheduler and list queries visit jobs in this order.
  package private(set) var order: [Int32] = []
  /// The number of jobs that are `isUnlisted`.
  package private(set) var hiddenCount = 0
  package private(set) var ready = ReadyIndex()
  package var directory = JobDirectory()
  /// Counts, by pool and job, the claims of the job's definition and of its waiting executions.
  private var claims: [String: [Int32: Int]] = [:]
  /// The jobs whose gates must be re-evaluated at the end of the entry.
  var changedLimits: [(job: Int32, ofKeys: Bool)] = []
  /// Whether the waiting executions of a job that a library applied start with its newest version. Only a
  /// conversion turns this off.
  var followsLibraries = true {
    didSet {
      if followsLibraries != oldValue { for job in order { updateReady(job, isRenamed: true) } }
    }
  }

  init() {}

  package var count: Int { names.count }

  package func slot(named name: String) -> Int32? { names[name] }
  package func slot(of id: RecordID) -> Int32? { ids[id] }

  /// Looks up a job by its name or by the text form of its id.
  package func slot(nameOrID text: String) -> Int32? {
    slot(named: text) ?? RecordID(text: text).flatMap { ids[$0] }
  }

  package subscript(job slot: Int32) -> JobState {
    @inline(__always) _read { yield jobs[Int(slot)] }
    // Every change to a job goes through this accessor, so the index is never out of date.
    @inline(__always) _modify {
      let before = ReadyInputs(jobs, at: Int(slot))
      if before.deletion != .none, jobs[Int(slot)].isUnlisted { hiddenCount -= 1 }
      defer {
        let after = ReadyInputs(jobs, at: Int(slot))
        if after.deletion != .none, jobs[Int(slot)].isUnlisted { hiddenCount += 1 }
        if after != before {
          let isRenamed = after.current != before.current || after.module != before.module
          updateReady(slot, isRenamed: isRenamed)
        }
        if after.current != before.current { updateDirectory(slot) }
      }
      yield &jobs[Int(slot)]
    }
  }

  private mutating func updateDirectory(_ slot: Int32) {
    let current = Int(jobs[Int(slot)].current)
    if current >= 0 { directory.put(jobs[Int(slot)].id, versions[current].definition) }
    setLimits(current < 0 ? nil : versions[current].limits, of: slot)
  }

  private mutating func setLimits(_ limits: JobLimits?, of job: Int32) {
    let old = jobs[Int(job)].limits
    guard old !== limits else { return }
    jobs[Int(job)].limits = limits
    countClaims(old?.pools ?? [], of: job, -1)
    countClaims(limits?.pools ?? [], of: job, 1)
    changedLimits.append((job, !JobLimits.agreeOnKeys(old, limits)))
  }

  mutating func countClaims(_ list: [PoolClaim], of job: Int32, _ change: Int) {
    for claim in list {
      GateTable.add(change, to: &claims[claim.pool, default: [:]][job])
      if claims[claim.pool]?.isEmpty == true { claims[claim.pool] = nil }
    }
  }

  /// Returns the jobs that have a claim on the pool, sorted by id.
  package func claimants(of pool: String) -> [Int32] {
    claims[pool]?.keys.sorted { jobs[Int($0)].id < jobs[Int($1)].id } ?? []
  }

  /// The parts of a job that determine where its ready executions are in the index.
  private struct ReadyInputs: Hashable {
    var current: Int32
    var module: RecordID
    var deletion: JobState.Deletion
    var isFrozen: Bool
    var isGated: Bool
    var hasDisableRecord: Bool
    var running: Int
    var started: ReadyIndex.LastStart

    /// Reads the fields in place, because passing a whole `JobState` copies it.
    init(_ jobs: [JobState], at index: Int) {
      current = jobs[index].current
      module = jobs[index].module
      deletion = jobs[index].deletion
      isFrozen = jobs[index].isFrozen
      isGated = jobs[index].isGated
      hasDisableRecord = if case .some = jobs[index].disableRecord { true } else { false }
      running = jobs[index].running
      let last = ReadyIndex.LastStart(
        time: jobs[index].counts.lastStarted, position: jobs[index].startPosition)
      started = jobs[index].keptTurn ?? last
    }
  }

  package subscript(version slot: Int32) -> JobVersion {
    @inline(__always) _read { yield versions[Int(slot)] }
    @inline(__always) _modify { yield &versions[Int(slot)] }
  }

  mutating func insert(_ job: JobState) -> Int32 {
    let slot: Int32
    if let reused = freeJobs.popLast() {
      slot = reused
      jobs[Int(slot)] = job
    } else {
      slot = Int32(jobs.count)
      jobs.append(job)
    }
    names[job.name] = slot
    ids[job.id] = slot
    for rename in job.renames { directory.renamed.add(rename, of: job.id) }
    if job.isUnlisted { hiddenCount += 1 }
    // New jobs have the highest id, and the loader reads jobs in the order of their ids.
    order.append(slot)
    return slot
  }

  /// The caller must then add the version that has the new name.
  mutating func add(_ rename: JobRename, to slot: Int32) {
    jobs[Int(slot)].renames.append(rename)
    guard rename.id != .none else { return }
    (names[rename.old], names[rename.new], jobs[Int(slot)].name) = (nil, slot, rename.new)
    directory.add(rename, of: jobs[Int(slot)].id)
  }

  mutating func remove(_ slot: Int32) {
    let job = jobs[Int(slot)]
    names[job.name] = nil
    ids[job.id] = nil
    if job.isUnlisted { hiddenCount -= 1 }
    directory.remove(job.id)
    setLimits(nil, of: slot)
    let index = order.lowerBound(where: { jobs[Int($0)].id < job.id })
    if index < order.count && order[index] == slot { order.remove(at: index) }
    for version in job.versions { free(version: version) }
    jobs[Int(slot)] = JobState()
    freeJobs.append(slot)
  }

  /// Adds a version to a job. If it is the newest version, the caller must make it current.
  mutating func insert(_ version: JobVersion) -> Int32 {
    let slot: Int32
    if let reused = freeVersions.popLast() {
      slot = reused
      versions[Int(slot)] = version
    } else {
      slot = Int32(versions.count)
      versions.append(version)
    }
    jobs[Int(version.job)].versions.append(slot)
    return slot
  }

  mutating func remove(version slot: Int32) {
    jobs[Int(versions[Int(slot)].job)].versions.removeAll { $0 == slot }
    free(version: slot)
  }

  private mutating func free(version slot: Int32) {
    for group in versions[Int(slot)].allGroups { ready.removeGroup(group) }
    versions[Int(slot)] = JobVersion()
    freeVersions.append(slot)
  }

  mutating func declaredLabels(of version: Int32) -> [DeclaredLabel] {
    if let known = versions[Int(version)].labels { return known }
    let labels = DeclaredLabel.all(of: versions[Int(version)].definition)
    versions[Int(version)].labels = labels
    return labels
  }

  /// Adds an ended execution to the job's statistics. They do not affect what is ready, so this
  /// bypasses the checks in the subscript.
  mutating func addStatistics(
    _ id: RecordID, _ ended: borrowing FinishedExecution, to job: Int32, at version: UInt32,
    keepsFailing: Bool = false, _ output: inout ApplyOutput
  ) {
    let maySkip = version.follows(settled: .omittedWork)
    jobs[Int(job)].counts.statistics.add(id, ended, maySkip: maySkip, &output)
    jobs[Int(job)].counts.statistics.history.add(
      id, ended, maySkip: maySkip, keepsFailing: keepsFailing, &output)
  }

  // MARK: Ready executions

  /// Returns the version that waiting executions of `version` start with. For a job of a module or
  /// a library, that is the newest version, because a deploy replaces the code that ran the others.
  func startingVersion(of version: Int32) -> Int32 {
    let job = Int(versions[Int(version)].job)
    let current = jobs[job].current
    guard current != version else { return version }
    guard jobs[job].module != .none else {
      return followsLibraries && current >= 0
        && versions[Int(current)].definition.policy.isSetByCode
        && !versions[Int(version)].definition.handler.isEmpty ? current : version
    }
    // The old version is kept if the newest one has steps, because no worker could run that.
    return current < 0 || versions[Int(current)].definition.steps.isEmpty ? current : version
  }

  /// Like `startingVersion(of:)`, but an execution whose placement rule is fixed keeps its version.
  @inline(__always)
  package func startingVersion(of version: Int32, _ rule: @autoclosure () -> PlacementRule?)
    -> Int32
  {
    let starting = startingVersion(of: version)
    return starting == version || rule()?.fixed == nil ? starting : version
  }

  mutating func makeReady(
    _ version: Int32, in queue: Int32, to own: JobVersion.Destination? = nil,
    _ item: ReadyQueue.Item,
    priority: UInt8
  ) {
    let group = group(version, queue, own) ?? addGroup(version, queue, own)
    ready.insert(item, priority: priority, in: group)
  }

  private mutating func addGroup(_ version: Int32, _ queue: Int32, _ own: JobVersion.Destination?)
    -> Int32
  {
    let job = versions[Int(version)].job
    let group = ready.addGroup(
      kindName(version, queue, own?.rule, to: own),
      job: jobs[Int(job)].id,
      own == nil ? status(job) : statusApart(job))
    if let own {
      versions[Int(version)].placedGroups[own] = group
    } else {
      versions[Int(version)].groups.append(group)
    }
    return group
  }

  /// Removes an execution from the ready index. `table` must no longer list it as ready.
  mutating func removeReady(
    _ version: Int32, in queue: Int32, to own: JobVersion.Destination? = nil, priority: UInt8,
    _ table: ExecutionTable
  ) {
    guard let group = group(version, queue, own) else { return }
    ready.remove(priority: priority, in: group, table)
    if let own {
      guard ready[group: group].items.count == 0 else { return }
      versions[Int(version)].placedGroups[own] = nil
      return ready.removeGroup(group)
    }
    // The group for the version's own queue is kept, because it will soon be needed again.
    guard queue != versions[Int(version)].queue, ready[group: group].items.count == 0 else {
      return
    }
    versions[Int(version)].groups.removeAll { $0 == group }
    ready.removeGroup(group)
  }

  /// Keeps the stale item of an execution that has moved to another group from counting as ready.
  mutating func invalidateReady(_ before: LiveExecution, at slot: Int32) {
    guard let group = group(of: before) else { return }
    ready.invalidate(
      .init(due: before.due, id: before.id, slot: slot, priority: before.priority), in: group)
  }

  /// Moves an execution's own group behind the other groups, after the execution has started.
  mutating func endTurn(of started: LiveExecution) {
    guard let group = group(of: started) else { return }
    ready.update(group, statusApart(started.job))
  }

  mutating func setOpen(_ isOpen: Bool, priority: UInt8, in group: Int32) {
    ready.setOpen(isOpen, priority: priority, in: group)
  }

  func group(of live: LiveExecution) -> Int32? { group(live.version, live.queue, .init(live)) }

  /// Returns the number of executions ahead of a ready execution in its group.
  package func readyBefore(_ execution: LiveExecution, at slot: Int32) -> Int {
    guard let group = group(of: execution) else {
      return 0
    }
    let item = ReadyQueue.Item(due: execution.due, id: execution.id, slot: slot)
    return ready[group: group].items.itemsBefore(item, priority: execution.priority)
  }

  /// Returns the number of items that an execution would displace if it became ready with another
  /// priority.
  package func displaced(by execution: borrowing LiveExecution, priority: UInt8) -> Int {
    let item = ReadyQueue.Item(due: execution.due, id: execution.id, slot: 0)
    guard let group = group(of: execution) else {
      return 0
    }
    return ready[group: group].items.displaced(by: item, priority: priority)
  }

  private func group(_ version: Int32, _ queue: Int32, _ own: JobVersion.Destination?) -> Int32? {
    if let own { return versions[Int(version)].placedGroups[own] }
    return versions[Int(version)].groups.first { ready[group: $0].queue == queue }
  }

  package func kindName(
    _ version: Int32, _ queue: Int32, _ rule: PlacementRule?, to own: JobVersion.Destination? = nil
  )
    -> ReadyIndex.KindName
  {
    let starting = Int(startingVersion(of: version, rule))
    return ReadyIndex.KindName(
      queue: queue, module: versions[starting].definition.module,
      handler: versions[starting].definition.handler, runtime: versions[starting].runtime,
      requirements: versions[starting].requirements(with: rule), isSuspect: own?.isSuspect == true,
      ignoresWindows: own?.share.ignoresWindows == true,
      outlastsDrain: own?.share.outlastsDrain == true)
  }

  private func status(_ job: Int32) -> ReadyIndex.JobStatus {
    ReadyIndex.JobStatus(
      waitReason: Admission.waitReason(ofJob: job, in: self)
        ?? (jobs[Int(job)].isGated ? .gate : nil),
      started: jobs[Int(job)].turn)
  }

  /// Returns the status for a group with a `Destination` that is new or has just had its turn.
  private func statusApart(_ job: Int32) -> ReadyIndex.JobStatus {
    ReadyIndex.JobStatus(waitReason: status(job).waitReason, started: jobs[Int(job)].lastStart)
  }

  private mutating func updateReady(_ job: Int32, isRenamed: Bool) {
    guard jobs[Int(job)].current >= 0 else { return }
    let status = status(job)
    for version in jobs[Int(job)].versions {
      for group in versions[Int(version)].groups {
        ready.update(group, status)
        if isRenamed { ready.move(group, to: kindName(version, ready[group: group].queue, nil)) }
      }
      // There may be thousands of these groups, so a start moves only its own group to the back.
      // See `endTurn`.
      guard let any = versions[Int(version)].placedGroups.values.first,
        isRenamed || ready[group: any].jobReason != status.waitReason
      else { continue }
      for (to, group) in versions[Int(version)].placedGroups.sorted(by: { $0.value < $1.value }) {
        ready.update(
          group, .init(waitReason: status.waitReason, started: ready[group: group].started))
        if isRenamed {
          ready.move(group, to: kindName(version, to.queue, to.rule, to: to))
        }
      }
    }
  }

  package func version(_ number: UInt64, of job: Int32) -> Int32? {
    jobs[Int(job)].versions.first { versions[Int($0)].number == number }
  }
}

extension JobDefinition {
  /// The earliest machine versions store the limits of a module's job outside its message.
  fileprivate var messageWithLimits: Job {
    var job = message
    if job.resources == nil, limits != AttemptLimits() { job.resources = resourceLimits }
    return job
  }
}

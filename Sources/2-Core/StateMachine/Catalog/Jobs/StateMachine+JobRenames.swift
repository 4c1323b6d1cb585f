import Definitions
package import Messages
import Units

/// Renames a job. Everything that refers to the job either follows, or prevents the rename
/// (decision 0084).
extension StateMachine {
  static let maxRenames = 1_000

  mutating func renameJob(
    _ request: RenameJobRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let slot = try editableJob(request.job, "job")
    try expect(request.expectedVersion, of: slot)
    let (id, old, new) = (jobs[job: slot].id, jobs[job: slot].name, request.newName)
    if let refusal = Names.refuse(job: new, "new_name") { throw refusal }
    let replaced = hiddenJob(named: new)
    if replaced == nil, let other = jobs.slot(nameOrID: new).map({ jobs[job: $0] }) {
      guard other.isEditable else { throw .keptWhileLive(job: new, id: other.id) }
      throw .exists(.job, name: new, id: other.id)
    }
    if let (obstacle, name) = obstacle(toRenaming: slot, to: new) {
      let role: Access.Role = obstacle == .binding ? .admin : .viewer
      let isShown = access.rights(of: command.principal).hasEverywhere(role)
      throw .rename(obstacle, job: old, subject: isShown ? name : "")
    }
    let changed = [slot] + flowJobs(running: old)
    guard changed.allSatisfy({ jobs[job: $0].renames.count < Self.maxRenames }) else {
      throw .tooMany("renames", count: Self.maxRenames + 1, maximum: Self.maxRenames)
    }
    guard entry.room > Self.margin + (changed.count + 1) * recordsPerJobChange else {
      throw .entryFull
    }
    if !request.validateOnly {
      if let replaced { deleteSuspended(job: replaced, principal: command.principal, &output) }
      for job in changed {
        let (previous, number) = (fullSnapshot(ofJob: job), jobs[job: job].number)
        let rename = JobRename(
          id: job == slot ? entry.nextID() : .none, version: number + 1, old: old, new: new)
        jobs.add(rename, to: job)
        jobs[job: job].definedAt = nil
        // Unlike `update`, this keeps the authors of the steps and values, and so their rights.
        addVersion(
          job, previous.definition.following([rename], after: number), after: previous, &output)
        announceJob("job.updated", job, command.principal, &output)
      }
      for index in consumers.resources.all.indices where consumers[index].definition.job == id {
        consumers.change(index) {
          $0.definition.message.job = new
          $0.definition.message.version += 1
        }
        consumers.resources.write(index, &output)
      }
    }
    return answer(.renamedJob(changed: changed, old: old, new: new), &output)
  }

  /// Without this record, an old step or child would run the next job that takes a former name.
  mutating func keepRenames(ofRemoved slot: Int32, _ output: inout ApplyOutput) {
    var record = RecordWriter()
    JobRename.write(jobs[job: slot].renames, to: &record)
    output.put(Keys.key(.formerNames, jobs[job: slot].id), record.bytes)
    let removed = jobs.directory.renamed.latest.filter { jobs.slot(of: $0.key) == nil }
    if removed.count >= Self.maxRenames, let old = removed.min(by: { $0.value.id < $1.value.id }) {
      jobs.directory.renamed.remove(old.key)
      output.delete(Keys.key(.formerNames, old.key))
    }
  }

  /// A rename edits the flows that run the job. Only an admin may make a syncer's files outdated, or
  /// separate a name from its approval rule.
  func scope(renaming request: RenameJobRequest) -> CommandScope {
    let name = request.job
    let own = CommandScope.Item(kind: .job, name: name, target: target(ofJob: name))
    let changed = jobs.slot(nameOrID: name).map { [$0] + flowJobs(running: own.target.name) } ?? []
    let synced = Set(access.bindings.filter { $0.grant.role == .syncer }.map(\.grant.owner))
    let holders = [changed.first, hiddenJob(named: request.newName)].compactMap(\.self).map {
      unnamedItem(of: $0, role: requestRules(of: $0)?.approval == nil ? nil : .admin)
    }
    return CommandScope([own]).adding(holders).adding(
      changed.map {
        var item = unnamedItem(of: $0, role: synced.contains(jobs[job: $0].owner) ? .admin : nil)
        item.isOpenToTeam = TeamName.team(ofOwner: jobs[job: $0].owner) != nil
        return item
      }
    )
  }

  /// Rejects a set that would create a renamed job again, and thereby prune it or run its work twice.
  func checkFormerNames(in request: ApplyJobsRequest, for principal: String) throws(Refusal) {
    for new in request.jobs where jobs.slot(named: new.name) == nil {
      // An import finds renamed jobs by their records, so the jobs that it creates are new.
      guard new.importRecord.isEmpty || request.withSchedules else { continue }
      for slot in jobs.directory.renamed.jobs(formerlyNamed: new.name).compactMap(jobs.slot(of:)) {
        let job = jobs[job: slot]
        guard job.isEditable,
          job.owner == request.owner || [job.owner, request.owner].contains(""),
          !request.jobs.contains(where: { $0.name == job.name })
        else { continue }
        let isShown = visibility(for: principal).shows(job: job.id)
        throw .rename(.outdatedSet, job: new.name, subject: isShown ? job.name : "")
      }
    }
  }

  /// Fails with the new name of a job that had this name, unless a visible job has it now.
  package func checkNotRenamed(_ name: String, _ visibility: Visibility) throws(Failure) {
    let former = visibility.renamed.jobs(formerlyNamed: name)
      .last { jobs.slot(of: $0) != nil && visibility.shows(job: $0) }
    guard let former, let new = visibility.renamed.latest[former]?.new, new != name,
      jobs.slot(nameOrID: name) == nil || !shows(job: name, to: visibility)
    else { return }
    var failure = Failure.notFound("job", name)
    failure.message = "job '\(name)' not found: it was renamed to '\(new)'"
    failure.metadata.append(Failure.Entry("renamed_to", new))
    throw failure
  }

  /// Returns the requests with the new names of renamed jobs. A handler that still uses an old name for a
  /// follow-up learns that only after it has done its work.
  package func followingRenames(_ requests: [EnqueueRequest]) -> [EnqueueRequest] {
    guard !jobs.directory.renamed.latest.isEmpty else { return requests }
    return requests.map { old in
      var request = old
      if jobs.slot(nameOrID: old.job) == nil,
        let slot = jobs.directory.renamed.jobs(formerlyNamed: old.job).compactMap(jobs.slot(of:))
          .last
      {
        request.job = jobs[job: slot].name
      }
      request.children = followingRenames(old.children)
      return request
    }
  }

  private func flowJobs(running name: String) -> [Int32] {
    jobs.order.filter {
      jobs[job: $0].isEditable
        && jobs[version: jobs[job: $0].current].definition.hasStep(running: name)
    }
  }

  private func obstacle(toRenaming slot: Int32, to new: String) -> (RenameObstacle, String)? {
    let (job, old) = (jobs[job: slot], jobs[job: slot].name)
    if job.isDeclared(by: job.module) { return (.manifest, moduleName(of: slot)) }
    if isWatched(job: slot) { return (.watched, "") }
    if let binding = binding(separating: target(ofJob: old), from: new) {
      return (.binding, binding)
    }
    for module in modules.modules {
      if module.definitions.contains(where: { $0.hasStep(running: old) }) {
        return (.manifest, module.name)
      }
      if module.listeners.contains(where: { $0.options.matcher?.separates(old, new) == true }) {
        return (.listener, module.name)
      }
    }
    for listener in listenersOfJobs where listener.options.matcher?.separates(old, new) == true {
      return (.listener, jobs.slot(of: listener.job).map { jobs[job: $0].name } ?? "")
    }
    for consumer in consumers.resources.all where consumer.definition.matcher.separates(old, new) {
      return (.consumer, consumer.name)
    }
    var after = self
    after.jobs.add(JobRename(id: RecordID(.max), version: 0, old: old, new: new), to: slot)
    let affected = flowJobs(running: old).filter {
      permitsStep(slot, of: $0) != after.permitsStep(slot, of: $0)
    }
    if let flow = (flowJobs(running: new) + affected).first { return (.step, jobs[job: flow].name) }
    let own = job.schedules.compactMap(schedules.index(of:))
    for freeze in freezes.all where freeze.end > time {
      let isSame = own.allSatisfy {
        covers(freeze, schedule: $0) == after.covers(freeze, schedule: $0)
      }
      if !isSame || covers(freeze, job: slot) != after.covers(freeze, job: slot) {
        return (.freeze, freeze.id.text)
      }
    }
    if let flow = liveFlow(using: old) ?? liveFlow(using: new) { return (.liveFlow, flow) }
    // A pager knows its alerts by the job's name, and could not be told that they have ended.
    if let alerts = notificationState.incidents.sources[job.id],
      !alerts.incidents.isEmpty || alerts.deliveries.contains(where: { $0.phase != .closed })
    {
      return (.alert, "")
    }
    if holds.contains(where: { $0.job == old }) { return (.hold, "") }
    return operations.running.first { id in
      [old, new].contains { Glob.matches("*\($0)*", operations[id]?.spec.filter ?? "") }
    }.map { (.operation, $0.text) }
  }

  /// Returns a binding that gives its principal a right under only one of the names.
  private func binding(separating job: AccessTarget, from new: String) -> String? {
    access.bindings.first { binding in
      let grant = binding.grant
      // The patterns of these roles match the names of handlers and events.
      guard !grant.names.isEmpty, grant.role != .worker, grant.role != .publisher else {
        return false
      }
      let peers = access.bindings(of: binding.principal).map(\.grant).filter {
        $0.role.covers(grant.role) && ($0.role != .syncer || $0.owner == grant.owner)
      }
      // An empty queue stands for all queues.
      return (grant.queues.isEmpty ? [""] : grant.queues).contains { queue in
        let targets = [job.name, new].map {
          AccessTarget(module: job.module, queue: queue, name: $0)
        }
        return targets.contains(where: grant.covers)
          && !targets.allSatisfy { target in peers.contains { $0.covers(target) } }
      }
    }?.grant.binding
  }

  /// Returns the job or the id of an unfinished flow that finds one of its parts by this name.
  private func liveFlow(using name: String) -> String? {
    func uses(_ members: [FlowMember]) -> Bool {
      members.contains { $0.job == name || uses($0.inner) }
    }
    let user = jobs.order.first { slot in
      jobs[job: slot].versions.contains {
        jobs[version: $0].live > 0 && jobs[version: $0].definition.hasStep(running: name)
      }
    }
    let own = jobs.slot(named: name).map { jobs[job: $0].id } ?? RecordID.none
    let run = flows.all.filter { id, flow in
      job(ofLive: id) == own || uses(flow.members) || uses(flow.source.options.plan)
    }.keys.min()
    let batch = batches.first { $0.command.flowOptions.contains { uses($0.plan) } }
    return user.map { jobs[job: $0].name } ?? (run ?? batch?.first)?.text
  }
}

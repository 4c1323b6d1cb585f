import Definitions
import Messages
package import StateMachine
import Units

/// Says where a search looks: the live executions that could not be ruled out in memory, and the
/// indexes in which to find the ended executions.
package struct SearchPlan: Sendable {
  /// A set of key ranges that together list every matching ended execution from the id `since` on.
  struct Choice: Sendable {
    var indexes: [SearchSource.Index]
    var since = RecordID.none
    /// The estimated number of entries in these ranges.
    var size: UInt64
    /// Whether the choice relies on job names, which deleted jobs may also have had.
    var isByName = false
  }

  var filter: ExecutionFilter
  let ids: Range<UInt64>
  let isDescending: Bool
  let time: Instant
  var rewinds = Rewinds()
  package var live: [Candidate] = []
  var isLiveComplete = true
  /// The usable indexes, smallest first. Empty if no ended execution can match.
  var choices: [Choice] = []
  /// The job names of which the filter requires one, each with the id of the job that currently has
  /// the name.
  var names: [(name: String, job: RecordID?)] = []
  /// The id at which indexing took effect.
  var indexedSince = RecordID.none

  /// Reads the records that the choice of indexes depends on, and then runs the search.
  package func begin(_ goal: ExecutionSearch.Goal) -> QueryStep {
    guard !choices.isEmpty, let created = filter.created else { return search(in: 0..<0, goal) }
    let end =
      created.upperBound == .distantFuture ? .distantFuture : created.upperBound + .microseconds(1)
    let seeks = [TimeSeek(created.lowerBound, among: ids), TimeSeek(end, among: ids)]
    guard !names.isEmpty else { return seek(seeks, goal) }
    return .read(
      names.map { .get(ExecutionIndex.key(removedJob: $0.name)) },
      QueryRun { found in
        var plan = self
        // The job of a one-off command leaves no record, because there would be one for every command.
        plan.noteRemovedJobs(zip(names, found).map { !$1.isEmpty || OneOffJob.isName($0.name) })
        return plan.seek(seeks, goal)
      })
  }

  /// Limits the ids for which an index by job can be trusted. An execution that is older than a job
  /// may have the job's name, but belong to a deleted job.
  private mutating func noteRemovedJobs(_ isRemoved: [Bool]) {
    let since = zip(names, isRemoved).map { name, isRemoved in
      let first = name.job ?? RecordID(.max)
      return isRemoved ? first : min(first, indexedSince)
    }.max()
    filter.onlyNamedJobsSince = since
    for index in choices.indices where choices[index].isByName {
      choices[index].since = since ?? .none
    }
  }

  private func seek(_ seeks: [TimeSeek], _ goal: ExecutionSearch.Goal) -> QueryStep {
    let reads = seeks.map(\.reads)
    if reads.allSatisfy(\.isEmpty) {
      return search(in: ids.clamped(to: seeks[0].id..<max(seeks[0].id, seeks[1].id)), goal)
    }
    return .read(
      reads.flatMap(\.self),
      QueryRun { found in
        var seeks = seeks
        seeks[0].add(found.prefix(reads[0].count), rewinds)
        seeks[1].add(found.dropFirst(reads[0].count), rewinds)
        return seek(seeks, goal)
      })
  }

  /// Starts the search. Each choice covers the ids that the smaller choices before it cannot cover.
  private func search(in ended: Range<UInt64>, _ goal: ExecutionSearch.Goal) -> QueryStep {
    var sources: [SearchSource] = []
    var left = ended
    for choice in choices {
      let own = left.clamped(to: choice.since.rawValue..<UInt64.max)
      if own.isEmpty { continue }
      sources += choice.indexes.map { SearchSource($0, ids: own) }
      left = left.lowerBound..<own.lowerBound
    }
    var search = ExecutionSearch(self, sources, goal)
    return search.advance()
  }
}

extension StateMachine {
  /// The maximum number of live executions that one search takes from memory.
  private static let maxLive = 4_096
  /// The estimated number of executions that share one value of an indexed label.
  private static let usualLabelSize: UInt64 = 2_000
  private static let usualHostSize: UInt64 = 5_000

  /// - Parameter maximum: the number of matches that the caller needs.
  package func plan(
    _ filter: ExecutionFilter, among ids: Range<UInt64>, isDescending: Bool, maximum: Int
  ) -> SearchPlan {
    // Exclude executions that are created while the search runs.
    var (ids, filter) = (
      ids.clamped(to: 0..<RecordID(index: index.next(), position: 0).rawValue), filter
    )
    // The runs of a backfill are newer than its operation, and belong to the job of its schedule.
    if let terms = filter.alternatives(.backfill).first, terms.count == 1,
      let backfill = RecordID(text: terms[0].text)
    {
      ids = ids.clamped(to: backfill.rawValue..<UInt64.max)
      let schedule = operations[backfill].flatMap { schedules.index(of: $0.spec.backfill.schedule) }
      filter.job = filter.job ?? schedule.map { schedules[$0].job }
    }
    var plan = SearchPlan(filter: filter, ids: ids, isDescending: isDescending, time: time)
    plan.rewinds = clock.rewinds
    plan.indexedSince = searchIndex.since
    guard let created = filter.created, !ids.isEmpty else { return plan }
    var live = LiveSearch(ids: ids, created: created, isDescending: isDescending)
    var choices = [SearchPlan.Choice(indexes: [.ended], size: .max)]
    chooseByJob(&plan, &live, &choices)
    plan.filter.findModules(in: jobs.directory)
    chooseByLabel(filter, &live, &choices)
    chooseByHost(filter, &choices)
    let queueNames =
      filter.queue.isEmpty ? filter.alternatives(.queue).first?.map(\.text) : [filter.queue]
    live.queues = queueNames?.compactMap { queues.slot(named: $0) }

    let ended = filter.states.filter(\.isTerminal)
    if filter.onlyDeadLetters {
      choices.append(SearchPlan.Choice(indexes: [.deadLetters], size: UInt64(deadLetters.count)))
    } else {
      live.states = filter.liveStates
    }
    if ended.count < ExecutionState.allCases.count(where: \.isTerminal) {
      // Few completed executions have failed parts, so those have an index of their own.
      let whole = ended.filter { $0 != .completed || !filter.requiresFailure }
      var indexes: [SearchSource.Index] = whole.map { .state($0) }
      if whole != ended { indexes.append(.label(ExecutionIndex.ignoredFailures)) }
      let size = whole.reduce(0) { $0 + counts.ended($1) }
      choices.append(SearchPlan.Choice(indexes: indexes, since: plan.indexedSince, size: size))
    }
    if !ended.isEmpty { plan.choices = choices.sorted { $0.size < $1.size } }
    addLive(live, to: &plan, maximum: maximum)
    return plan
  }

  private func chooseByJob(
    _ plan: inout SearchPlan, _ live: inout LiveSearch, _ choices: inout [SearchPlan.Choice]
  ) {
    func size(_ slots: [Int32]) -> UInt64 { slots.reduce(0) { $0 + jobs[job: $1].counts.created } }
    if let job = plan.filter.job {
      let slots = jobs.slot(of: job).map { [$0] } ?? []
      live.jobs = slots
      choices.append(SearchPlan.Choice(indexes: [.job(job)], size: size(slots)))
    } else if let terms = plan.filter.alternatives(.job).first {
      let names = Set(terms.map(\.text)).sorted()
      let visibility = plan.filter.visibility
      // Ignore jobs that the caller cannot see, so that the duration of a search does not reveal
      // them.
      let found = names.map { name in
        jobs.slot(nameOrID: name).flatMap { visibility.shows(job: jobs[job: $0].id) ? $0 : nil }
      }
      let slots = Set(found.compactMap(\.self)).sorted()
      if visibility.isLimited {
        // Such a caller cannot see the executions of deleted jobs either.
        plan.filter.onlyNamedJobsSince = RecordID.none
      } else {
        let mayNameDeletedID = zip(names, found).contains { $1 == nil && RecordID(text: $0) != nil }
        if mayNameDeletedID { return }
        plan.names = zip(names, found).map { ($0, $1.map { jobs[job: $0].id }) }
      }
      live.jobs = slots
      for slot in slots { plan.filter.jobNames[jobs[job: slot].id] = jobs[job: slot].name }
      choices.append(
        SearchPlan.Choice(
          indexes: slots.map { .job(jobs[job: $0].id) }, size: size(slots), isByName: true))
    } else {
      // A runner sees few executions, which a scan of all jobs would rarely reach.
      let names = plan.filter.alternatives(.module).first?.map(\.text) ?? [""]
      let isAnyModule = names.contains("")
      guard !isAnyModule || plan.filter.runner != nil else { return }
      let slots = jobs.order.filter {
        (isAnyModule || names.contains(jobs[version: jobs[job: $0].current].definition.module))
          && plan.filter.visibility.shows(job: jobs[job: $0].id)
      }
      // Do not merge more indexes than a filter could name explicitly.
      guard slots.count <= Filter.maxTerms else { return }
      live.jobs = slots
      choices.append(
        SearchPlan.Choice(indexes: slots.map { .job(jobs[job: $0].id) }, size: size(slots)))
    }
  }

  private func chooseByLabel(
    _ filter: ExecutionFilter, _ live: inout LiveSearch, _ choices: inout [SearchPlan.Choice]
  ) {
    for terms in filter.alternatives(.label) {
      let keys = terms.map { ExecutionIndex.hash(key: Bytes($0.labelKey.utf8)[...]) }
      let since = keys.compactMap { searchIndex.labelKeys[$0] }
      guard since.count == keys.count, let since = since.max() else { continue }
      let hashes = zip(terms, keys).map {
        ExecutionIndex.hash(value: Bytes($0.text.utf8)[...], ofKey: $1)
      }
      (live.labels, live.labelsSince) = (hashes, since)
      choices.append(
        SearchPlan.Choice(
          indexes: Set(hashes).sorted().map { .label($0) }, since: since,
          size: StateMachine.usualLabelSize))
      return
    }
  }

  private func chooseByHost(_ filter: ExecutionFilter, _ choices: inout [SearchPlan.Choice]) {
    guard let since = searchIndex.labelKeys[ExecutionIndex.hostKey],
      let terms = filter.alternatives(.host).first(where: { $0.allSatisfy { !$0.text.isEmpty } })
    else { return }
    let hashes = Set(terms.map { ExecutionIndex.hash(host: $0.text) }).sorted()
    var indexes: [SearchSource.Index] = hashes.map { .label($0) }
    // A requeue also selects failed fleet runs, which are not indexed by host.
    if filter.onlyRequeueable, filter.states.contains(.failed) { indexes.append(.state(.failed)) }
    choices.append(SearchPlan.Choice(indexes: indexes, since: since, size: Self.usualHostSize))
  }

  /// Adds live candidates to the plan. Takes one more than `maximum`, or a whole batch if the rest
  /// of the filter may rule some of them out.
  private func addLive(_ search: LiveSearch, to plan: inout SearchPlan, maximum: Int) {
    guard search.states != 0 else { return }
    // Take fewer for an expensive filter, because the event loop may have to evaluate it for all of
    // them.
    let limit = StateMachine.maxLive * 4 / max(4, plan.filter.filter.weight)
    let found = search.run(
      executions, maximum: plan.filter.isDecidedInMemory ? min(maximum + 1, limit) : limit)
    plan.isLiveComplete = found.isComplete
    let (namesRunner, sparesBegunFlows) = (plan.filter.namesRunner, plan.filter.sparesBegunFlows)
    let cancelled = plan.filter.sparesStartedFlows ? plan.filter.liveStates : nil
    var (begun, busy) = ([RecordID: Bool](), [RecordID: Bool]())
    plan.live = found.slots.map { slot in
      var candidate = Candidate(
        executions[slot], job: jobs[job: executions[slot].job].id,
        queue: queues[executions[slot].queue].name, at: time)
      if namesRunner, let index = sessions.index(of: executions[slot].session) {
        candidate.set(
          Candidate.Runner(worker: sessions[index].name, host: hostLabel(of: slot)))
      }
      if sparesBegunFlows { candidate.isSpared = isSparedByPurge(slot, known: &begun) }
      if let cancelled {
        candidate.isSpared = isSparedByCancellation(slot, of: cancelled, &begun, &busy)
      }
      return candidate
    }
  }
}

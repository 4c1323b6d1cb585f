import Definitions
import DequeModule
import HeapModule
import Messages
public import Units

extension StateMachine {
  /// Matches a single round, for callers that do not keep a `FreeSessions` index between rounds.
  public func readyWork(for sessions: [FreeSession], limit: Int = 1_000) -> [GrantCommand.Pair] {
    var free = FreeSessions()
    for session in sessions { free[credits: session.session] = session.credits }
    return readyWork(for: &free, limit: limit)
  }

  /// Pairs executions that may start with sessions that may run them, for a `GrantCommand`.
  ///
  /// Executions are taken by priority, and then one from each job in turn, starting with the job
  /// whose last start is oldest. Within a job, they are ordered by fair share, original due time
  /// and id. `Admission` and the gates decide what may start. No other grant may be in flight
  /// during this call.
  ///
  /// - Parameter takesTurns: Whether to rotate through the sessions, continuing after the last
  ///   grants. Otherwise the oldest sessions come first.
  /// - Parameter now: The leader's time. No timer advances the state's time when a late run has
  ///   waited long enough.
  /// - Complexity: O(changed sessions + queues with ready work + the groups that serve them + kinds
  ///   that these groups may run + pairs), ignoring logarithmic factors. Work that no session may
  ///   run and jobs at their limit cost nothing. A kind with requirements also has to skip the busy
  ///   sessions that meet them.
  public func readyWork(
    for free: inout FreeSessions, limit: Int, takesTurns: Bool = false, now: Instant = .epoch
  ) -> [GrantCommand.Pair] {
    free.update(sessions, access, at: version)
    guard free.room > 0, Admission.waitReason(ofAllIn: self) == nil else { return [] }
    var demanding: [Int32] = []
    free.placements.validate(for: self)
    for kind in jobs.ready.demanding {
      // A fleet run has a kind for each host, and thousands of them may wait for their busy hosts.
      let only = free.placements.onlySession(for: kind, serial: jobs.ready[kind: kind].serial)
      if let only, free.members[only].room <= 0 { continue }
      let queue = jobs.ready[kind: kind].name.queue
      let reason = Admission.waitReason(
        ofQueue: queue, in: queues, ignoresWindows: jobs.ready[kind: kind].name.ignoresWindows)
      guard reason == nil, !queues[queue].isGated,
        free.placements.prepare(kind, in: self)
      else { continue }
      demanding.append(kind)
    }
    guard !jobs.ready.queues.isEmpty || !demanding.isEmpty else { return [] }
    var dispatch = Dispatch(
      limit: min(limit, free.room), takesTurns: takesTurns, at: max(now, time))
    swap(&dispatch.free, &free)
    dispatch.run(self, demanding: demanding)
    swap(&dispatch.free, &free)
    return dispatch.pairs
  }
}

/// One round of matching.
private struct Dispatch {
  private(set) var pairs: [GrantCommand.Pair] = []
  private let limit: Int
  private let takesTurns: Bool
  var free = FreeSessions()
  /// The groups that serve a queue with ready work, and a map from a group's index in `free` to its
  /// index in this array.
  private var sessionGroups: [SessionGroup] = []
  private var sessionGroupIndexes: [Int: Int] = [:]
  /// The number of executions in `pairs`, by the session's index.
  private var plannedBySession: [Int: Int] = [:]
  /// The number of executions in `pairs`, by the slot of the job or queue.
  private var plannedByJob: [Int32: Int] = [:]
  private var plannedByQueue: [Int32: Int] = [:]
  /// The indexes of the sessions that get a suspect in `pairs`.
  private var plannedSuspects: Set<Int> = []
  private var matches: [Match] = []
  private var gates = GatePlan()
  private var order: StartOrder

  /// Iterates over a group's free sessions in round-robin order, and does not look at a session
  /// before its turn.
  private struct SessionGroup {
    let profile: FreeSessions.Profile
    private let sessions: Deque<RecordID>
    /// The positions in `sessions` that have not been visited. They wrap around at the end.
    private var unvisited: Range<Int>
    /// The indexes of the visited sessions that may still have free capacity.
    private var visited: Deque<Int> = []

    init(_ group: FreeSessions.Group, takesTurns: Bool) {
      (profile, sessions) = (group.profile, group.free)
      let start = takesTurns ? group.free.lowerBound { $0 <= group.lastGrant.session } : 0
      unvisited = start..<start + sessions.count
    }

    mutating func next(among members: [FreeSessions.Member], _ planned: [Int: Int]) -> Int? {
      while let index = nextUnvisited(among: members) ?? visited.popFirst() {
        guard members[index].room > planned[index, default: 0] else { continue }
        visited.append(index)
        return index
      }
      return nil
    }

    private mutating func nextUnvisited(among members: [FreeSessions.Member]) -> Int? {
      guard let position = unvisited.popFirst() else { return nil }
      let id = sessions[position % sessions.count]
      return members.lowerBound { $0.id < id }
    }
  }

  /// A kind of work, and the groups of sessions that may run it.
  private struct Match {
    var kind: Int32
    /// Indexes into `Dispatch.sessionGroups`.
    var sessionGroups: [Int]
    /// Whether the kind has requirements or holds suspects. If so, its sessions come from the
    /// placement cache instead of the groups.
    var isDemanding = false
    /// The index in `sessionGroups` of the next group to use.
    var position = 0
    /// The index of the kind's next sort key.
    var nextKey = 0
  }

  /// The next group of ready executions of a match.
  private struct Candidate: Comparable {
    var sortKey: ReadyIndex.SortKey
    var match: Int
    /// The position in the group where the search continues.
    var offset = 0

    static func < (left: Candidate, right: Candidate) -> Bool { left.sortKey < right.sortKey }
    static func == (left: Candidate, right: Candidate) -> Bool { left.sortKey == right.sortKey }
  }

  private enum Outcome {
    case started
    /// No more executions of this group may start.
    case groupIsDone
    /// No session has capacity for this kind of work, or its queue is at its limit.
    case matchIsDone
  }

  init(limit: Int, takesTurns: Bool, at now: Instant) {
    order = StartOrder(at: now)
    self.limit = limit
    self.takesTurns = takesTurns
  }

  mutating func run(_ machine: StateMachine, demanding: [Int32]) {
    findMatches(machine)
    if machine.jobs.ready.hasFunctions { removeSessionsWithoutRuntime(machine) }
    if machine.hasTeams || sessionGroups.contains(where: { $0.profile.rights != nil }) {
      removeForbiddenMatches(machine)
    }
    for kind in demanding {
      matches.append(Match(kind: kind, sessionGroups: [], isDemanding: true))
    }
    for priority in UInt8(1)...9 where !matches.isEmpty {
      var round = firstRound(machine, priority)
      while !round.isEmpty {
        if isDone { return }
        var next: [Candidate] = []
        for var candidate in round where !isDone {
          if start(machine, &candidate, priority) == .started { next.append(candidate) }
        }
        round = next
      }
      if isDone { return }
    }
  }

  private var isDone: Bool { pairs.count >= limit }

  // MARK: Matching kinds with sessions

  private mutating func findMatches(_ machine: StateMachine) {
    let ready = machine.jobs.ready
    for queue in ready.queues
    where Admission.waitReason(ofQueue: queue, in: machine.queues) == nil
      && !machine.queues[queue].isGated
    {
      let serving = sessionGroups(serving: machine.queues[queue].name)
      let selective = serving.filter { !sessionGroups[$0].profile.handlers.isEmpty }
      let others =
        selective.isEmpty ? serving : serving.filter { sessionGroups[$0].profile.handlers.isEmpty }
      var chosen: [Int32: [Int]] = [:]
      for sessionGroup in selective {
        for kind in kinds(for: sessionGroups[sessionGroup].profile.handlers, in: queue, ready) {
          chosen[kind, default: []].append(sessionGroup)
        }
      }
      if others.isEmpty {
        for (kind, sessionGroups) in chosen {
          matches.append(Match(kind: kind, sessionGroups: sessionGroups))
        }
      } else {
        for kind in ready.kinds(in: queue) {
          let more = chosen.isEmpty ? nil : chosen[kind]
          matches.append(Match(kind: kind, sessionGroups: more.map { others + $0 } ?? others))
        }
      }
    }
  }

  /// Returns indexes into `sessionGroups`, in the order in which the groups get work.
  private mutating func sessionGroups(serving queue: String) -> [Int] {
    let (groups, takesTurns) = (free.groups, takesTurns)
    func rank(_ group: Int) -> (UInt64, RecordID) {
      (takesTurns ? groups[group].lastGrant.number : 0, groups[group].free[0])
    }
    return free.groups(serving: queue).sorted { rank($0) < rank($1) }.map { group in
      if let known = sessionGroupIndexes[group] { return known }
      sessionGroupIndexes[group] = sessionGroups.count
      sessionGroups.append(SessionGroup(groups[group], takesTurns: takesTurns))
      return sessionGroups.count - 1
    }
  }

  private mutating func removeSessionsWithoutRuntime(_ machine: StateMachine) {
    let groups = sessionGroups
    for index in matches.indices
    where machine.jobs.ready[kind: matches[index].kind].name.runtime != nil {
      let kind = machine.jobs.ready[kind: matches[index].kind].name
      matches[index].sessionGroups.removeAll {
        !SessionState.calls(
          groups[$0].profile.runtimes, groups[$0].profile.handlers, kind.runtime,
          module: kind.module,
          handler: kind.handler)
      }
    }
    matches.removeAll { $0.sessionGroups.isEmpty }
  }

  private mutating func removeForbiddenMatches(_ machine: StateMachine) {
    let (rights, owners) = (
      sessionGroups.map(\.profile.rights), sessionGroups.map(\.profile.owners)
    )
    let handlers = sessionGroups.map(\.profile.handlers)
    for index in matches.indices {
      let kind = machine.jobs.ready[kind: matches[index].kind].name
      let queue = machine.queues[kind.queue].name
      matches[index].sessionGroups.removeAll {
        rights[$0]?.serves(queue: queue, module: kind.module, handler: kind.handler) == false
          || machine.hasTeams
            && !(machine.permits(host: owners[$0], worker: rights[$0], in: kind.module)
              && machine.mayHaveHandlers(handlers[$0], of: kind.module))
      }
    }
    matches.removeAll { $0.sessionGroups.isEmpty }
  }

  /// Returns the kinds that `SessionState.runs` accepts for these handler names, without searching
  /// all kinds.
  private func kinds(
    for handlers: [String], in queue: Int32, _ ready: ReadyIndex
  ) -> Set<Int32> {
    var found: Set<Int32> = []
    func insertKinds(module: String, handler: String) {
      var name = ReadyIndex.KindName(queue: queue, module: module, handler: handler)
      if let kind = ready.kind(named: name) { found.insert(kind) }
      guard ready.hasFunctions else { return }
      name.runtime =
        (HandlerFunction(named: handler) ?? HandlerFunction(defaultOf: handler))?.runtime
      if name.runtime != nil, let kind = ready.kind(named: name) { found.insert(kind) }
    }
    for named in handlers {
      if named == "*" || named.hasSuffix("/*") {
        let module = named == "*" ? nil : String(named.dropLast(2))
        for kind in ready.kinds(in: queue) {
          let its = ready[kind: kind].name.module
          if module.map({ $0 == its }) ?? true, !its.isEmpty { found.insert(kind) }
        }
        continue
      }
      insertKinds(module: "", handler: named)
      // Module names contain no slash, so the first slash ends the module name.
      guard let slash = named.firstIndex(of: "/"), slash > named.startIndex else { continue }
      insertKinds(
        module: String(named[..<slash]), handler: String(named[named.index(after: slash)...]))
    }
    return found
  }

  // MARK: Rounds

  /// Starts one execution of each group, and returns the groups that may have more.
  private mutating func firstRound(
    _ machine: StateMachine, _ priority: UInt8
  ) -> [Candidate] {
    let level = Int(priority) - 1
    func next(_ match: Int) -> Candidate? {
      let sortKeys = machine.jobs.ready[kind: matches[match].kind].sortKeys[level]
      let index = matches[match].nextKey
      return index < sortKeys.count ? Candidate(sortKey: sortKeys[index], match: match) : nil
    }
    for match in matches.indices { matches[match].nextKey = 0 }
    var heap = Heap(matches.indices.compactMap(next))
    var more: [Candidate] = []
    while !isDone, var candidate = heap.popMin() {
      let outcome = start(machine, &candidate, priority)
      if outcome == .started { more.append(candidate) }
      guard outcome != .matchIsDone else { continue }
      matches[candidate.match].nextKey += 1
      if let next = next(candidate.match) { heap.insert(next) }
    }
    return more
  }

  /// Pairs the candidate's next execution with a session.
  private mutating func start(
    _ machine: StateMachine, _ candidate: inout Candidate, _ priority: UInt8
  ) -> Outcome {
    let group = candidate.sortKey.group
    let hasKeys = machine.jobs.ready[group: group].hasKeys
    func nextInLine() -> Int32? {
      machine.jobs.ready[group: group].items.next(
        priority: priority, &candidate.offset, isReady: { machine.executions.isReady($0) })?.slot
    }
    guard var slot = hasKeys ? gates.next(in: group, priority: priority, machine) : nextInLine()
    else { return .groupIsDone }
    let job = machine.executions[slot].job
    let queue = machine.executions[slot].queue
    let ofJob = Admission.waitReason(
      ofJob: job, in: machine.jobs, planned: plannedByJob[job] ?? 0)
    guard ofJob == nil else { return .groupIsDone }
    // Kinds that a window holds back have no match.
    let ofQueue = Admission.waitReason(
      ofQueue: queue, in: machine.queues, planned: plannedByQueue[queue] ?? 0, ignoresWindows: true)
    guard ofQueue == nil, let index = nextSession(for: candidate.match, machine) else {
      return .matchIsDone
    }
    while machine.executions[slot].schedule != .none, waitsForEarlierRun(slot, machine) {
      guard !hasKeys, let next = nextInLine() else { return .groupIsDone }
      slot = next
    }
    if machine.hasGates(slot), !gates.pass(slot, machine) { return .groupIsDone }
    plannedBySession[index, default: 0] += 1
    if machine.executions[slot].isSuspect { plannedSuspects.insert(index) }
    plannedByJob[job, default: 0] += 1
    plannedByQueue[queue, default: 0] += 1
    pairs.append(
      GrantCommand.Pair(execution: machine.executions[slot].id, session: machine.sessions[index].id)
    )
    return .started
  }

  private mutating func waitsForEarlierRun(_ slot: Int32, _ machine: StateMachine) -> Bool {
    let (id, now) = (machine.executions[slot].id, order.now)
    if let known = free.orderWaits.removeValue(forKey: id), known.until > now,
      machine.holder(of: known.predecessor) != nil,
      StartOrder.key(of: machine.executions[slot].job, in: machine) != nil
    {
      free.orderWaits[id] = known
      return true
    }
    guard let wait = order.wait(of: slot, in: machine), wait.until > now else { return false }
    // The entries of cancelled runs are never looked up again.
    if free.orderWaits.count >= 100_000 { free.orderWaits = [:] }
    if machine.holder(of: wait.predecessor) != nil { free.orderWaits[id] = wait }
    return true
  }

  /// Returns the index of the next session with free capacity, in round-robin order.
  private mutating func nextSession(for match: Int, _ machine: StateMachine) -> Int? {
    if matches[match].isDemanding {
      let kind = matches[match].kind
      let (members, groups, planned) = (free.members, free.groups, plannedBySession)
      let (isSuspect, taken) = (machine.jobs.ready[kind: kind].name.isSuspect, plannedSuspects)
      let dedicated = Admission.dedicatedModules(
        for: machine.jobs.ready[kind: kind].name, in: machine)
      return free.placements.next(for: kind) { index in
        let member = members[index]
        guard member.room > 0, member.room > planned[index, default: 0], let group = member.group
        else { return false }
        if isSuspect, taken.contains(index) || machine.sessions.suspects.hasSuspect(on: member.id) {
          return false
        }
        guard let rights = groups[group].profile.rights else { return dedicated == nil }
        if let dedicated, !rights.servesOnly(dedicated) { return false }
        let name = machine.jobs.ready[kind: kind].name
        return rights.serves(
          queue: machine.queues[name.queue].name, module: name.module, handler: name.handler)
      }
    }
    while !matches[match].sessionGroups.isEmpty {
      if matches[match].position >= matches[match].sessionGroups.count {
        matches[match].position = 0
      }
      let sessionGroup = matches[match].sessionGroups[matches[match].position]
      if let index = sessionGroups[sessionGroup].next(among: free.members, plannedBySession) {
        matches[match].position += 1
        return index
      }
      matches[match].sessionGroups.remove(at: matches[match].position)
    }
    return nil
  }
}

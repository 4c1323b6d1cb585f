import DequeModule
import HeapModule
import Messages
public import Units

/// A session and the number of further leases that its worker requested.
public struct FreeSession: Hashable, Sendable {
  public var session: RecordID
  public var credits: Int

  public init(session: RecordID, credits: Int) {
    self.session = session
    self.credits = credits
  }
}

extension StateMachine {
  /// For a single round, which has no use for a cache.
  public func readyWork(for sessions: [FreeSession], limit: Int = 1_000) -> [GrantCommand.Pair] {
    var cache = PlacementCache()
    return readyWork(for: sessions, limit: limit, cache: &cache)
  }

  /// Pairs of executions that may start and sessions that may run them, for a `GrantCommand`.
  ///
  /// The order is: priority; then one execution of each job in turn, starting with the job whose
  /// last start is oldest; within a job fair shares, the first due time, the id. `Admission` and
  /// gates say what may start. No other grant may be in flight at this call.
  ///
  /// - Complexity: O(sessions + queues with ready work + kinds that the sessions may run + pairs),
  ///   without logarithms. Work that no session may run and jobs at their limit cost nothing, but for
  ///   one look into the cache for each kind with requirements.
  public func readyWork(
    for sessions: [FreeSession], limit: Int, cache: inout PlacementCache
  ) -> [GrantCommand.Pair] {
    guard Admission.waitReason(ofAllIn: self) == nil, !sessions.isEmpty else { return [] }
    let demanding = jobs.ready.demanding.filter {
      Admission.waitReason(ofQueue: jobs.ready[kind: $0].name.queue, in: queues) == nil
        && !queues[jobs.ready[kind: $0].name.queue].isGated
        && cache.prepare($0, in: self)
    }
    guard !jobs.ready.queues.isEmpty || !demanding.isEmpty else { return [] }
    var dispatch = Dispatch(self, sessions, limit: limit)
    guard dispatch.credits > 0 else { return [] }
    swap(&dispatch.cache, &cache)
    dispatch.run(self, demanding: demanding)
    swap(&dispatch.cache, &cache)
    return dispatch.pairs
  }
}

/// One round of matching.
private struct Dispatch {
  private(set) var pairs: [GrantCommand.Pair] = []
  private(set) var credits = 0
  private let limit: Int
  var cache = PlacementCache()
  /// By the session's place.
  private var free: [Free]
  private var sessionGroups: [SessionGroup] = []
  /// How many executions are in `pairs`, by slot.
  private var plannedByJob: [Int32: Int] = [:]
  private var plannedByQueue: [Int32: Int] = [:]
  private var matches: [Match] = []
  private var gates = GatePlan()

  /// Sessions with free capacity that run the same queues and handlers.
  private struct SessionGroup {
    var queues: [String]
    var handlers: [String]
    var runtimes: [String]
    /// Nil if they may serve everything.
    var rights: AccessRights?
    var places: [Int] = []
    /// The index of the next session.
    var position = 0

    mutating func next(among free: [Free]) -> Int? {
      while !places.isEmpty {
        if position >= places.count { position = 0 }
        guard free[places[position]].credits > 0 else {
          places.remove(at: position)
          continue
        }
        position += 1
        return places[position - 1]
      }
      return nil
    }
  }

  private struct Free {
    var credits = 0
    var sessionGroup = 0
  }

  /// A kind of work, and the groups of sessions that may run it.
  private struct Match {
    var kind: Int32
    /// Indices in `sessionGroups`.
    var sessionGroups: [Int]
    /// Whether the kind has requirements. Its sessions are in the cache then, and not in groups.
    var isDemanding = false
    /// The index in `sessionGroups` of the next one to use.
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
    /// Nothing more of the group may start.
    case groupIsDone
    /// No session has capacity for its kind, or its queue is full.
    case matchIsDone
  }

  init(_ machine: StateMachine, _ sessions: [FreeSession], limit: Int) {
    self.limit = limit
    free = Array(repeating: Free(), count: machine.sessions.sessions.count)
    for session in sessions {
      guard let place = machine.sessions.place(of: session.session) else { continue }
      let room = min(session.credits, machine.sessions[place].room)
      guard room > 0 else { continue }
      let state = machine.sessions[place]
      var rights = machine.access.isOn ? machine.access.rights(of: state.principal) : nil
      if rights?.hasEverywhere(.worker) == true { rights = nil }
      var sessionGroup = sessionGroups.count
      if let known = sessionGroups.firstIndex(where: {
        $0.queues == state.queues && $0.handlers == state.handlers && $0.runtimes == state.runtimes
          && $0.rights == rights
      }) {
        sessionGroup = known
      } else {
        sessionGroups.append(
          SessionGroup(
            queues: state.queues, handlers: state.handlers, runtimes: state.runtimes, rights: rights
          ))
      }
      sessionGroups[sessionGroup].places.append(place)
      free[place] = Free(credits: room, sessionGroup: sessionGroup)
      credits += room
    }
  }

  mutating func run(_ machine: StateMachine, demanding: [Int32]) {
    findMatches(machine)
    if machine.jobs.ready.hasFunctions { removeSessionsWithoutRuntime(machine) }
    if sessionGroups.contains(where: { $0.rights != nil }) { removeForbiddenMatches(machine) }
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

  private var isDone: Bool { credits == 0 || pairs.count >= limit }

  // MARK: Matching kinds with sessions

  private mutating func findMatches(_ machine: StateMachine) {
    let ready = machine.jobs.ready
    for queue in ready.queues
    where Admission.waitReason(ofQueue: queue, in: machine.queues) == nil
      && !machine.queues[queue].isGated
    {
      let name = machine.queues[queue].name
      let serving = sessionGroups.indices.filter {
        (sessionGroups[$0].queues.isEmpty || sessionGroups[$0].queues.contains(name))
          && sessionGroups[$0].rights.map { $0.grant(serving: name) != nil } ?? true
      }
      let selective = serving.filter { !sessionGroups[$0].handlers.isEmpty }
      let others =
        selective.isEmpty ? serving : serving.filter { sessionGroups[$0].handlers.isEmpty }
      var chosen: [Int32: [Int]] = [:]
      for sessionGroup in selective {
        for kind in kinds(for: sessionGroups[sessionGroup].handlers, in: queue, ready) {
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

  private mutating func removeSessionsWithoutRuntime(_ machine: StateMachine) {
    let groups = sessionGroups
    for index in matches.indices
    where machine.jobs.ready[kind: matches[index].kind].name.runtime != nil {
      let kind = machine.jobs.ready[kind: matches[index].kind].name
      matches[index].sessionGroups.removeAll {
        !SessionState.calls(
          groups[$0].runtimes, groups[$0].handlers, kind.runtime, module: kind.module,
          handler: kind.handler)
      }
    }
    matches.removeAll { $0.sessionGroups.isEmpty }
  }

  private mutating func removeForbiddenMatches(_ machine: StateMachine) {
    let rights = sessionGroups.map(\.rights)
    for place in matches.indices {
      let kind = machine.jobs.ready[kind: matches[place].kind].name
      let queue = machine.queues[kind.queue].name
      matches[place].sessionGroups.removeAll {
        rights[$0]?.serves(queue: queue, module: kind.module, handler: kind.handler) == false
      }
    }
    matches.removeAll { $0.sessionGroups.isEmpty }
  }

  /// The kinds that `SessionState.runs` accepts for these handler names, found without a search
  /// through all kinds.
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
      // Module names have no slash.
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
      let place = matches[match].nextKey
      return place < sortKeys.count ? Candidate(sortKey: sortKeys[place], match: match) : nil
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
    let next =
      machine.jobs.ready[group: group].hasKeys
      ? gates.next(in: group, priority: priority, machine)
      : machine.jobs.ready[group: group].items.next(
        priority: priority, &candidate.offset, isReady: { machine.executions.isReady($0) })?.slot
    guard let slot = next else { return .groupIsDone }
    let job = machine.executions[slot].job
    let queue = machine.executions[slot].queue
    let ofJob = Admission.waitReason(
      ofJob: job, in: machine.jobs, planned: plannedByJob[job] ?? 0)
    guard ofJob == nil else { return .groupIsDone }
    let ofQueue = Admission.waitReason(
      ofQueue: queue, in: machine.queues, planned: plannedByQueue[queue] ?? 0)
    guard ofQueue == nil, let place = place(for: candidate.match, machine) else {
      return .matchIsDone
    }
    if machine.hasGates(slot), !gates.pass(slot, machine) { return .groupIsDone }
    free[place].credits -= 1
    plannedByJob[job, default: 0] += 1
    plannedByQueue[queue, default: 0] += 1
    credits -= 1
    pairs.append(
      GrantCommand.Pair(execution: machine.executions[slot].id, session: machine.sessions[place].id)
    )
    return .started
  }

  /// The place of the next session with capacity, in turn.
  private mutating func place(for match: Int, _ machine: StateMachine) -> Int? {
    if matches[match].isDemanding {
      let kind = matches[match].kind
      return cache.next(for: kind) { [free, sessionGroups] place in
        guard free[place].credits > 0 else { return false }
        guard let rights = sessionGroups[free[place].sessionGroup].rights else { return true }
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
      if let place = sessionGroups[sessionGroup].next(among: free) {
        matches[match].position += 1
        return place
      }
      matches[match].sessionGroups.remove(at: matches[match].position)
    }
    return nil
  }
}

import DequeModule
import Queries
import Raft
import StateMachine
import Units

/// Carries out the effects of the Raft core.
extension Replica {
  mutating func run(_ effect: Effect) {
    switch effect {
    case .send(let message): send(message)
    case .persist(let list): persist(list)
    case .commit(let position): committed = position
    case .alarm(let time): alarms.raft = time
    case .accepted(let id, let position): accepted(id, position)
    case .rejected(let id, let why): rejected(id, why)
    case .readReady(let id, let index): readReady(id, index)
    case .readFailed(let id): readFailed(id)
    case .becameLeader(let term, let noop): becameLeader(term, noop: noop)
    case .becameFollower(let term, let leader): becameFollower(term, leader)
    case .configurationChanged(let placed):
      effects.append(.members(placed, machine.allMembers))
    case .lostEntries(let peer, let acknowledged, let has):
      effects.append(.lostEntries(peer, acknowledged: acknowledged, has: has))
    case .sendSnapshot(let peer, let minimum): snapshots.request(for: peer, minimum: minimum)
    case .installSnapshot(let meta, let keepsLog): install(meta, keepsLog: keepsLog)
    }
  }

  /// Handles a peer's message; a malformed one is dropped.
  mutating func receive(_ message: Message, _ payloads: [Bytes]) {
    if isLeader { leadership.recordMessage(from: message.from, at: now) }
    switch message.body {
    case .heartbeatResponse(let response):
      if message.term == raft.term, isLeader {
        for delayed in log.delayed { raft.appendIsLate(to: delayed.peer, now: now) }
        leadership.recordDiskLevel(response.disk, of: message.from)
        leadership.recordAnswer(from: message.from, sentAt: response.sentAt)
        leadership.progress.followers[message.from, default: .init()].record(response)
        sendState(to: message.from, ifStalled: response)
      }
      if response.clock != .epoch, message.term == raft.term {
        leadership.clock.record(response, of: message.from, now: now)
      }
    case .heartbeat(let heartbeat) where message.term >= raft.term:
      progress.cutOffIn = heartbeat.isCutOff ? message.term : nil
      progress.leaderCommit = heartbeat.commit
    case .appendRequest(let request):
      guard request.entries.count == payloads.count,
        zip(request.entries, payloads).allSatisfy({ Int($0.size) == $1.count })
      else { return }
      guard hasRoom(for: payloads) else { return }
      log.incoming = payloads
      log.incomingFirst = request.previous.index.next()
    default: break
    }
    raftStep(.message(message))
    if !log.incoming.isEmpty { log.incoming = [] }
  }

  private mutating func persist(_ list: Persist) {
    if let first = list.truncateFrom { log.window.truncate(from: first) }
    guard !list.entries.isEmpty else { return effects.append(.persist(list, payloads: [])) }
    var payloads: [Bytes] = []
    payloads.reserveCapacity(list.entries.count)
    var configurations = list.configurations[...]
    for entry in list.entries {
      let payload: Bytes
      switch entry.kind {
      case .noop: payload = []
      case .configuration: payload = configurations.popFirst()?.configuration.encoded() ?? []
      case .command:
        if let offered = log.offered, offered.index == entry.index {
          payload = offered.payload
        } else {
          let offset = entry.index.distance(from: log.incomingFirst)
          precondition(
            log.incoming.indices.contains(offset),
            "entry \(entry.index) arrived without its payload")
          payload = log.incoming[offset]
        }
      }
      payloads.append(payload)
      log.window.append(payload, at: entry.index)
    }
    effects.append(.persist(list, payloads: payloads))
  }

  // MARK: Sending

  private mutating func send(_ message: Message) {
    switch message.body {
    case .heartbeatResponse(var response):
      (response.clock, response.systemClock) = (clock, systemClock)
      response.disk = space.level
      response.health = progress.health
      if isStalled, !snapshots.isInstalling { response.stalledAt = machine.index }
      var message = message
      message.body = .heartbeatResponse(response)
      effects.append(.send(message, payloads: []))
    case .heartbeat(var heartbeat) where !leadership.progress.cutOff.isEmpty:
      heartbeat.isCutOff = leadership.progress.cutOff.contains(message.to)
      var message = message
      message.body = .heartbeat(heartbeat)
      effects.append(.send(message, payloads: []))
    case .appendRequest(let request) where !request.entries.isEmpty:
      let isBehind = log.delayed.contains { $0.peer == message.to }
      if !isBehind, let payloads = gather(request, from: []) {
        effects.append(.send(message, payloads: payloads))
      } else {
        delayAppend(message)
      }
    default: effects.append(.send(message, payloads: []))
    }
  }

  /// Returns the payloads of a request, starting with `known`, or nil if any of the others is not
  /// in memory.
  private func gather(_ request: AppendRequest, from known: [Bytes]) -> [Bytes]? {
    var payloads = known
    payloads.reserveCapacity(request.entries.count)
    for entry in request.entries.dropFirst(known.count) {
      guard let payload = payload(of: entry, in: request) else { return nil }
      payloads.append(payload)
    }
    return payloads
  }

  private func payload(of entry: EntryHeader, in request: AppendRequest) -> Bytes? {
    switch entry.kind {
    case .noop: return []
    case .configuration:
      return request.configurations.first { $0.index == entry.index }?.configuration.encoded()
    case .command:
      guard raft.term(at: entry.index) == entry.term else { return nil }
      return log.window.payload(at: entry.index)
    }
  }

  private mutating func delayAppend(_ message: Message) {
    if let index = log.delayed.firstIndex(where: { $0.peer == message.to }) {
      log.delayed[index].requests.append(message)
      return
    }
    log.delayed.append(LogPayloads.DelayedAppends(peer: message.to, requests: [message]))
    readForPeer(log.delayed.count - 1)
  }

  /// Reads the first missing payload and those after it.
  private mutating func readForPeer(_ index: Int) {
    guard let message = log.delayed[index].requests.first,
      case .appendRequest(let request) = message.body
    else { return }
    while log.delayed[index].payloads.count < request.entries.count,
      let payload = payload(
        of: request.entries[log.delayed[index].payloads.count], in: request)
    {
      log.delayed[index].payloads.append(payload)
    }
    let count = log.delayed[index].payloads.count
    guard count < request.entries.count, let last = request.entries.last else { return }
    let id = log.newRead(.peer(log.delayed[index].peer))
    effects.append(
      .readLog(
        id, from: request.entries[count].index, through: last.index, bytes: limits.logReadBytes))
  }

  mutating func logRead(_ id: LogReadID, _ entries: [LoggedEntry]?) {
    switch log.endRead(id) {
    case nil: return
    case .apply?:
      // The result is nil if a snapshot compacted the log in the meantime. Apply then requests what
      // it needs again.
      if let entries { log.replay.append(contentsOf: entries) }
    case .peer(let peer)?:
      guard let index = log.delayed.firstIndex(where: { $0.peer == peer }) else { return }
      guard let entries, addPayloads(of: entries, forPeer: index) else {
        log.delayed.remove(at: index)
        return raftStep(.peerUnreachable(peer))
      }
      sendDelayed(index)
    case .repair(let peer)?: effects.append(.sendEntries(entries ?? [], to: peer))
    }
  }

  /// Adds the payloads to the delayed request. Returns false if the log has no entries, or
  /// different ones than the request.
  private mutating func addPayloads(of entries: [LoggedEntry], forPeer index: Int) -> Bool {
    guard !entries.isEmpty, let message = log.delayed[index].requests.first,
      case .appendRequest(let request) = message.body
    else { return false }
    for entry in entries where log.delayed[index].payloads.count < request.entries.count {
      guard request.entries[log.delayed[index].payloads.count] == entry.header else { return false }
      log.delayed[index].payloads.append(entry.payload)
    }
    return true
  }

  private mutating func sendDelayed(_ index: Int) {
    while let message = log.delayed[index].requests.first,
      case .appendRequest(let request) = message.body
    {
      guard let payloads = gather(request, from: log.delayed[index].payloads) else {
        return readForPeer(index)
      }
      log.delayed[index].requests.removeFirst()
      log.delayed[index].payloads = []
      raft.appendIsLate(to: message.to, now: now)
      effects.append(.send(message, payloads: payloads))
    }
    log.delayed.remove(at: index)
  }

  mutating func logCompactionDone(upTo index: LogIndex) {
    store.isCompacting = false
    guard index <= raft.last.index else { return }
    raftStep(.logCompacted(upTo: index))
    // Compact what was flushed in the meantime. If nothing more is written, no later flush would
    // trigger that.
    compactLog()
  }
}

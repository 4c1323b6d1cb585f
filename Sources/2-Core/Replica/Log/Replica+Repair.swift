import Raft
import Units

/// Fetches the bodies of entries that this node's disk lost. It asks all members in turn, not only
/// the leader, because a body that matches the header's checksum is correct regardless of its
/// source.
struct Repair: Sendable {
  /// Maps the index of each damaged entry to the checksum in its header.
  var checksums: [LogIndex: UInt32]
  /// The number of requests so far, which selects the member to ask next.
  private var turn = 0
  /// The earliest time for the next request.
  private(set) var deadline = Monotonic.zero
  /// Whether repaired bodies are being written to disk.
  var isWriting = false

  init(checksums: [LogIndex: UInt32]) { self.checksums = checksums }

  mutating func next(of members: [NodeID], until deadline: Monotonic) -> NodeID? {
    self.deadline = deadline
    guard !members.isEmpty else { return nil }
    turn += 1
    return members[turn % members.count]
  }

  mutating func allowNextRequest(at now: Monotonic) { deadline = now }
}

extension Replica {
  /// The maximum number of entries in one request.
  package static let repairRequestLimit = 64

  mutating func requestRepairs() {
    guard let first = raft.firstDamaged, !repair.isWriting, now >= repair.deadline else { return }
    let others = raft.configuration.configuration.members.map(\.id).filter { $0 != identity.node }
    guard let peer = repair.next(of: others, until: now + limits.repairTimeout) else { return }
    var wanted: [LogPosition] = []
    for index in raft.damaged.prefix(Replica.repairRequestLimit) {
      guard let term = raft.term(at: index) else { continue }
      wanted.append(LogPosition(term: term, index: index))
    }
    precondition(!wanted.isEmpty, "the damaged entry \(first) is not in the log")
    effects.append(.requestEntries(wanted, of: peer))
  }

  var repairDeadline: Monotonic {
    raft.firstDamaged == nil || repair.isWriting ? .distantFuture : repair.deadline
  }

  /// Responds with the first run of consecutive entries that are durable and undamaged on this
  /// node.
  mutating func entriesWanted(_ positions: [LogPosition], by peer: NodeID) {
    guard raft.configuration.configuration.member(peer) != nil, !snapshots.isInstalling,
      !log.isReading(.repair(peer))
    else { return }
    let isHere = { [raft] (position: LogPosition) in
      raft.term(at: position.index) == position.term && position.index <= raft.durableIndex
        && !raft.damaged.contains(position.index)
    }
    guard let index = positions.prefix(Replica.repairRequestLimit).firstIndex(where: isHere) else {
      return effects.append(.sendEntries([], to: peer))
    }
    var last = positions[index]
    for position in positions[(index + 1)...] {
      guard position.index == last.index.next(), isHere(position) else { break }
      last = position
    }
    effects.append(
      .readLog(
        log.newRead(.repair(peer)), from: positions[index].index, through: last.index,
        bytes: limits.logReadBytes))
  }

  mutating func entriesFound(_ entries: [LoggedEntry], by peer: NodeID) {
    guard !repair.isWriting else { return }
    let damaged = raft.damaged
    var good: [LoggedEntry] = []
    for entry in entries.prefix(Replica.repairRequestLimit)
    where damaged.contains(entry.header.index)
      && raft.header(at: entry.header.index) == entry.header
      && CRC32C(entry.payload).value == repair.checksums[entry.header.index]
    {
      good.append(entry)
    }
    guard !good.isEmpty else { return repair.allowNextRequest(at: nextRound) }
    repair.isWriting = true
    effects.append(.repair(good))
  }

  /// The time at which the next member is asked after a response without usable bodies.
  private var nextRound: Monotonic { now + .milliseconds(20) }

  mutating func repaired(_ indexes: [LogIndex]) {
    repair.isWriting = false
    repair.allowNextRequest(at: now)
    for index in indexes { repair.checksums[index] = nil }
    raftStep(.repaired(indexes))
  }
}

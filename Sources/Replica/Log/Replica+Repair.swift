import Raft
import Units

/// Fetches bodies of entries that this node's disk lost. It asks one member after the other, not
/// only the leader: a body that matches the header's checksum is right wherever it comes from.
struct Repair: Sendable {
  /// The checksums of the bodies from their entries' headers, by index.
  var checksums: [LogIndex: UInt32]
  /// Counts the requests, which go to the other members in turn.
  private var turn = 0
  /// When the next member may get a request.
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
  /// The most entries that one request names.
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
    precondition(!wanted.isEmpty, "damage at \(first), which is not in the log")
    effects.append(.requestEntries(wanted, of: peer))
  }

  var repairDeadline: Monotonic {
    raft.firstDamaged == nil || repair.isWriting ? .distantFuture : repair.deadline
  }

  /// Answers with the first run of consecutive entries that this node has, durable and undamaged.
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

  /// After an answer without usable bodies, the next member is asked after this pause.
  private var nextRound: Monotonic { now + .milliseconds(20) }

  mutating func repaired(_ indexes: [LogIndex]) {
    repair.isWriting = false
    repair.allowNextRequest(at: now)
    for index in indexes { repair.checksums[index] = nil }
    raftStep(.repaired(indexes))
  }
}

import Raft
import Units

/// Runs the Raft cores of a cluster in one thread, without payloads, network or disks. A message
/// arrives in the turn after it was sent, and everything written in a turn is durable at its end.
struct CoreCluster {
  private var cores: [Raft] = []
  private var alarms: [Monotonic]
  private var marks: [PersistMark?]
  private var commits: [LogIndex?]
  private var sent: [Message] = []
  private var arriving: [Message] = []
  private var effects = Effects()
  private var now = Monotonic.zero
  private var leader: Int?
  private var nextProposal: UInt64 = 0

  /// The simulated length of a turn, which is about the time of a group commit.
  private static let turn = TimeSpan.microseconds(100)
  /// The number of applied entries that a core keeps before it compacts its log.
  private static let kept = 16_384

  init(nodes: Int) {
    alarms = Array(repeating: .zero, count: nodes)
    marks = Array(repeating: nil, count: nodes)
    commits = Array(repeating: nil, count: nodes)
    let members = (1...nodes).map {
      Member(id: NodeID(UInt64($0)), incarnation: Incarnation(UInt64($0)))
    }
    let configuration = Configuration(voters: members)
    let founding = RestoredState(
      hardState: HardState(term: Term(1)),
      entries: [
        EntryHeader(
          term: Term(1), index: LogIndex(1), kind: .configuration,
          size: UInt32(configuration.encoded().count))
      ],
      configurations: [PlacedConfiguration(index: LogIndex(1), configuration: configuration)])
    cores = members.map {
      Raft(
        id: $0.id, incarnation: $0.incarnation, restored: founding, seed: $0.id.rawValue)
    }
    for position in cores.indices { step(position, .timerFired) }
    while leader.map({ !cores[$0].isReady }) ?? true { turn(proposing: 0, ofSize: 0) }
  }

  /// The lowest commit index of all cores. The cores are read by index, because iterating would
  /// copy them.
  var committed: UInt64 { cores.indices.map { cores[$0].commitIndex.rawValue }.min() ?? 0 }

  var elections: UInt64 { (cores.indices.map { cores[$0].term.rawValue }.max() ?? 2) - 2 }

  /// Runs one turn: proposals at the leader (one per step, or all in one step), then messages,
  /// disks and timers.
  mutating func turn(proposing count: Int, ofSize size: UInt32, together: Bool = false) {
    swap(&sent, &arriving)
    if let leader {
      if together {
        step(leader, .propose((0..<count).map { _ in proposal(size) }))
      } else {
        for _ in 0..<count { step(leader, .propose([proposal(size)])) }
      }
    }
    for message in arriving { step(Int(message.to.rawValue) - 1, .message(message)) }
    arriving.removeAll(keepingCapacity: true)
    for index in cores.indices {
      if let mark = marks[index] {
        marks[index] = nil
        step(index, .persisted(mark))
      }
      if let commit = commits[index] {
        commits[index] = nil
        step(index, .applied(commit))
        compact(index)
      }
      if alarms[index] <= now {
        alarms[index] = .distantFuture
        step(index, .timerFired)
      }
    }
    now = now + CoreCluster.turn
  }

  private mutating func proposal(_ size: UInt32) -> Proposal {
    nextProposal += 1
    return Proposal(id: ProposalID(nextProposal), size: size)
  }

  private mutating func compact(_ index: Int) {
    let end = min(cores[index].appliedIndex.rawValue, cores[index].persistedIndex.rawValue)
    guard end > cores[index].base.index.rawValue + UInt64(2 * CoreCluster.kept) else { return }
    step(index, .logCompacted(upTo: LogIndex(end - UInt64(CoreCluster.kept))))
  }

  private mutating func step(_ index: Int, _ input: Input) {
    cores[index].step(input, now: now, into: &effects)
    for effect in effects.list {
      switch effect {
      case .persist(let persist): marks[index] = persist.mark
      case .send(let message): sent.append(message)
      case .commit(let position): commits[index] = position.index
      case .alarm(let time): alarms[index] = time
      case .becameLeader: leader = index
      case .becameFollower: if leader == index { leader = nil }
      case .accepted, .rejected, .readReady, .readFailed, .configurationChanged, .lostEntries,
        .sendSnapshot,
        .installSnapshot:
        break
      }
    }
    effects.removeAll()
  }
}

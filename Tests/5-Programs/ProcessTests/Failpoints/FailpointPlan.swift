import Units

/// One action at one failpoint.
struct FailpointCase: Sendable, CustomStringConvertible {
  enum Action: String, Sendable {
    case kill
    case error
    case stall
    /// Cuts the power while the node is stalled at the point: what it had not synced is lost.
    case power

    /// The actions that need no file system of their own.
    static let anywhere: [Action] = [.kill, .error, .stall]
  }

  let point: String
  let action: Action
  /// The action happens at this hit, counted from 1.
  let hitNumber: Int
  /// `power`: cuts the power of all nodes, not only of this one.
  var isEverywhere = false

  /// The value of `CARILLON_FAILPOINT`.
  var setting: String {
    switch action {
    case .kill, .error: "\(point):\(hitNumber)=\(action.rawValue)"
    case .stall: "\(point):\(hitNumber)=stall:\(FailpointCase.stall)"
    case .power: "\(point):\(hitNumber)=stall:20000"
    }
  }

  /// The action that the process records in its file of hits.
  var recordedAction: String { action == .power ? "stall" : action.rawValue }

  var description: String {
    action == .power
      ? "\(point):\(hitNumber)=power of \(isEverywhere ? "all nodes" : "the node")" : setting
  }

  /// Milliseconds: longer than any election timeout.
  static let stall = 700
}

/// How a failpoint is reached.
enum FailpointTrigger: Hashable, Sendable {
  /// Under load, on a leader or on any node.
  case load(leader: Bool)
  /// At the target of a leadership transfer, which has to vote.
  case vote
  /// At the leader, while it transfers leadership.
  case transfer
  /// At the start after a kill.
  case restart
  /// At a node that was away until it needed a snapshot.
  case receiver
  /// At the leader, while another node needs a snapshot.
  case sender
  /// At a leader that was left alone with entries which the others never saw.
  case truncation
  /// At the first start of a cluster's first node.
  case founding
  /// At the first node, while the others join.
  case joining
  /// At the start with a long log and an old state.
  case replay
  /// At the start with a damaged body in the log.
  case repair
  /// At the start with state, or an identity, that cannot be read.
  case aside
  /// In `clusterctl backup save`, and in `restore`.
  case save
  case restore
}

extension FailpointTrigger {
  /// How long to wait for the point. A snapshot contains everything that the load has written so
  /// far, and a slow disk takes long to write it.
  var timeout: Duration {
    switch self {
    case .receiver, .sender, .restart: .seconds(30)
    // A compaction begins after sixteen flushes.
    case .load: .seconds(15)
    default: .seconds(6)
    }
  }
}

/// How many cases a run has.
enum FailpointExtent: String, Sendable {
  /// One case for each `FailpointTrigger`, whatever the seed. Each kind of action occurs.
  case sample
  /// Every point is reached. Each kind of action occurs, and each `FailpointTrigger` has a case at
  /// least.
  case drawn = ""
  /// A kill at each point.
  case each
  /// Every action that needs no file system of its own, at each point, at its first hit and at a
  /// later one.
  case all
}

enum FailpointPlan {
  /// Only an earlier release's data reaches these points. The step `conversion` kills nodes at them.
  static let ofConversion: Set = [
    "kept.copied", "conversion.checked", "conversion.committed", "conversion.written",
  ]

  static let triggers: [String: FailpointTrigger] = [
    "log.write": .load(leader: false), "log.written": .load(leader: false),
    "log.synced": .load(leader: false), "log.segment.header": .restart,
    "log.segment.renamed": .restart, "log.segment.ready": .restart,
    "log.segment.recycled": .restart, "log.segment.tail": .restart,
    "log.ring.written": .load(leader: false), "log.ring.synced": .restart,
    "log.vote.written": .vote, "log.vote.synced": .vote,
    "log.truncation.written": .truncation, "log.truncation.synced": .truncation,
    "log.cut.written": .load(leader: false), "log.cut.synced": .load(leader: false),
    "log.reset.written": .receiver, "log.reset.synced": .receiver,
    "log.repair.written": .repair, "log.repair.synced": .repair,
    "state.write": .load(leader: false), "state.flush": .load(leader: false),
    "state.flushed": .load(leader: false), "state.compacting": .load(leader: false),
    "state.checkpoint.linked": .sender, "state.checkpoint.listed": .sender,
    "snapshot.send": .sender, "snapshot.chunk": .receiver, "snapshot.file": .receiver,
    "snapshot.finished": .receiver, "install.moved": .receiver,
    "install.pointer.written": .receiver, "install.pointer.renamed": .receiver,
    "install.old.removed": .receiver, "install.loaded": .receiver,
    "identity.written": .founding, "identity.renamed": .founding, "node.founded": .founding,
    "members.written": .founding, "members.renamed": .founding, "aside.moved": .aside,
    "config.joint.append": .joining, "config.joint.committed": .joining,
    "config.leave.append": .joining,
    "node.committed": .load(leader: false), "node.answer": .load(leader: true),
    "node.completion": .load(leader: true), "node.lease": .load(leader: true),
    "node.fire": .load(leader: true), "node.transfer": .transfer, "node.applying": .replay,
    "backup.chunk": .save, "backup.written": .save, "backup.renamed": .save,
    "staged.begun": .restore, "staged.written": .restore, "staged.ready": .restore,
    "staged.moved": .restore, "staged.ended": .restore,
  ]

  /// At these points the process reports an error and goes on: it takes the snapshot again.
  static let survivable: Set<String> = ["state.checkpoint.listed"]

  /// The number of further points with a case in a drawn run, beside one for each trigger.
  private static let more = 16

  /// Whether the point is hit often enough to wait for a later hit.
  private static func isHitAgain(_ point: String) -> Bool {
    switch triggers[point] {
    case .load: point != "state.compacting" && point != "node.fire"
    case .joining, .aside: true
    default: ["snapshot.chunk", "snapshot.file", "snapshot.send"].contains(point)
    }
  }

  private static func later(_ point: String, _ random: inout SeededGenerator) -> Int {
    switch triggers[point] {
    case .joining, .aside: 2
    default: 2 + Int(random.below(3))
    }
  }

  static func cases(
    of points: [String], _ extent: FailpointExtent, _ random: inout SeededGenerator
  ) -> [FailpointCase] {
    let points = shuffled(points, &random)
    var cases: [FailpointCase] = []
    switch extent {
    case .all:
      for point in points {
        for action in FailpointCase.Action.anywhere {
          cases.append(FailpointCase(point: point, action: action, hitNumber: 1))
          guard isHitAgain(point) else { continue }
          cases.append(
            FailpointCase(point: point, action: action, hitNumber: later(point, &random)))
        }
      }
      return shuffled(cases, &random)
    case .each: cases = points.map { drawn($0, .kill, &random) }
    case .drawn, .sample:
      var seen: Set<FailpointTrigger> = []
      let firsts = points.filter { point in
        triggers[point].map { seen.insert($0).inserted } ?? false
      }
      let others = points.filter { !firsts.contains($0) }
      let chosen = firsts + others.prefix(extent == .sample ? 0 : more)
      for (number, point) in chosen.enumerated() {
        let actions: [FailpointCase.Action] = [.kill, .error, .kill, .stall]
        cases.append(drawn(point, actions[number % actions.count], &random))
      }
    }
    return cases
  }

  /// Cuts the power at each point, or at `maximum` of them: alternately of one node and of all three.
  static func powerCuts(
    at points: [String], maximum: Int?, _ random: inout SeededGenerator
  ) -> [FailpointCase] {
    let points = shuffled(points, &random)
    let first = Int(random.below(2))
    return points.prefix(maximum ?? points.count).enumerated().map { number, point in
      var testCase = drawn(point, .power, &random)
      testCase.isEverywhere = number % 2 == first
      return testCase
    }
  }

  private static func drawn(
    _ point: String, _ action: FailpointCase.Action, _ random: inout SeededGenerator
  ) -> FailpointCase {
    let isLater = isHitAgain(point) && random.below(2) == 0
    return FailpointCase(
      point: point, action: action, hitNumber: isLater ? later(point, &random) : 1)
  }

  private static func shuffled<Item>(
    _ items: [Item], _ random: inout SeededGenerator
  ) -> [Item] {
    var items = items
    for index in items.indices.dropFirst().reversed() {
      items.swapAt(index, Int(random.below(UInt64(index + 1))))
    }
    return items
  }
}

/// The hits and actions that the nodes recorded.
struct FailpointCoverage: Sendable {
  struct Row: Sendable {
    /// A lower bound: a process records its count at each power of two.
    var hits: UInt64 = 0
    var done: [String: Int] = [:]
  }

  private(set) var rows: [String: Row] = [:]

  /// Adds the hits in `text`, a node's file of hits. A count smaller than the one before it comes
  /// from a restarted process.
  mutating func add(_ text: String) {
    var last: [String: UInt64] = [:]
    for line in text.split(separator: "\n") {
      let fields = line.split(separator: " ").map(String.init)
      guard fields.count == 3, let count = UInt64(fields[2]) else { continue }
      if fields[0] == "hit" {
        let before = last[fields[1]] ?? 0
        rows[fields[1], default: Row()].hits += count > before ? count - before : count
        last[fields[1]] = count
      } else {
        rows[fields[1], default: Row()].done[fields[0], default: 0] += 1
      }
    }
  }

  mutating func add(_ other: FailpointCoverage) {
    for (point, row) in other.rows {
      rows[point, default: Row()].hits += row.hits
      rows[point, default: Row()].done.merge(row.done) { $0 + $1 }
    }
  }

  /// How often each kind of fault was done, over all points.
  var kinds: [String: Int] {
    var kinds: [String: Int] = [:]
    for row in rows.values { kinds.merge(row.done) { $0 + $1 } }
    return kinds
  }

  func lines(_ points: [String]) -> String {
    points.sorted().map { point in
      let row = rows[point] ?? Row()
      let name = point + String(repeating: " ", count: max(0, 26 - point.count))
      let hits = "\(row.hits)"
      return "  \(name)\(String(repeating: " ", count: max(0, 8 - hits.count)))\(hits)  "
        + (row.hits == 0 ? "never reached" : FailpointCoverage.text(row.done))
    }.joined(separator: "\n")
  }

  static func text(_ done: [String: Int]) -> String {
    done.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }.joined(separator: ", ")
  }
}

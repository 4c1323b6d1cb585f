internal import Glibc
internal import Synchronization

/// A named step of persistence at which a test or the failover harness can kill, fail or stall the
/// process. Always compiled in; costs one load while none is armed.
///
/// Armed by `CARILLON_FAILPOINT=name[:nth]=action`, with commas between several. The action is
/// `kill`, `error` or `stall:milliseconds`. `nth` counts hits from 1; without it every hit counts.
///
/// `CARILLON_FAILPOINT_CONTROL` names a directory through which a running process is armed. At the
/// next hit of any point the process reads the same syntax from the file `arm` there and removes
/// it. It records the coverage of the run in the file `hits`: each point that was hit
/// (`hit NAME COUNT`, at each power of two) and each action (`kill NAME COUNT`).
public enum Failpoint: String, CaseIterable, Sendable {
  /// Before a batch is written; after; after its sync.
  case logWrite = "log.write"
  case logWritten = "log.written"
  case logSynced = "log.synced"
  /// The same for batches that hold a vote, a truncation, a compaction of the log, a reset to a
  /// snapshot, or payloads fetched again.
  case voteWritten = "log.vote.written"
  case voteSynced = "log.vote.synced"
  case truncationWritten = "log.truncation.written"
  case truncationSynced = "log.truncation.synced"
  case compactionWritten = "log.cut.written"
  case compactionSynced = "log.cut.synced"
  case resetWritten = "log.reset.written"
  case resetSynced = "log.reset.synced"
  case repairWritten = "log.repair.written"
  case repairSynced = "log.repair.synced"
  /// A new segment: records of the old tail written, header synced, file renamed, directory synced.
  case segmentTail = "log.segment.tail"
  case segmentHeader = "log.segment.header"
  case segmentRenamed = "log.segment.renamed"
  case segmentReady = "log.segment.ready"
  /// A segment that compaction freed was renamed or removed.
  case segmentRecycled = "log.segment.recycled"
  case ringWritten = "log.ring.written"
  case ringSynced = "log.ring.synced"
  case stateWrite = "state.write"
  case stateFlush = "state.flush"
  case stateFlushed = "state.flushed"
  /// While RocksDB compacts files; checked at each write and flush.
  case stateCompacting = "state.compacting"
  case checkpointLinked = "state.checkpoint.linked"
  case checkpointListed = "state.checkpoint.listed"
  case snapshotChunk = "snapshot.chunk"
  case snapshotFile = "snapshot.file"
  case snapshotFinished = "snapshot.finished"
  /// Installation: snapshot moved beside the state in force, pointer written, pointer renamed, old
  /// state removed.
  case installMoved = "install.moved"
  case installWritten = "install.pointer.written"
  case installRenamed = "install.pointer.renamed"
  case installRemoved = "install.old.removed"
  /// The new state is in force and loaded; the log is not reset to it yet.
  case installLoaded = "install.loaded"
  case identityWritten = "identity.written"
  case identityRenamed = "identity.renamed"
  /// Unreadable data is being set aside: one of log, state and snapshots was moved.
  case asideMoved = "aside.moved"
  /// The file `members`: written, renamed.
  case membersWritten = "members.written"
  case membersRenamed = "members.renamed"
  /// Writing a backup: before a piece, all of it synced, renamed.
  case backupChunk = "backup.chunk"
  case backupWritten = "backup.written"
  case backupRenamed = "backup.renamed"
  /// The staged contents of a restore or a recovery: begun, written, made ready, each move, all
  /// moved.
  case stagedBegun = "staged.begun"
  case stagedWritten = "staged.written"
  case stagedReady = "staged.ready"
  case stagedMoved = "staged.moved"
  case stagedEnded = "staged.ended"

  // These are on the node's event loop, where a stall stops the whole node.

  /// The first entry of a cluster is durable, but the identity does not name the cluster yet.
  case founded = "node.founded"
  /// Entries are committed but not applied yet.
  case committed = "node.committed"
  /// Between two turns of the event loop that apply one long run of entries.
  case applying = "node.applying"
  /// A call is decided and applied, but its answer is not sent yet; likewise for a worker's report.
  case answer = "node.answer"
  case completion = "node.completion"
  /// An execution is assigned to a worker, which has not been told yet.
  case lease = "node.lease"
  /// The leader has decided to fire a schedule, but its log does not have the entry yet.
  case fire = "node.fire"
  /// The leader is about to tell another node to take over.
  case transfer = "node.transfer"
  /// A configuration is about to be written to the log: one that enters or one that leaves a joint
  /// configuration. `jointCommitted`: a joint configuration is committed.
  case jointAppend = "config.joint.append"
  case jointCommitted = "config.joint.committed"
  case leaveAppend = "config.leave.append"
  /// A snapshot's chunk is about to be sent.
  case snapshotSend = "snapshot.send"

  enum Action: Sendable {
    case kill
    case error
    case stall(milliseconds: UInt32)
    /// Tests only: called with the failpoint, with all of the process's writes so far in the files.
    case call(@Sendable (Failpoint) -> Void)
  }

  struct ArmedFailpoint: Sendable {
    var point: Failpoint?
    /// The hit that triggers the action, from 1; 0 for every hit.
    var nth: Int
    var action: Action
    /// Only hits whose path begins with this text count.
    var prefix: String
    var hits = 0
  }

  private struct State {
    var list: [ArmedFailpoint] = []
    var counts = [Failpoint: UInt64]()
  }

  /// The armed failpoints. The flag makes a check cost one load while none is armed.
  private final class Registry: Sendable {
    let isArmed: Atomic<Bool>
    let state: Mutex<State>
    /// The directory through which a running process is armed, and in which it records its hits.
    let control: String?

    init(environment text: String?, control: String?) {
      let parsed = text.map(Failpoint.parse) ?? []
      isArmed = Atomic(!parsed.isEmpty || control != nil)
      state = Mutex(State(list: parsed))
      self.control = control
    }
  }

  private static let registry = Registry(
    environment: System.environment("CARILLON_FAILPOINT"),
    control: System.environment("CARILLON_FAILPOINT_CONTROL"))

  /// Whether a failpoint is armed or may be armed later. Check it before costly work that only
  /// finds out whether a point is reached.
  package static var isArmed: Bool { registry.isArmed.load(ordering: .relaxed) }

  /// Called at the step, with the path that it works on.
  ///
  /// - Throws: an `io` error if one is armed.
  package static func hit(_ point: Failpoint, _ path: String) throws(StorageError) {
    guard registry.isArmed.load(ordering: .relaxed) else { return }
    try point.trigger(path)
  }

  private func trigger(_ path: String) throws(StorageError) {
    let control = Failpoint.registry.control
    let (actions, count) = Failpoint.registry.state.withLock { state in
      if let control { Failpoint.readControl(from: control, into: &state.list) }
      let count = (state.counts[self] ?? 0) + 1
      state.counts[self] = count
      var due: [Action] = []
      for index in state.list.indices {
        let armed = state.list[index]
        guard armed.point == nil || armed.point == self, path.hasPrefix(armed.prefix) else {
          continue
        }
        state.list[index].hits += 1
        if armed.nth == 0 || armed.nth == state.list[index].hits { due.append(armed.action) }
      }
      return (due, count)
    }
    if let control, !actions.isEmpty || count & (count - 1) == 0 {
      Failpoint.recordHit(self, count, actions, in: control)
    }
    for action in actions {
      switch action {
      case .kill: _ = Glibc.kill(getpid(), SIGKILL)
      case .error:
        throw StorageError(
          code: .io, what: "failpoint \(rawValue) says that this failed:", path: path, errno: EIO)
      case .stall(let milliseconds): _ = usleep(milliseconds * 1_000)
      case .call(let body): body(self)
      }
    }
  }

  /// Reads the file `arm` in `directory` and removes it. `none` disarms everything armed this way
  /// or by the environment.
  private static func readControl(from directory: String, into list: inout [ArmedFailpoint]) {
    let path = directory + "/arm"
    guard let bytes = try? System.contents(path) else { return }
    try? System.remove(path)
    let text = String(decoding: bytes, as: UTF8.self)
    if text == "none" { list.removeAll { $0.prefix.isEmpty } } else { list += parse(text) }
  }

  private static func recordHit(
    _ point: Failpoint, _ count: UInt64, _ actions: [Action], in directory: String
  ) {
    var lines = "hit \(point.rawValue) \(count)\n"
    for action in actions {
      let word =
        switch action {
        case .kill: "kill"
        case .error: "error"
        case .stall: "stall"
        case .call: "call"
        }
      lines += "\(word) \(point.rawValue) \(count)\n"
    }
    // If this cannot be written, the evaluation of the run finds no hits.
    System.append(Array(lines.utf8), to: directory + "/hits")
  }

  /// Arms `action` at `point` (nil: at every one) for paths that begin with `prefix`.
  static func arm(_ point: Failpoint?, nth: Int = 0, prefix: String, _ action: Action) {
    registry.state.withLock {
      $0.list.append(ArmedFailpoint(point: point, nth: nth, action: action, prefix: prefix))
    }
    registry.isArmed.store(true, ordering: .relaxed)
  }

  /// Disarms what was armed for `prefix`.
  static func disarm(prefix: String) {
    registry.state.withLock { state in
      state.list.removeAll { $0.prefix == prefix }
      if state.list.isEmpty, registry.control == nil {
        registry.isArmed.store(false, ordering: .relaxed)
      }
    }
  }

  /// Parses the value of an environment variable. An invalid part ends the process with a message
  /// and status 64 (EX_USAGE), because a test that arms nothing must not pass.
  static func parse(_ text: String) -> [ArmedFailpoint] {
    text.split { $0 == "," || $0.isNewline }.map { part in
      let sides = part.split(separator: "=", maxSplits: 1)
      let left = (sides.first ?? "").split(separator: ":", maxSplits: 1)
      let right = (sides.count > 1 ? sides[1] : "").split(separator: ":", maxSplits: 1)
      let nth = left.count > 1 ? Int(left[1]) : 0
      let action: Action? =
        switch right.first {
        case "kill": .kill
        case "error": .error
        case "stall" where right.count == 2:
          UInt32(right[1]).map { .stall(milliseconds: min($0, 60_000)) }
        default: nil
        }
      guard let point = Failpoint(rawValue: String(left.first ?? "")), let nth, let action else {
        System.exit(
          64,
          "CARILLON_FAILPOINT: \(part) is not name[:nth]=kill|error|stall:ms; the names are "
            + Failpoint.allCases.map(\.rawValue).joined(separator: " "))
      }
      return ArmedFailpoint(point: point, nth: nth, action: action, prefix: "")
    }
  }
}

internal import Glibc
internal import Synchronization

/// A named step of persistence at which a test or the failover harness can kill, fail or stall the
/// process. Failpoints are always compiled in, and cost one atomic load while none is armed.
///
/// Arm one with `CARILLON_FAILPOINT=name[:nth]=action`, and separate several with commas. The
/// action is `kill`, `error` or `stall:milliseconds`. `nth` selects a hit, counting from 1. Without
/// it, every hit triggers the action.
///
/// `CARILLON_FAILPOINT_CONTROL` names a directory for arming a running process. At the next hit of
/// any failpoint, the process reads the same syntax from the file `arm` in that directory and
/// removes the file. It also records its coverage in the file `hits`: each failpoint that was hit
/// (`hit NAME COUNT`, at each power of two) and each action (`kill NAME COUNT`).
public enum Failpoint: String, CaseIterable, Sendable {
  /// Before a batch is written, after it is written, and after it is synced.
  case logWrite = "log.write"
  case logWritten = "log.written"
  case logSynced = "log.synced"
  /// The same steps for batches that contain a vote, a truncation, a log compaction, a reset to a
  /// snapshot, or refetched payloads.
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
  /// The steps of starting a new segment: old tail records written, header synced, file renamed,
  /// directory synced.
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
  /// While RocksDB is compacting files. This is checked at each write and flush.
  case stateCompacting = "state.compacting"
  case checkpointLinked = "state.checkpoint.linked"
  case checkpointListed = "state.checkpoint.listed"
  case snapshotChunk = "snapshot.chunk"
  case snapshotFile = "snapshot.file"
  case snapshotFinished = "snapshot.finished"
  /// The steps of installing a snapshot: snapshot moved next to the active state, pointer written,
  /// pointer renamed, old state removed.
  case installMoved = "install.moved"
  case installWritten = "install.pointer.written"
  case installRenamed = "install.pointer.renamed"
  case installRemoved = "install.old.removed"
  /// The new state is active and loaded, but the log has not been reset to it yet.
  case installLoaded = "install.loaded"
  /// An earlier release's data was copied, but the copy does not have its final name yet.
  case keptCopied = "kept.copied"
  /// The steps of a conversion: trial passed, barrier committed, converted state written.
  case conversionChecked = "conversion.checked"
  case conversionCommitted = "conversion.committed"
  case conversionWritten = "conversion.written"
  case identityWritten = "identity.written"
  case identityRenamed = "identity.renamed"
  /// Unreadable data is being set aside, and the log, the state or the snapshots have just been
  /// moved.
  case asideMoved = "aside.moved"
  /// The file `members` was written, and then renamed.
  case membersWritten = "members.written"
  case membersRenamed = "members.renamed"
  /// The steps of writing a backup: before each chunk, after the sync, and after the rename.
  case backupChunk = "backup.chunk"
  case backupWritten = "backup.written"
  case backupRenamed = "backup.renamed"
  /// The steps of staging a restore or a recovery: begun, written, marked ready, each move, all
  /// moved.
  case stagedBegun = "staged.begun"
  case stagedWritten = "staged.written"
  case stagedReady = "staged.ready"
  case stagedMoved = "staged.moved"
  case stagedEnded = "staged.ended"

  // The following failpoints are on the node's event loop, where a stall stops the whole node.

  /// The first entry of a cluster is durable, but the identity does not name the cluster yet.
  case founded = "node.founded"
  /// Entries are committed but not applied yet.
  case committed = "node.committed"
  /// Between two turns of the event loop that apply one long run of entries.
  case applying = "node.applying"
  /// A call (or, for `completion`, a worker's report) is committed and applied, but its response
  /// has not been sent yet.
  case answer = "node.answer"
  case completion = "node.completion"
  /// An execution is assigned to a worker, which has not been notified yet.
  case lease = "node.lease"
  /// The leader has decided to fire a schedule, but its log does not have the entry yet.
  case fire = "node.fire"
  /// The leader is about to tell another node to take over.
  case transfer = "node.transfer"
  /// A configuration that enters (`jointAppend`) or leaves (`leaveAppend`) a joint configuration is
  /// about to be written to the log. `jointCommitted` is hit when a joint configuration is
  /// committed.
  case jointAppend = "config.joint.append"
  case jointCommitted = "config.joint.committed"
  case leaveAppend = "config.leave.append"
  /// A snapshot chunk is about to be sent.
  case snapshotSend = "snapshot.send"

  enum Action: Sendable {
    case kill
    case error
    case stall(milliseconds: UInt32)
    /// For tests only. Calls the closure with the failpoint, at a moment when all of the process's
    /// writes so far are in the files.
    case call(@Sendable (Failpoint) -> Void)
  }

  struct ArmedFailpoint: Sendable {
    var point: Failpoint?
    /// The number of the hit that triggers the action, counting from 1, or 0 for every hit.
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

  /// Whether a failpoint is armed or may be armed later. Check this before doing costly work whose
  /// only purpose is to detect a failpoint.
  package static var isArmed: Bool { registry.isArmed.load(ordering: .relaxed) }

  /// Reports that a step was reached, with the path that the step works on.
  ///
  /// - Throws: An `io` error if the failpoint is armed with `error`.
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
          code: .io, what: "failpoint \(rawValue) injected a failure in", path: path, errno: EIO)
      case .stall(let milliseconds): _ = usleep(milliseconds * 1_000)
      case .call(let body): body(self)
      }
    }
  }

  /// Reads and removes the file `arm` in `directory`. The text `none` disarms everything that was
  /// armed through that file or the environment.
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
    // If the write fails, the evaluation of the test run finds no hits.
    System.append(Array(lines.utf8), to: directory + "/hits")
  }

  /// Arms `action` at `point`, or at every failpoint if `point` is nil, for paths that begin with
  /// `prefix`.
  static func arm(_ point: Failpoint?, nth: Int = 0, prefix: String, _ action: Action) {
    registry.state.withLock {
      $0.list.append(ArmedFailpoint(point: point, nth: nth, action: action, prefix: prefix))
    }
    registry.isArmed.store(true, ordering: .relaxed)
  }

  /// Disarms all failpoints that were armed for `prefix`.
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

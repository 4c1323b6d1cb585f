public import Units

/// The machine version determines how commands are applied and records written. It is replicated,
/// so that all nodes of a cluster use the same one at every index.
///
/// A build acts by the version in force, never by the newest that it knows. So while a cluster has
/// nodes of two releases, the newer ones act like the older ones. Once all members know a higher
/// version, the leader proposes `RaiseVersionCommand`, and from that entry on all of them act by
/// it. The version never decreases: a build that does not know the version in force cannot take
/// part.
///
/// What a released build applies never changes: versions 1 and 2 are `Version2`, which nobody
/// edits. A later version may change until a build that knows it is released; from then on the next
/// change takes the next number, and `version >= .v10` guards it where it is applied or encoded. A
/// new command kind, record or field is proposed only once its version is in force.
public enum MachineVersion: UInt32, Sendable, CaseIterable {
  /// Every build knows it, and a new cluster starts with it.
  case v1 = 1
  /// Attempts record how they ended, so that a repeated report is answered. Release 0.1.0.
  case v2 = 2
  /// What operators disabled outlasts a deploy, modules have a history, requeues have options, and
  /// unknown fields are refused.
  case v3 = 3
  /// Large batches and removals are applied in steps; queues and schedules have limits.
  case v4 = 4
  /// Tokens, bindings and audit events.
  case v5 = 5
  /// Indexes of ended executions, operations, figures, payload schemas and skipped due times.
  case v6 = 6
  /// Freezes, sign-ins and the history of skipped due times.
  case v7 = 7
  /// The leader may ask for a small step of a large batch. Release 0.2.0.
  case v8 = 8
  /// Handlers that are functions, the capabilities of workers, and jobs that follow their module.
  /// Release 0.3.0.
  case v9 = 9
  /// The health of jobs, hosts as resources, and notifications that cannot block each other.
  /// Release 0.4.0.
  case v10 = 10

  // The version in force is a number, since a log may name one that this build does not know.

  @inlinable
  public static func >= (version: UInt32, since: MachineVersion) -> Bool {
    version >= since.rawValue
  }

  @inlinable
  public static func < (version: UInt32, since: MachineVersion) -> Bool { version < since.rawValue }
}

extension StateMachine {
  public static let firstVersion = MachineVersion.v1.rawValue
  /// The newest version that this build knows.
  public static let newestVersion = MachineVersion.v10.rawValue

  /// Whether large batches are created, and schedules removed, in steps.
  var splitsLongWork: Bool { version >= .v4 }

  mutating func raiseVersion(
    _ command: RaiseVersionCommand, _ invocation: Invocation, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard command.version > version else { return .success([]) }
    guard command.version <= knownVersion else {
      output.unknown = .version(command.version, source: invocation.principal)
      return .success([])
    }
    if version < .v6, command.version >= .v6 {
      searchIndex.since = RecordID(index: index.next(), position: 0)
    }
    version = command.version
    versionSource = version > Version2.last ? invocation.principal : ""
    return .success([])
  }

  /// The version that is part of the digest. The first one is left out.
  var digestVersion: UInt32 { mutations.contains(.actsAsKnown) ? knownVersion : version }
}

/// Raises the machine version of the cluster from this entry on.
public struct RaiseVersionCommand: Hashable, Sendable {
  public var version: UInt32

  public init(_ version: UInt32) { self.version = version }

  public func encoded() -> Bytes {
    var record = RecordWriter(capacity: 8)
    record.byte(1)
    record.number(UInt64(version))
    return record.bytes
  }

  /// Nil if the bytes are not such a command.
  public init?(_ bytes: ArraySlice<UInt8>) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    let version = record.number()
    guard !record.isDamaged, record.isAtEnd, let version = UInt32(exactly: version) else {
      return nil
    }
    self.version = version
  }
}

/// The part of an entry that this build cannot apply. The node stops before the entry, because
/// skipping it would make its state differ from that of the others.
public enum UnknownContent: Hashable, Sendable, CustomStringConvertible {
  /// The machine version in force from there on, and the release whose leader raised it.
  case version(UInt32, source: String)
  /// The number of a command kind.
  case kind(UInt16)

  public var description: String {
    switch self {
    case .version(let version, let source):
      "machine version \(version)" + (source.isEmpty ? "" : ", which release \(source) brought")
    case .kind(let kind): "commands of kind \(kind)"
    }
  }

  /// The release that can continue with the same data.
  public var remedy: String {
    if case .version(_, let source) = self, !source.isEmpty {
      return "release \(source) or a newer one"
    }
    return "the cluster's release"
  }
}

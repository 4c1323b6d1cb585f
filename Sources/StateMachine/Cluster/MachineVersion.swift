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
/// change takes the next number, and `version >= n` guards it where it is applied or encoded. A new
/// command kind, record or field is proposed only once its version is in force.
extension StateMachine {
  /// The version that every build knows, and that a new cluster starts with.
  public static let firstVersion: UInt32 = 1
  /// The newest version that this build knows.
  public static let newestVersion: UInt32 = 8
  /// The version that brought indexes of ended executions, operations, figures, payload schemas and
  /// skipped due times.
  public static let listsVersion: UInt32 = 6
  /// The version that brought freezes, sign-ins and the history of skipped due times.
  public static let freezesVersion: UInt32 = 7
  /// The version from which on the leader may ask for a small step of a large batch.
  static let smallStepsVersion: UInt32 = 8

  /// From version 4 on, large batches are created, and schedules removed, in steps.
  var splitsLongWork: Bool { version >= 4 }

  mutating func raiseVersion(
    _ command: RaiseVersionCommand, _ invocation: Invocation, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard command.version > version else { return .success([]) }
    guard command.version <= knownVersion else {
      output.unknown = .version(command.version, source: invocation.principal)
      return .success([])
    }
    if version < StateMachine.listsVersion, command.version >= StateMachine.listsVersion {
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

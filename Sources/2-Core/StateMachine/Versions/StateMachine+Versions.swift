import Definitions
public import Units

extension StateMachine {
  /// The version of an empty state. A cluster's first command raises it.
  public static let firstVersion: UInt32 = 1
  /// The newest version that this build knows.
  public static let newestVersion = MachineVersion.newest.rawValue
  /// The oldest version that this build applies.
  public static let oldestVersion = newestVersion - 1

  /// Whether the cluster's first command has been applied.
  public var isFounded: Bool { version > StateMachine.firstVersion || time > .epoch }

  /// Whether an earlier release wrote this state, so that only `Converter` can continue it.
  public var needsConversion: Bool { version < StateMachine.oldestVersion && isFounded }

  /// Returns whether only `Converter` can apply the next entry, which has this batch.
  public func needsConversion(toApply batch: Bytes) -> Bool {
    guard version < StateMachine.oldestVersion else {
      return CommandBatchReader.firstKind(in: batch) == CommandKind.convert.rawValue
    }
    guard !isFounded, var reader = CommandBatchReader(batch), let first = reader.next(),
      first.kind == CommandKind.raiseVersion.rawValue
    else { return true }
    return RaiseVersionCommand(first.body)?.version ?? 0 < StateMachine.oldestVersion
  }

  mutating func raiseVersion(
    to new: UInt32, _ invocation: Invocation, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard new > version else { return .success([]) }
    guard new <= knownVersion else {
      output.unknown = .version(new, source: invocation.principal)
      return .success([])
    }
    if version == StateMachine.firstVersion {
      searchIndex.since = RecordID(index: index.next(), position: 0)
      storeDefaults(at: new, &output)
    }
    let earlier = version
    version = new
    if !earlier.follows(.oneSetOfDefaults), new.follows(.oneSetOfDefaults) {
      migrateToVersion13(invocation, &output)
    }
    versionSource = invocation.principal
    return .success([])
  }

  /// Gives a new cluster the defaults that an upgraded one does not get.
  private mutating func storeDefaults(at version: UInt32, _ output: inout ApplyOutput) {
    let defaults = MachineSettings.defaults(at: version)
    if settings.idempotencyKeys == MachineSettings().idempotencyKeys {
      settings.idempotencyKeys = defaults.idempotencyKeys
      output.put(Keys.key(.setting), settings.encoded())
    }
    settings.scheduledDeadLetters = defaults.scheduledDeadLetters
    output.put(Keys.key(.setting), settings.encoded())
  }

  /// The version that is included in the digest. The digest omits version 1.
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

  /// Returns nil if the bytes are not a valid encoding of this command.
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
/// skipping it would make the node's state diverge from that of the other nodes.
public enum UnknownContent: Hashable, Sendable, CustomStringConvertible {
  /// The machine version that applies from this entry on, and the release of the leader that raised
  /// it.
  case version(UInt32, source: String)
  /// The number of an unknown command kind.
  case kind(UInt16)

  public var description: String {
    switch self {
    case .version(let version, let source):
      "machine version \(version)" + (source.isEmpty ? "" : " (activated by release \(source))")
    case .kind(let kind): "commands of kind \(kind)"
    }
  }

  /// Names the release that can continue with the same data.
  public var remedy: String {
    if case .version(_, let source) = self, !source.isEmpty {
      return "release \(source) or later"
    }
    return "the cluster's release"
  }
}

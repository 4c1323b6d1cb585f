public import Units

/// The machine version determines how commands are applied and how records are written. It is
/// replicated, so all nodes of a cluster use the same version at every log index.
///
/// A build follows the cluster's current version, not the newest version that it knows. While a
/// cluster has nodes of two releases, the newer nodes therefore behave like the older ones. Once
/// all members know a higher version, the leader proposes `RaiseVersionCommand`, and all nodes use
/// that version from that entry on. The version never decreases, and a build that does not know the
/// current version cannot take part in the cluster.
///
/// The behavior of a released version never changes. Versions 1 and 2 are implemented in
/// `Version2`, where an edit must not change anything that is stored or answered. A later version
/// may change until a build that knows it is released. After that, the next change takes the next
/// number, and a `VersionRule` guards the change wherever it is applied or encoded. A new command
/// kind, record or field is proposed only after the cluster has reached its version.
public enum MachineVersion: UInt32, Sendable, CaseIterable {
  /// Every build knows this version, and a new cluster starts with it.
  case v1 = 1
  /// Attempts record how they ended, so that a repeated report can be answered.
  case v2
  /// `VersionRule` lists what each of these versions changed.
  case v3, v4, v5, v6, v7, v8, v9, v10, v11, v12, v13

  /// The release whose newest version this is. It freezes this version and all earlier ones.
  public var release: String? {
    switch self {
    case .v2: "0.1.0"
    case .v8: "0.2.0"
    case .v9: "0.3.0"
    case .v10: "0.4.0"
    case .v11: "0.5.0"
    case .v12: "0.6.0"
    case .v1, .v3, .v4, .v5, .v6, .v7, .v13: nil
    }
  }

  // The cluster's version is a plain number, because a log may contain a version that this build
  // does not know.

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
  public static let newestVersion = MachineVersion.v13.rawValue

  mutating func raiseVersion(
    _ command: RaiseVersionCommand, _ invocation: Invocation, _ output: inout ApplyOutput
  ) -> CommandOutcome {
    guard command.version > version else { return .success([]) }
    guard command.version <= knownVersion else {
      output.unknown = .version(command.version, source: invocation.principal)
      return .success([])
    }
    let earlier = version
    func begins(_ rule: VersionRule) -> Bool {
      !earlier.follows(rule) && command.version.follows(rule)
    }
    if begins(.executionIndex) {
      searchIndex.since = RecordID(index: index.next(), position: 0)
    }
    // Every release raises the version when it founds a cluster, so only a new cluster has the first one.
    if earlier == StateMachine.firstVersion, begins(.keyFingerprints),
      settings.idempotencyKeys == MachineSettings().idempotencyKeys
    {
      settings.idempotencyKeys = MachineSettings.defaults(at: command.version).idempotencyKeys
      output.put(Keys.key(.setting), settings.encoded())
    }
    if earlier == StateMachine.firstVersion, begins(.scheduledDeadLetters) {
      settings.scheduledDeadLetters =
        MachineSettings.defaults(at: command.version).scheduledDeadLetters
      output.put(Keys.key(.setting), settings.encoded())
    }
    version = command.version
    if begins(.fixedRuns) { fixEarlierRuns(&output) }
    if begins(.incidents) { inheritAlerts(&output) }
    if begins(.watchdog) { restartWatchdog(&output) }
    if begins(.leaderDecidesAlerts) {
      checkSoon(sources: notificationState.incidents.sources.keys, &output)
    }
    if begins(.oneHostPerMachine) { uniteMachines(&output) }
    if begins(.oneSetOfDefaults) { migrateToVersion13(invocation, &output) }
    versionSource = version.follows(.storedVersionSource) ? invocation.principal : ""
    return .success([])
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

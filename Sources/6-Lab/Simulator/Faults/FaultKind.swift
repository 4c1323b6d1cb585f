/// A kind of fault. Each seed draws a subset of the kinds (swarm testing: Groce and others, ISSTA
/// 2012), and the coverage statistics count each kind.
public enum FaultKind: Int, CaseIterable, Sendable {
  // Processes and machines.
  /// The process dies. Its writes stay in the page cache.
  case kill
  /// The machine loses power: any sectors that were not synced may be lost.
  case powerLoss
  /// A node stays down for seconds.
  case absence
  /// Every node goes down at once.
  case blackout
  /// A whole node is paused and then continues.
  case pause

  // The network.
  case loss
  case duplication
  case reordering
  case slowLink
  case corruption
  case replay
  case oneWay
  case isolation
  case split
  case bridge
  case chain
  case ring
  case flapping
  /// A connection is reported as lost although it is not.
  case falseSuspicion

  // Time.
  case skew
  case drift
  case clockJump

  // The disk.
  case slowSync
  case stall
  case syncError
  case fullDisk
  case tornSector
  case flippedBody
  case flippedHeader
  case earlyFlush
  case readError

  // Membership, leadership and releases.
  case wipe
  case addMember
  case removeMember
  case transfer
  case interruptedSnapshot
  /// Another process answers in place of a member, with the member's ID but a different data
  /// directory.
  case foreigner
  /// An operator replaces a voter with a new node. Sometimes the old node is dead.
  case replaceMember
  /// The initial nodes run an older build, which knows one machine version less. A process restarts
  /// with the newer build, or with the older one again.
  case upgrade

  // Pulses. A run without any of these faults has no pulses, like a cluster of an earlier release.
  /// A node's event loop processes nothing for a while, but its pulses continue.
  case busyLoop
  /// Like `busyLoop`, but the pulses stop after three seconds.
  case hungLoop
  /// A link drops messages but delivers pulses.
  case stuckConnection
  /// A pulse arrives up to two seconds late.
  case latePulse

  /// A minority of the initial nodes has clocks that are hours off, and other nodes are far away.
  case wrongClocks
  /// The initial nodes have the data of an earlier release, which a leader must convert. With `kill`, the
  /// steps of a conversion are interrupted.
  case earlierData

  // Only liveness runs have these faults, and they never end.
  /// Links drop packets above 1,400 bytes, as with a wrong MTU.
  case lostLargePackets
  /// Each link of a node has a different fault, or none.
  case mixedLinks
  /// A node's event loop alternates between stalling and running.
  case limpingLoop
  /// One kind of disk operation is slow or hangs.
  case slowLogWrite, slowLogRead, slowStateWrite, slowStateRead
  /// The syncs of all nodes take up to 1.5 seconds.
  case slowCluster

  /// Whether only liveness runs have this kind of fault.
  public var needsLiveness: Bool { rawValue >= FaultKind.lostLargePackets.rawValue }

  /// The name on the command line, such as `flippedBody`.
  public var name: String { "\(self)" }

  public init?(name: String) {
    guard let kind = FaultKind.allCases.first(where: { $0.name == name }) else { return nil }
    self = kind
  }
}

/// A set of kinds of faults.
public struct FaultKinds: OptionSet, Hashable, Sendable {
  public var rawValue: UInt64

  public init(rawValue: UInt64) { self.rawValue = rawValue }

  public init(_ kinds: [FaultKind]) {
    rawValue = kinds.reduce(0) { $0 | 1 << UInt64($1.rawValue) }
  }

  public static let all = FaultKinds(FaultKind.allCases)

  public func contains(_ kind: FaultKind) -> Bool { rawValue & 1 << UInt64(kind.rawValue) != 0 }

  public mutating func insert(_ kind: FaultKind) { rawValue |= 1 << UInt64(kind.rawValue) }

  public mutating func remove(_ kind: FaultKind) { rawValue &= ~(1 << UInt64(kind.rawValue)) }

  /// The kinds in this set, in the order of `FaultKind.allCases`.
  public var kinds: [FaultKind] { FaultKind.allCases.filter(contains) }
}

import Replica
import Units

/// The faults that a liveness run adds when it heals its majority. They never end.
struct LivenessPlan: Sendable {
  /// The faults of each node of the minority.
  var minority: [[FaultKind]] = []
  /// Whether the leader belongs to the minority.
  var affectsLeader = true
  /// The duration of every node's syncs in milliseconds, if the whole cluster is slow.
  var syncs: ClosedRange<UInt64>?
  /// Whether ordinary faults affect all nodes first. Otherwise, the cluster is healthy until then.
  var beginsWithFaults = false
  /// Whether an attempt runs all the time, which followers consider when their leader is busy.
  var hasLongAttempt = true

  static let transientKinds: [FaultKind] = [
    .kill, .powerLoss, .absence, .blackout, .pause, .loss, .duplication, .reordering, .slowLink,
    .corruption, .replay, .oneWay, .isolation, .split, .bridge, .chain, .ring, .flapping,
    .falseSuspicion, .slowSync, .stall, .syncError, .fullDisk, .tornSector, .earlyFlush, .transfer,
    .interruptedSnapshot, .busyLoop, .hungLoop, .stuckConnection,
  ]
  /// Faults that leave a node's signs of life intact. They are drawn most often.
  static let partialKinds: [FaultKind] = [
    .lostLargePackets, .mixedLinks, .limpingLoop, .slowLogWrite, .slowLogRead, .slowStateWrite,
    .slowStateRead,
  ]
  static let lastingKinds: [FaultKind] =
    partialKinds + [
      .kill, .powerLoss, .pause, .isolation, .oneWay, .flapping, .slowLink, .stuckConnection,
      .busyLoop, .hungLoop, .clockJump, .fullDisk,
    ]
}

extension FaultKinds {
  /// The faults that a liveness run can have. None of them destroys data or changes the members, so
  /// that any majority of the nodes can be healed.
  public static let liveness = FaultKinds(
    LivenessPlan.transientKinds + LivenessPlan.lastingKinds + [.slowCluster])
}

extension FaultMix {
  /// Turns the mix that a seed has drawn into that of a liveness run.
  mutating func planLiveness(_ seed: UInt64, _ options: SimulatorOptions) {
    var generator = SeededGenerator(seed: seed ^ 0x11FE << 32)
    var plan = LivenessPlan()
    let drawnNodes = [3, 3, 3, 3, 3, 4, 5, 5][Int(generator.below(8))]
    let drawnDuration = TimeSpan.milliseconds(Int64(generator.draw(1_000...4_500)))
    (nodes, duration) = (options.nodes ?? drawnNodes, options.duration ?? drawnDuration)
    (isSteady, hasFlows, recordsMembers, sendsPulses) = (false, false, false, true)
    plan.affectsLeader = generator.happens(850)
    plan.hasLongAttempt = generator.happens(750)

    let wanted = LivenessPlan.lastingKinds.filter { options.with.contains($0) }
    let wantsTransient = options.with.kinds.contains { !wanted.contains($0) && $0 != .slowCluster }
    plan.beginsWithFaults = generator.happens(300) || wantsTransient
    for kind in FaultKind.allCases
    where !plan.beginsWithFaults || !LivenessPlan.transientKinds.contains(kind) { set(kind, 0) }

    let isSlow = generator.happens(150) && wanted.isEmpty || options.with.contains(.slowCluster)
    let maxSync = min(1_500, generator.draw(250...2_000))
    let minSync = generator.happens(500) ? maxSync : maxSync / 5
    if isSlow, !options.without.contains(.slowCluster) {
      plan.syncs = minSync...maxSync
      kinds.insert(.slowCluster)
    }
    for number in 0..<(nodes - 1) / 2 {
      var faults = (0..<(generator.happens(250) ? 2 : 1)).compactMap { _ in
        let isPartial = generator.happens(500)
        return generator.pick(isPartial ? LivenessPlan.partialKinds : LivenessPlan.lastingKinds)
      }
      // A leader that reaches only some nodes can keep the others from electing a better one.
      if generator.happens(150) { faults = [.mixedLinks] + faults.dropFirst() }
      if isSlow { faults = generator.pick([[], [], [.kill], [.kill], [.powerLoss], faults]) ?? [] }
      if number == 0, !wanted.isEmpty { faults = wanted }
      faults.removeAll { options.without.contains($0) }
      kinds.formUnion(FaultKinds(faults))
      plan.minority.append(faults)
    }
    liveness = plan
    useProductionTiming(isSlow: isSlow)
  }

  /// The bounds on progress hold for the production timeouts and batch sizes. Only the capacities stay
  /// small, so that a light workload fills the overlay, reads the log and needs snapshots.
  private mutating func useProductionTiming(isSlow: Bool) {
    let drawn = limits
    limits = ReplicaLimits()
    // Small capacities cause additional syncs, which would dominate a slow cluster.
    segmentSize = isSlow ? 262_144 : 32_768
    if isSlow { return }
    limits.overlayBytes = .kibibytes(2)
    limits.overlayAge = drawn.overlayAge
    limits.flushAge = drawn.flushAge
    limits.tailEntries = drawn.tailEntries
    limits.windowBytes = ByteCount(drawn.windowBytes.rawValue / 4)
  }
}

import Raft
import Replica
import StateMachine
import Units

/// The faults and limits that a seed draws before a run begins. Faults are injected every 20 to 120
/// ms. Each rate is a probability per injection in thousandths, and is zero for kinds that the seed
/// omitted.
struct FaultMix: Sendable {
  var nodes = 3
  var duration = TimeSpan.seconds(8)
  var kinds: FaultKinds = []
  var rates = [UInt64](repeating: 0, count: FaultKind.allCases.count)
  /// The delay of a message, in microseconds.
  var delay: ClosedRange<UInt64> = 100...2_000
  /// The duration of a sync, in microseconds.
  var sync: ClosedRange<UInt64> = 100...2_000
  /// The duration of a write, flush or checkpoint of the store, in microseconds.
  var storeWork: ClosedRange<UInt64> = 20...4_000
  var segmentSize = 16_384
  var ringSlots = 128
  /// The clock guard is off, so that jumps reach the leader's comparison and the state machine. A
  /// guarded node would ignore them for longer than a run lasts.
  var limits: ReplicaLimits = {
    var limits = ReplicaLimits()
    limits.guardsClock = false
    return limits
  }()
  /// Whether the names of the initial nodes are registered with the leader.
  var recordsMembers = true
  /// The rate of client calls, in thousandths of the full rate. Many seeds have few calls, with
  /// more time between them.
  var load = 1_000
  /// How many out of 1,000 leases a worker loses after receiving them.
  var drops: UInt64 = 20
  /// The offsets of the initial nodes' wall clocks. If empty, they are drawn at random.
  var skews: [TimeSpan] = []
  /// Whether faults affect only one follower, in which case the leader must not change.
  var isSteady = false
  /// How many out of 1,000 injections target the current leader.
  var leaderBias: UInt64 = 0
  /// Whether clients continue for seconds after the faults, so that nodes must catch up under load.
  var staysBusy = false
  /// Whether a client sends large batches. Few seeds do this, because a batch costs as much as all
  /// other calls together.
  var imports = false
  /// Whether groups of clients use durable consumers. Few seeds do this, because it doubles the
  /// cost of a run.
  var consumes = false
  /// Whether operators run flows and interfere with them.
  var hasFlows = false
  var sendsPulses = false
  /// Whether the cluster stays at the previous machine version, as it does during an upgrade.
  var keepsVersion = false
  /// Nil unless this is a liveness run.
  var liveness: LivenessPlan?
  /// The time from the end of the faults until clients stop starting calls.
  var busyDuration: TimeSpan { staysBusy ? .seconds(6) : .milliseconds(1_500) }

  func rate(_ kind: FaultKind) -> UInt64 { rates[kind.rawValue] }

  /// Sets the rate of a kind of fault. Zero removes the kind from the mix.
  mutating func set(_ kind: FaultKind, _ rate: UInt64) {
    rates[kind.rawValue] = rate
    if rate > 0 { kinds.insert(kind) } else { kinds.remove(kind) }
  }

  /// Removes all faults and shortens the intervals, for directed tests.
  mutating func removeFaults() {
    for kind in FaultKind.allCases { set(kind, 0) }
    limits.overload = OverloadLimits()
    drops = 0
    load = 1_000
    recordsMembers = false
    isSteady = false
    leaderBias = 0
    staysBusy = false
    imports = false
    consumes = false
    hasFlows = false
    sendsPulses = false
    limits.foundingVersion = StateMachine.newestVersion
    limits.overlayAge = .milliseconds(20)
    limits.flushAge = .milliseconds(200)
    limits.tailEntries = 8
  }
}

extension FaultMix {
  /// Draws the mix from the seed. Each kind has its own generator, so that adding or removing one
  /// does not change the others.
  init(seed: UInt64, _ options: SimulatorOptions) {
    var generator = SeededGenerator(seed: seed)
    nodes = [3, 3, 3, 5, 5, 4, 6, 7][Int(generator.below(8))]
    duration = .milliseconds(Int64(generator.draw(3_000...10_000)))
    delay = 50...generator.draw(200...8_000)
    sync = 50...generator.draw(200...12_000)
    storeWork = 20...generator.draw(200...4_000)
    segmentSize = [12_288, 16_384, 32_768][Int(generator.below(3))]
    ringSlots = Int(generator.draw(16...256))
    drawLimits(&generator)
    load = [1_000, 500, 300, 200, 100][Int(generator.below(5))]
    for kind in FaultKind.allCases { draw(kind, seed, options) }
    var character = SeededGenerator(seed: ~seed)
    leaderBias = [0, 0, 200, 500][Int(character.below(4))]
    if character.below(12) == 0, (options.nodes ?? 3) >= 3 { makeSteady(options) }
    limits.replayEntries = Int(character.draw(4...200))
    staysBusy = character.below(4) == 0
    drawPacing(&character)
    consumes = seed % 15 == 3
    imports = seed % 16 == 5
    hasFlows = seed % 16 == 13 || options.hasFlows
    keepsVersion = seed % 16 == 14
    if seed % 8 == 6 { limits.foundingVersion = StateMachine.oldestVersion }
    // Flows cost about as much as a larger cluster under a full load, so they take its place.
    if hasFlows { (nodes, load) = (3, 100) }
    // Otherwise, every large batch would get a segment of its own.
    if imports { segmentSize = 65_536 }
    if let nodes = options.nodes { self.nodes = nodes }
    if let duration = options.duration { self.duration = duration }
    load = load * options.load / 1_000
    sendsPulses = !kinds.isDisjoint(
      with: FaultKinds([.busyLoop, .hungLoop, .stuckConnection, .latePulse]))
    if options.checksLiveness { planLiveness(seed, options) }
    options.adjust(&self)
  }

  /// The faults that may affect the one follower of a steady run.
  static let steadyKinds = FaultKinds([
    .kill, .absence, .pause, .oneWay, .isolation, .flapping, .slowSync, .stall, .powerLoss,
    .tornSector, .earlyFlush, .interruptedSnapshot, .busyLoop,
  ])

  private mutating func makeSteady(_ options: SimulatorOptions) {
    isSteady = true
    delay = 50...min(delay.upperBound, 1_000)
    sync = 50...min(sync.upperBound, 2_000)
    for kind in FaultKind.allCases where !FaultMix.steadyKinds.contains(kind) { set(kind, 0) }
    for kind in [FaultKind.oneWay, .isolation, .kill]
    where rate(kind) == 0 && !options.without.contains(kind) {
      set(kind, 20)
    }
  }

  private mutating func drawLimits(_ generator: inout SeededGenerator) {
    // The age is sometimes so long that a snapshot arrives while changes are waiting.
    let age = Int64(generator.draw(5...400))
    limits.overlayAge = .milliseconds(age % 4 == 0 ? age * 10 : age)
    limits.flushAge = .milliseconds(Int64(generator.draw(100...4_000)))
    limits.tailEntries = Int(generator.draw(4...100))
    limits.windowBytes = ByteCount(generator.draw(1_000...100_000))
    limits.logReadBytes = Int(generator.draw(200...4_000))
    limits.batchCommands = Int(generator.draw(1...20))
    limits.applyCommands = Int(generator.draw(1...40))
    limits.entriesInFlight = Int(generator.draw(1...4))
    limits.storeReads = Int(generator.draw(1...4))
    limits.digestInterval = 64
    limits.replaceAfter = .seconds(2)
    limits.raft.inflightMessages = [2, 8, 256][Int(generator.below(3))]
    limits.raft.appendEntries = [1, 3, 64, 4_096][Int(generator.below(4))]
    limits.raft.catchUpEntries = Int(generator.draw(4...64))
    // With these limits, the few clients of a run are enough to overload the leader.
    guard age % 5 == 0 else { return }
    (limits.overload.window, limits.overload.congestedWindows) = (.milliseconds(1), 1)
    limits.overload.minWaiting = 4
    (limits.overload.startWait, limits.overload.targetWait) = (.zero, .zero)
  }

  /// Draws pacing limits that are low enough for the few clients of a run to reach each of them.
  private mutating func drawPacing(_ generator: inout SeededGenerator) {
    limits.pacing.heavyLoad = [40, 400, 4_000][Int(generator.below(3))]
    limits.pacing.overlayChanges = [4, 64, 1_000, 1_000][Int(generator.below(4))]
    limits.pacing.grants = [0, 1, 2, 12][Int(generator.below(4))]
    limits.pacing.isOn = limits.pacing.grants > 0
  }

  /// Draws whether the run has this kind of fault, as about one seed in three does, and its rate.
  private mutating func draw(_ kind: FaultKind, _ seed: UInt64, _ options: SimulatorOptions) {
    var generator = SeededGenerator(seed: seed ^ UInt64(kind.rawValue + 1) << 48)
    let isDrawn = generator.below(100) < FaultMix.chance(kind)
    let rate = generator.draw(FaultMix.range(kind))
    guard isDrawn || options.with.contains(kind), !options.without.contains(kind) else { return }
    set(kind, rate)
  }

  /// Returns how many out of 100 seeds have this kind of fault.
  private static func chance(_ kind: FaultKind) -> UInt64 {
    switch kind {
    case .kill, .powerLoss, .loss, .reordering, .tornSector: 60
    case .syncError, .fullDisk, .blackout, .wipe, .readError, .clockJump, .foreigner: 20
    case .busyLoop, .hungLoop, .stuckConnection, .latePulse: 20
    case .wrongClocks: 10
    case .earlierData: 15
    default: 33
    }
  }

  private static func range(_ kind: FaultKind) -> ClosedRange<UInt64> {
    switch kind {
    case .kill, .powerLoss: 5...50
    case .absence: 50...300
    case .blackout: 1...8
    case .pause: 5...40
    case .loss: 1...60
    case .duplication, .replay: 1...50
    case .corruption: 1...30
    case .reordering: 50...1_000
    case .slowLink: 5...40
    case .oneWay, .isolation, .split, .bridge, .chain, .ring: 5...40
    case .flapping: 5...30
    case .falseSuspicion: 5...60
    case .skew: 1...1_000
    case .drift: 1...1_000
    case .clockJump, .wrongClocks: 1...20
    case .slowSync, .stall: 5...30
    case .syncError, .fullDisk, .readError: 1...10
    case .tornSector: 100...1_000
    case .flippedBody, .flippedHeader: 2...20
    case .earlyFlush: 20...150
    case .wipe: 2...12
    case .addMember, .removeMember, .replaceMember: 5...30
    case .transfer: 5...40
    case .upgrade: 10...80
    case .interruptedSnapshot: 100...600
    case .foreigner: 1...30
    case .busyLoop, .hungLoop, .stuckConnection: 5...25
    case .latePulse: 50...600
    case .earlierData: 50...400
    case .lostLargePackets, .mixedLinks, .limpingLoop, .slowLogWrite, .slowLogRead, .slowStateWrite,
      .slowStateRead, .slowCluster:
      0...0
    }
  }
}

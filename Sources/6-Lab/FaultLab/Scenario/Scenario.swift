public import Units

/// The content of a scenario file: a cluster, a load, the faults and their times, and the limits
/// that must hold.
///
/// A run creates the cluster, puts it under load, and then performs the steps `tries` times. After
/// each try, all faults are undone and the cluster must recover.
public struct Scenario: Hashable, Sendable {
  /// The file's name without its suffix.
  public var name = ""
  public var path = ""
  public var about = ""
  public var nodes = 3
  public var network = Network.loopback
  public var disk = Disk.plain
  public var tries = 1
  /// The duration of the load before the first step.
  public var warmUp = TimeSpan.seconds(1)
  /// The minimum duration of one try, measured from its start.
  public var length = TimeSpan.seconds(2)
  /// How long the cluster may take to recover after a try.
  public var recovery = TimeSpan.seconds(30)
  /// How often the nodes flush their state, or nil for their default.
  public var flushInterval: TimeSpan?
  public var loads: [Load] = []
  /// How long the load's attempts may continue without contact after their session has expired.
  public var withoutContact = TimeSpan.zero
  /// Whether the load's executions must never start twice.
  public var startsOnce = false
  /// The line numbers of the statements `network` and `disk`, or 0 if they are absent.
  public var networkLine = 0
  public var diskLine = 0
  /// The line number of the last `load stock`, or 0 if there is none.
  public var stockLine = 0
  /// The steps, sorted by time. Steps at the same time stay in the order of their lines.
  public var steps: [Step] = []
  public var limits: [Limit] = []

  public init() {}

  /// Whether nodes get their own clocks, which differ from this machine's.
  var setsClocks: Bool { steps.contains { $0.action.needsFakeClock } }

  /// The indexes of the nodes that run a worker for `load commands`.
  var workerNodes: [Int] {
    loads.flatMap { load -> [Int] in if case .commands(let nodes) = load { nodes } else { [] } }
  }

  /// How nodes reach each other.
  public enum Network: String, Hashable, Sendable, CaseIterable {
    /// All nodes are on 127.0.0.1, each with its own port.
    case loopback
    /// Each node has its own network namespace on a bridge, so packets can be dropped.
    case namespaces
    /// Each node is behind a proxy that knows which node connects, so bytes can be delayed, dropped
    /// or corrupted.
    case proxies
  }

  public enum Disk: Hashable, Sendable {
    /// An ordinary directory.
    case plain
    /// A separate ext4 file system on a loop device, whose power can be cut.
    case ext4(ByteCount)
    /// A separate tmpfs, which can be filled up. Nothing on it is ever synced.
    case memory(ByteCount)
  }

  /// Clients and workers that use the cluster during the whole run.
  public enum Load: Hashable, Sendable {
    /// Enqueues through Carillon's client in an open loop. All rates are per second.
    /// Payloads are padded to `bytes`, and each execution waits for `delay` before it may start.
    case enqueue(rate: Int, bytes: Int = 0, delay: TimeSpan = .zero)
    /// Carillon clients in a closed loop: each sends its next enqueue after the previous response.
    case closed(clients: Int)
    /// Enqueues through stock Python gRPC in an open loop.
    case stock(rate: Int)
    /// Workers that complete the enqueued executions after holding each lease for `holding`. If
    /// `dying` is not zero, each worker dies at that interval with all its leases, and another
    /// replaces it.
    case workers(Int, holding: TimeSpan, dying: TimeSpan)
    /// A schedule that fires every second.
    case schedule
    /// Shell commands, which the real workers of these nodes run.
    case commands(nodes: [Int])
    /// Compare-and-set on job definitions.
    case define(rate: Int)
    /// Linearizable reads, at this rate at every node.
    case read(rate: Int)
    /// Publishes events, and has a subscriber that reads all events.
    case publish(rate: Int)
    /// A durable consumer of each mode for the published events, and a replay into each.
    case consumers

    /// Whether this load has workers that die.
    var isDying: Bool { if case .workers(_, _, let dying) = self { dying > .zero } else { false } }

    /// Whether this load's acknowledged writes are known while the run is in progress.
    var writes: Bool {
      switch self {
      case .enqueue, .closed, .define, .publish: true
      case .stock, .workers, .schedule, .commands, .read, .consumers: false
      }
    }
  }

  public struct Step: Hashable, Sendable {
    /// The time since the start of the try.
    public var time: TimeSpan
    public var action: Action
    public var line: Int
    /// The step as it is written in the file.
    public var text: String
  }

  /// An upper bound on a statistic.
  public struct Limit: Hashable, Sendable {
    public var statistic: Statistic
    /// In milliseconds if the statistic is a time, and otherwise a count.
    public var maximum: Double
    /// How many times the run's median latency is added to `maximum`, to allow for the machine's speed.
    public var writes = 0
    /// How many times `maximum` includes the longest delay of the scenario's `slow-disk` steps.
    public var syncs = 0
    public var line: Int

    func bound(in statistics: Statistics) -> Double {
      maximum + Double(writes) * (statistics.latencyP50 ?? 0)
    }
  }

  /// A value that a run measures and that a scenario may limit.
  public enum Statistic: String, Hashable, Sendable, CaseIterable {
    case gapP50 = "gap-p50"
    case gapP99 = "gap-p99"
    case gapMax = "gap-max"
    /// The longest time between two starts of one scheduled job of `load commands`.
    case startGap = "start-gap"
    case errors
    case lost
    case doubled
    /// Leases that a worker lost before finishing, so that their executions were granted again.
    case leasesLost = "leases-lost"
    case lateP99 = "late-p99"
    case missed
    /// The time from a try's first fault until there is a leader.
    case leaderMax = "leader-max"
    /// Leader changes beyond those that each try's faults explain.
    case leaderChanges = "leader-changes"
    /// The highest latency of a write, measured from the time at which it was due.
    case slowest

    public var isTime: Bool {
      switch self {
      case .gapP50, .gapP99, .gapMax, .startGap, .lateP99, .leaderMax, .slowest: true
      case .errors, .lost, .doubled, .leasesLost, .missed, .leaderChanges: false
      }
    }
  }
}

/// Selects the nodes of a step. They are looked up when the step runs.
public enum Selector: Hashable, Sendable, CustomStringConvertible {
  case leader
  /// The first node by name that is not the leader.
  case follower
  case followers
  case all
  /// The nodes of the most recent step in this try that selected any.
  case victim
  /// One node, drawn at random.
  case any
  case node(Int)
  /// The harness's clients. Valid only as the end of a link.
  case clients

  public var description: String {
    switch self {
    case .leader: "leader"
    case .follower: "follower"
    case .followers: "followers"
    case .all: "all"
    case .victim: "victim"
    case .any: "any"
    case .node(let index): "n\(index + 1)"
    case .clients: "clients"
    }
  }
}

/// The action of a step. Lasting faults are undone by `undo` and at the end of the try. Link faults
/// are also undone by `heal`.
public enum Action: Hashable, Sendable {
  // Processes.
  case kill(Selector)
  case stop(Selector)
  case start(Selector)
  case restart(Selector)
  case pause(Selector)
  case resume(Selector)
  /// Alternately stops the thread of the node's event loop and lets it run.
  case limp(Selector, stopped: TimeSpan, running: TimeSpan)
  case failpoint(Selector, String)
  /// Restarts the node with a failpoint armed. Only random faults use it.
  case restartArmed(Selector, String)
  case rollingRestart
  case rollingUpgrade
  /// Starts this many processes that only consume CPU time.
  case burn(Int)
  // Links, from the first selector to the second, or in both directions.
  case cut(Selector, Selector, bothWays: Bool)
  case isolate(Selector)
  case lose(percent: Int, Selector, Selector, bothWays: Bool)
  /// Silently drops the packets that are larger than `bytes`.
  case mtu(bytes: Int, Selector, Selector, bothWays: Bool)
  case flap(Selector, Selector, bothWays: Bool, every: TimeSpan)
  case proxy(ProxyFault, Selector, Selector, bothWays: Bool)
  case heal
  // Clocks.
  case clock(Selector, offset: TimeSpan)
  /// Changes the clock's rate, in thousandths: 1,100 is a tenth too fast.
  case drift(Selector, permille: Int)
  // Disks.
  case fillDisk(Selector)
  case freeDisk(Selector)
  /// Delays each sync by the duration, or by a random time between it and `upTo`.
  case slowDisk(Selector, TimeSpan, upTo: TimeSpan? = nil)
  case hangDisk(Selector, HungCalls)
  /// Makes every sync fail, or only the next one.
  case failDisk(Selector, isOnce: Bool)
  case powerCut(Selector)
  case corrupt(Selector, FileClass, Damage)
  case wipe(Selector)
  // The cluster itself.
  /// Transfers leadership to a node, which must then become the leader. If nil, the leader chooses
  /// its successor.
  case transfer(to: Selector?)
  case remove(Selector)
  case add
  // The harness.
  case undo
  /// Waits until all nodes are voters and up.
  case whole(within: TimeSpan)
  /// Waits until a node is the leader and a majority agrees.
  case led(within: TimeSpan)
  case random(RandomMix)

  /// The calls that hang. The raw values are also those of `CSlowDisk.h`.
  public enum HungCalls: String, Hashable, Sendable, CaseIterable {
    case stateReads = "state-reads"
    case stateWrites = "state-writes"
    case all
  }

  public enum FileClass: String, Hashable, Sendable, CaseIterable {
    /// A segment of the log, or the ring of headers.
    case log
    /// A table file of the state store.
    case state
    /// The store's MANIFEST file, which lists the tables. `current` is the CURRENT file, which
    /// names the MANIFEST.
    case manifest
    case current
    case identity
  }

  /// How a file is damaged.
  public enum Damage: String, Hashable, Sendable, CaseIterable {
    /// One bit is inverted.
    case bit
    /// A block of 4 KiB is zeroed, as if it had never been written.
    case zeros
    /// The file is truncated at a random offset.
    case cut
    /// A block of 4 KiB is overwritten with data from elsewhere in the same file.
    case misplaced
  }

  /// Faults drawn from a seed.
  public struct RandomMix: Hashable, Sendable {
    public var kinds: [Kind]
    public var every: ClosedRange<Int64>
    public var duration: TimeSpan

    public enum Kind: String, Hashable, Sendable, CaseIterable {
      case kill
      case stop
      case pause
      case cut
      case oneWay = "one-way"
      case isolate
      case flap
      case lose
      case transfer
      case stall
      case delay
      case throttle
      case swallow
      case reset
      case corruptBytes = "corrupt-bytes"
      case slow = "slow-disk"
      case failDisk = "fail-disk"
      case fillDisk = "fill-disk"
      case powerCut = "power-cut"
      case corrupt
      case wipe
      case failpoint
      case clock
      case drift
      /// A member is removed, and an empty node replaces it.
      case replace
      // These faults affect all nodes, and are injected after all other faults have been undone.
      case rollingRestart = "rolling-restart"
      case rollingUpgrade = "rolling-upgrade"
      case stopAll = "stop-all"
      case killAll = "kill-all"
      case powerCutAll = "power-cut-all"

      /// Whether this kind of fault affects the whole cluster.
      var affectsAll: Bool {
        switch self {
        case .rollingRestart, .rollingUpgrade, .stopAll, .killAll, .powerCutAll: true
        default: false
        }
      }

      /// Whether this kind of fault may affect several nodes at once.
      var mayAffectSeveral: Bool {
        switch self {
        case .kill, .stop, .pause, .isolate, .slow, .powerCut, .delay, .lose: true
        default: false
        }
      }

      var network: Scenario.Network? {
        switch self {
        case .cut, .oneWay, .isolate, .flap, .lose: .namespaces
        case .stall, .delay, .throttle, .swallow, .reset, .corruptBytes: .proxies
        default: nil
        }
      }

      var disk: Action.DiskNeed? {
        switch self {
        case .fillDisk: .memory
        case .powerCut, .powerCutAll: .ext4
        default: nil
        }
      }
    }
  }
}

/// What a proxy does to the bytes of one direction of one link.
public enum ProxyFault: Hashable, Sendable {
  case delay(TimeSpan)
  case throttle(bytesPerSecond: Int)
  /// Connections stay open but no data gets through, as with a half-open connection.
  case stall
  /// New connections are accepted and never answered.
  case swallow
  /// All connections of the link are reset at once.
  case reset
  /// One in this many bytes is corrupted.
  case corrupt(oneIn: Int)

  /// The kind of fault, without its strength.
  public enum Kind: Hashable, Sendable {
    case delay
    case throttle
    case stall
    case swallow
    case reset
    case corrupt
  }

  var kind: Kind {
    switch self {
    case .delay: .delay
    case .throttle: .throttle
    case .stall: .stall
    case .swallow: .swallow
    case .reset: .reset
    case .corrupt: .corrupt
    }
  }
}

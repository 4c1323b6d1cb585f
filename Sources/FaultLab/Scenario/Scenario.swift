public import Units

/// The content of a scenario file: a cluster, a load, what goes wrong and when, and what must hold.
///
/// A run makes the cluster, puts it under load, and then goes through the steps `tries` times; after
/// each time everything is undone and the cluster must become whole again.
public struct Scenario: Hashable, Sendable {
  /// The file's name without its suffix.
  public var name = ""
  public var path = ""
  public var about = ""
  public var nodes = 3
  public var network = Network.loopback
  public var disk = Disk.plain
  public var tries = 1
  /// Load before the first step.
  public var warmUp = TimeSpan.seconds(1)
  /// How long one try lasts at least, from its first step's time zero.
  public var length = TimeSpan.seconds(2)
  /// How long the cluster may take to be whole again after a try.
  public var recovery = TimeSpan.seconds(30)
  public var loads: [Load] = []
  /// How much longer than their session the load's attempts go on without contact.
  public var withoutContact = TimeSpan.zero
  /// Whether the load's executions must never start twice.
  public var startsOnce = false
  /// Lines of the statements `network` and `disk`; 0 without them.
  public var networkLine = 0
  public var diskLine = 0
  /// Line of the last `load stock`; 0 without one.
  public var stockLine = 0
  /// Sorted by time. Steps at the same time stay in the order of their lines.
  public var steps: [Step] = []
  public var limits: [Limit] = []

  public init() {}

  /// Whether nodes get clocks of their own, which do not agree with this machine's.
  var setsClocks: Bool { steps.contains { $0.action.setsClocks } }

  /// How nodes reach each other.
  public enum Network: String, Hashable, Sendable, CaseIterable {
    /// 127.0.0.1, a port each.
    case loopback
    /// A network namespace each, on a bridge: packets can be lost.
    case namespaces
    /// Through our proxies, one for each node, which know which node connects: bytes can be late,
    /// lost or wrong.
    case proxies
  }

  public enum Disk: Hashable, Sendable {
    /// A directory.
    case plain
    /// An ext4 of its own on a loop file: its power can be cut.
    case ext4(ByteCount)
    /// A tmpfs of its own: it can be full, and nothing on it is ever synced.
    case memory(ByteCount)
  }

  /// Clients and workers that use the cluster during the whole run.
  public enum Load: Hashable, Sendable {
    /// Enqueues through our client in the open loop; `rate` is per second, as below.
    case enqueue(rate: Int)
    /// Our clients in the closed loop: each sends its next enqueue after the answer.
    case closed(clients: Int)
    /// Enqueues through stock Python gRPC in the open loop.
    case stock(rate: Int)
    /// Workers that complete what is enqueued, after they have held the lease for `holding`. If
    /// `dying` is not zero, each dies that often with all its leases, and another takes its place.
    case workers(Int, holding: TimeSpan, dying: TimeSpan)
    /// A schedule that is due every second.
    case schedule
    /// Compare-and-set on job definitions.
    case define(rate: Int)
    /// Linearizable reads, at this rate at every node.
    case read(rate: Int)
    /// Publishes events, and has a subscriber that reads all events.
    case publish(rate: Int)
    /// A durable consumer of each mode for the published events, and a replay into each.
    case consumers

    /// Whether its workers die.
    var isDying: Bool { if case .workers(_, _, let dying) = self { dying > .zero } else { false } }

    /// Whether its acknowledged writes are known while the run goes on.
    var writes: Bool {
      switch self {
      case .enqueue, .closed, .define, .publish: true
      case .stock, .workers, .schedule, .read, .consumers: false
      }
    }
  }

  public struct Step: Hashable, Sendable {
    /// From the try's beginning.
    public var time: TimeSpan
    public var action: Action
    public var line: Int
    /// As the file says it.
    public var text: String
  }

  /// The upper bound of a figure.
  public struct Limit: Hashable, Sendable {
    public var statistic: Statistic
    /// Milliseconds where the figure is a time, else a count.
    public var maximum: Double
    public var line: Int
  }

  /// What a run measures and a scenario may bound.
  public enum Statistic: String, Hashable, Sendable, CaseIterable {
    case gapP50 = "gap-p50"
    case gapP99 = "gap-p99"
    case gapMax = "gap-max"
    case errors
    case lost
    case doubled
    /// Leases that a worker held and did not keep to the end: their executions were granted again.
    case leasesLost = "leases-lost"
    case lateP99 = "late-p99"
    case missed
    /// From a try's first fault to a node that leads.
    case leaderMax = "leader-max"
    /// Beyond the changes that each try's faults explain.
    case leaderChanges = "leader-changes"
    /// The longest time of one write from when it was due.
    case slowest

    public var isTime: Bool {
      switch self {
      case .gapP50, .gapP99, .gapMax, .lateP99, .leaderMax, .slowest: true
      case .errors, .lost, .doubled, .leasesLost, .missed, .leaderChanges: false
      }
    }
  }
}

/// The nodes of a step, which are looked up when the step runs.
public enum Selector: Hashable, Sendable, CustomStringConvertible {
  case leader
  /// One that does not lead, the first by name.
  case follower
  case followers
  case all
  /// The nodes of the last step in this try that had any.
  case victim
  /// One node, drawn at random.
  case any
  case node(Int)
  /// Our clients, for links only.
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

/// What a step does. Lasting faults are undone by `undo` and at the end of the try; those of links
/// also by `heal`.
public enum Action: Hashable, Sendable {
  // Processes.
  case kill(Selector)
  case stop(Selector)
  case start(Selector)
  case restart(Selector)
  case pause(Selector)
  case resume(Selector)
  case failpoint(Selector, String)
  /// Restarts the node with a failpoint armed. Only random faults use it.
  case restartArmed(Selector, String)
  case rollingRestart
  case rollingUpgrade
  /// Starts so many processes that only use up processor time.
  case burn(Int)
  // Links, from the first to the second, or both ways.
  case cut(Selector, Selector, bothWays: Bool)
  case isolate(Selector)
  case lose(percent: Int, Selector, Selector, bothWays: Bool)
  case flap(Selector, Selector, bothWays: Bool, every: TimeSpan)
  case proxy(ProxyFault, Selector, Selector, bothWays: Bool)
  case heal
  // Clocks.
  case clock(Selector, offset: TimeSpan)
  /// Thousandths: 1,100 is a tenth too fast.
  case drift(Selector, permille: Int)
  // Disks.
  case fillDisk(Selector)
  case freeDisk(Selector)
  case slowDisk(Selector, TimeSpan)
  /// Every sync fails, or only the next one.
  case failDisk(Selector, isOnce: Bool)
  case powerCut(Selector)
  case corrupt(Selector, FileClass, Damage)
  case wipe(Selector)
  // The cluster itself.
  /// To a node, which must then lead; nil: the leader chooses.
  case transfer(to: Selector?)
  case remove(Selector)
  case add
  // The lab.
  case undo
  /// Waits until all nodes are voters and up.
  case whole(within: TimeSpan)
  /// Waits until a node leads and a majority agrees.
  case led(within: TimeSpan)
  case random(RandomMix)

  public enum FileClass: String, Hashable, Sendable, CaseIterable {
    /// A segment of the log, or the ring of headers.
    case log
    /// A table of the state.
    case state
    /// The store's MANIFEST file, which lists the tables; `current` is CURRENT, which names the
    /// MANIFEST.
    case manifest
    case current
    case identity
  }

  /// How a file is damaged.
  public enum Damage: String, Hashable, Sendable, CaseIterable {
    /// One bit is inverted.
    case bit
    /// A block of 4 KiB is zeros, as one that was never written.
    case zeros
    /// The file is truncated somewhere.
    case cut
    /// A block of 4 KiB holds what belongs to another place of the same file.
    case misplaced
  }

  /// Faults drawn from a seed.
  public struct RandomMix: Hashable, Sendable {
    public var kinds: [Kind]
    public var every: ClosedRange<Int64>
    public var span: TimeSpan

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
      /// A member is removed, and an empty node comes in its place.
      case replace
      // These affect all nodes, after all other faults were undone.
      case rollingRestart = "rolling-restart"
      case rollingUpgrade = "rolling-upgrade"
      case stopAll = "stop-all"
      case killAll = "kill-all"
      case powerCutAll = "power-cut-all"

      /// Whether it affects the whole cluster.
      var affectsAll: Bool {
        switch self {
        case .rollingRestart, .rollingUpgrade, .stopAll, .killAll, .powerCutAll: true
        default: false
        }
      }

      /// Whether it may affect several nodes at one moment.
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
  /// Connections stay open and nothing comes through: half open.
  case stall
  /// New connections are accepted and never answered.
  case swallow
  /// All connections of the link are reset at once.
  case reset
  /// One byte in so many is wrong.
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

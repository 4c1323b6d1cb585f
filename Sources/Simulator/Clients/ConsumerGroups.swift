import Checkers
import Messages
import StateMachine
import Units

/// A durable consumer of each mode, the clients that share it, and the publisher of their events.
struct ConsumerGroups {
  struct Group {
    let mode: ConsumerObservation.Mode
    /// The offsets that its members have received.
    var received: [UInt64] = []
    /// The id of its replay, while that runs.
    var replay: String?
    var hasReplayed = false
    var isDrained = false

    var name: String { mode.rawValue }
  }

  struct Member {
    let group: Int
    /// 0 is the operator, who creates the consumer, replays into it and watches it drain.
    var number = 0

    var process: UInt32 { UInt32(300 + 10 * group + number) }
  }

  enum Event {
    case begin
    case publish
    case fetch(Member)
    case reply(Member, ConsumerObservation.Reply, [DeliveryMark])
    case operate(Member)
  }

  /// What a member has asked for.
  enum Call {
    case create
    case plan
    case deliver(DeliveryPlan)
    case reply(ConsumerObservation.Reply, [DeliveryMark])
    case countReplay
    case startReplay
    case getReplay
    case getConsumer
    case listDeadLetters
  }

  static let event = "order.placed"
  /// The filter's bound. The publisher's other markers begin at half of it, above the workload's.
  static let minMarker: UInt64 = 2_000_000_000
  static let timeout = TimeSpan.milliseconds(250)

  /// Empty until the cluster's machine version has consumers.
  var groups: [Group] = []
  var published: UInt64 = 0
  var isPublishing = false
  var lastOffset: UInt64 = 0
}

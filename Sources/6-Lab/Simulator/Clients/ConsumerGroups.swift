import Checkers
import Messages
import StateMachine
import Units

/// One durable consumer for each mode, the clients that share each consumer, and the publisher of
/// their events.
struct ConsumerGroups {
  struct Group {
    let mode: ConsumerObservation.Mode
    /// The offsets that the group's members have received.
    var received: [UInt64] = []
    /// The ID of the group's replay while it is running.
    var replay: String?
    var hasReplayed = false
    var isDrained = false

    var name: String { mode.rawValue }
  }

  struct Member {
    let group: Int
    /// Member 0 is the operator, which creates the consumer, starts the replay and waits for the
    /// consumer to drain.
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

  /// A request that a member has made.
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
  /// The lowest marker that the filter selects. The publisher's other markers start at half of this
  /// value, which is above the workload's markers.
  static let minMarker: UInt64 = 2_000_000_000
  static let timeout = TimeSpan.milliseconds(250)

  /// Empty until `beginConsumers`.
  var groups: [Group] = []
  var published: UInt64 = 0
  var isPublishing = false
  var lastOffset: UInt64 = 0
}

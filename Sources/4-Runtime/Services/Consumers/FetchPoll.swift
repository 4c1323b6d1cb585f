internal import Definitions
internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import StateMachine
internal import Units

/// Implements `Fetch`: responds with the first available deliveries, or with none when the wait is
/// over.
final class FetchPoll: GroupMember {
  let call: NodeCall
  let method = Methods.ConsumerService.fetch
  private let node: Node
  private let request: FetchRequest
  /// The call's group, or nil once the call has ended.
  private var group: ConsumerGroup?
  private var timer: Scheduled<Void>?
  private var isExpired = false
  private var hasLooked = false

  private static let defaultCount = 100
  private static let maxWait = TimeSpan.seconds(300)
  /// How long a call without a wait lets the leader scan past events that belong to other
  /// consumers.
  private static let maxSearch = TimeSpan.seconds(10)

  init(_ call: NodeCall, _ node: Node) throws(Failure) {
    self.call = call
    self.node = node
    request = try FetchRequest(decoding: call.request)
    guard request.count <= DeliveryPlan.maxCount else {
      throw Refusal.outOfRange(
        "count", value: Int64(request.count), minimum: 0, maximum: Int64(DeliveryPlan.maxCount)
      ).clientFailure
    }
    guard wait >= .zero, wait <= FetchPoll.maxWait else {
      throw Refusal.durationOutOfRange("wait", value: wait, maximum: FetchPoll.maxWait)
        .clientFailure
    }
  }

  private var wait: TimeSpan { request.wait ?? .zero }

  var isReady: Bool { group != nil }
  var demand: Int {
    group == nil ? 0 : request.count == 0 ? FetchPoll.defaultCount : Int(request.count)
  }

  func start(in groups: ConsumerGroups) throws(Failure) {
    group = try groups.join(self, consumer: request.consumer)
    call.onCancel { [self] _ in
      close()
      call.release()
    }
    // A delivery that starts at the last moment needs time to reach the client.
    let left = call.deadline - node.turn.now
    let limit = max(left - .milliseconds(500), .microseconds(left.microseconds / 2))
    let duration = min(wait == .zero ? FetchPoll.maxSearch : wait, limit)
    timer = node.turn.eventLoop.assumeIsolated().scheduleTask(
      in: .microseconds(duration.microseconds)
    ) {
      [self] in
      isExpired = true
      // However short the wait is, the call receives the events that are already available.
      if hasLooked, group?.isServing(self) == false { receive(FetchResponse()) }
    }
  }

  func receive(_ share: FetchResponse) {
    guard group != nil, isExpired || share.gap != nil || !share.deliveries.isEmpty else { return }
    close()
    call.respond(share.encoded(), at: node.appliedPosition)
  }

  func foundNothing(liveOffset: UInt64?) {
    hasLooked = true
    if wait == .zero { isExpired = true }
    receive(FetchResponse())
  }

  func fail(_ failure: Failure) {
    guard group != nil else { return }
    close()
    call.fail(failure, at: node.appliedPosition)
  }

  private func close() {
    timer?.cancel()
    timer = nil
    group?.remove(self)
    group = nil
  }
}

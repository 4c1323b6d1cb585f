internal import Definitions
internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// A call that waits for a consumer's events.
protocol GroupMember: AnyObject {
  var call: NodeCall { get }
  var method: Messages.Method { get }
  /// The number of deliveries that the member can currently accept.
  var demand: Int { get }
  /// Whether a new round should include this member.
  var isReady: Bool { get }

  /// Gives the member its share of a finished round. The share may be empty.
  func receive(_ share: FetchResponse)
  /// Reports that nothing can be delivered. `liveOffset` is set if the reason is that all events
  /// have been read.
  func foundNothing(liveOffset: UInt64?)
  /// Ends the call and leaves the group.
  func fail(_ failure: Failure)
}

/// Serves the calls that wait for one consumer. Each round reads events, commits their delivery and
/// distributes them. Only one round runs at a time, so the next round covers all the demand that
/// has built up in the meantime.
///
/// Safety does not depend on this class: a delivery that reaches no client is repeated after its
/// deadline.
final class ConsumerGroup {
  let id: RecordID
  private let name: String
  private let node: Node
  private let groups: ConsumerGroups
  /// The members, with the most recently served at the end.
  private var members: [any GroupMember] = []
  /// The members whose deliveries are being committed.
  private var served: [any GroupMember] = []
  private var watches: [WatchID] = []
  private var isRunning = false
  private var needsRound = false
  private var lastEmptyRound = Monotonic.zero
  private var timer: Scheduled<Void>?

  static let maxMembers = 1_000
  private static let maxMembersPerRound = 64

  init(_ id: RecordID, named name: String, _ node: Node, in groups: ConsumerGroups) throws(Failure)
  {
    (self.id, self.name, self.node, self.groups) = (id, name, node, groups)
    watches = [
      node.watch(execution: id) { [weak self] _ in self?.wake() },
      node.watchEvents { [weak self] _, _ in self?.wakeForEvents() },
    ].compactMap(\.self)
    guard watches.count == 2 else {
      for watch in watches { node.unwatch(watch) }
      throw ConsumerGroups.busy
    }
  }

  func add(_ member: any GroupMember) throws(Failure) {
    guard members.count < ConsumerGroup.maxMembers else { throw ConsumerGroups.busy }
    members.append(member)
    wake()
  }

  func remove(_ member: any GroupMember) {
    members.removeAll { $0 === member }
    guard members.isEmpty, !watches.isEmpty else { return }
    for watch in watches { node.unwatch(watch) }
    watches = []
    timer?.cancel()
    groups.remove(id)
  }

  func isServing(_ member: any GroupMember) -> Bool { served.contains { $0 === member } }

  func failAll(_ failure: Failure) { for member in members { member.fail(failure) } }

  // MARK: Rounds

  func wake() {
    needsRound = true
    guard !isRunning else { return }
    isRunning = true
    node.turn.atEnd { [self] in plan() }
  }

  /// Starts a round for new events, which often belong to other consumers. To keep idle consumers
  /// cheap on a busy cluster, all groups together run at most a thousand empty rounds a second.
  private func wakeForEvents() {
    guard timer == nil else { return }
    let pause = lastEmptyRound + .milliseconds(Int64(max(5, groups.count))) - node.turn.now
    guard pause > .zero else { return wake() }
    timer = node.turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(pause.microseconds))
    {
      [self] in
      timer = nil
      wake()
    }
  }

  private func plan() {
    needsRound = false
    let waiting = members.filter(\.isReady)
    let chosen = waiting.prefix(ConsumerGroup.maxMembersPerRound).filter(isPermitted)
    guard !chosen.isEmpty else { return endRound(again: !waiting.isEmpty) }
    let demand = min(chosen.reduce(0) { $0 + $1.demand }, DeliveryPlan.maxCount)
    let liveOffset = node.readMachine { [id] in $0.liveOffset(ofConsumer: id) }
    let request = FetchRequest(consumer: id.text, count: UInt32(demand))
    node.query(Query(.deliveryPlan, request.encoded()), .stale, for: nil) { [self] answer in
      guard let bytes = result(of: answer) else { return }
      guard let plan = DeliveryPlan(bytes) else {
        lastEmptyRound = node.turn.now
        for member in waiting { member.foundNothing(liveOffset: liveOffset) }
        return endRound(again: false)
      }
      // Events delivered to a call that has ended would be stuck until their deadline.
      guard chosen.allSatisfy(\.isReady) else { return endRound(again: true) }
      served = chosen
      node.submit(Command(CommandHeader(.deliver), body: plan.command), for: nil) { [self] answer in
        served = []
        guard let receipt = result(of: answer) else { return }
        share(plan.response(to: receipt), among: chosen)
        endRound(again: true)
      }
    }
  }

  /// Distributes the deliveries round-robin, so that every member gets work.
  private func share(_ response: FetchResponse, among chosen: [any GroupMember]) {
    let takers = chosen.filter { $0.demand > 0 && isPermitted($0) }
    guard !takers.isEmpty else { return }
    var shares = takers.map { _ in FetchResponse() }
    shares[0].gap = response.gap
    var left = response.deliveries[...]
    var open = Array(takers.indices)
    while !left.isEmpty, !open.isEmpty {
      for index in open {
        if let delivery = left.popFirst() { shares[index].deliveries.append(delivery) }
      }
      open.removeAll { shares[$0].deliveries.count >= takers[$0].demand }
    }
    for (member, share) in zip(takers, shares) {
      if !share.deliveries.isEmpty, let index = members.firstIndex(where: { $0 === member }) {
        members.append(members.remove(at: index))
      }
      member.receive(share)
    }
  }

  /// Ends the member's call and returns false if it has lost its permissions or its consumer was
  /// deleted.
  private func isPermitted(_ member: any GroupMember) -> Bool {
    do throws(Failure) {
      if try groups.consumer(name, for: member) == id { return true }
      member.fail(Refusal.notFound(.consumer, name: name).clientFailure)
    } catch {
      member.fail(error)
    }
    return false
  }

  private func result(of answer: NodeAnswer) -> Bytes? {
    do throws(Failure) {
      return try answer.result.get()
    } catch {
      failAll(error)
      endRound(again: false)
      return nil
    }
  }

  private func endRound(again: Bool) {
    isRunning = false
    if again || needsRound, !members.isEmpty { wake() }
  }
}

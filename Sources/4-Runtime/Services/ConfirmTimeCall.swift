internal import GRPC
internal import Logging
internal import Messages
internal import NIOCore
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `ConfirmTime` with two commands. The first makes the nodes follow their system clocks. The
/// second sets the cluster's time back, but only once those clocks agree, because the median of the old
/// readings would move the time forward again. Repeating the call is harmless.
struct ConfirmTimeCall {
  private let call: NodeCall
  private let node: Node
  private let response: ConfirmTimeResponse

  static func start(_ call: NodeCall, _ context: ServiceContext) {
    let node = context.node
    do throws(Failure) {
      let request = try ConfirmTimeRequest(decoding: call.request)
      try context.checkVersion(of: call.request, Methods.ClusterService.confirmTime)
      let previous = max(node.wallClock, node.readMachine { $0.time } ?? .epoch)
      let work = ConfirmTimeCall(
        call: call, node: node,
        response: ConfirmTimeResponse(previousTime: previous, time: Node.wallClock))
      work.compareSystemClocks {
        guard !request.validateOnly else { return work.respond() }
        work.submit(ConfirmTimeCommand().encoded()) {
          work.awaitAgreement(until: node.turn.now + .seconds(5))
        }
      }
    } catch {
      call.fail(error, at: node.appliedPosition)
    }
  }

  /// Fails the call unless a majority of the voters' system clocks agree with this node's. The replica
  /// cannot check that, because it sees only guarded times.
  private func compareSystemClocks(then next: @escaping () -> Void) {
    let voters = node.status().members.filter { $0.role == .voter || $0.role == .leaving }
    let (sent, tolerance) = (Node.wallClock, TimeSpan.milliseconds(500))
    var (missing, differing) = (voters.count, [String]())
    func arrived(_ time: Instant, from voter: NodeID) {
      if time < sent - tolerance || time > Node.wallClock + tolerance {
        differing.append(node.name(of: voter))
      }
      missing -= 1
      guard missing == 0 else { return }
      if 2 * differing.count < voters.count { return next() }
      fail(because: "the clocks of \(Findings.list(differing.sorted())) differ or cannot be read")
    }
    for voter in voters {
      guard voter.id != node.id else {
        arrived(sent, from: voter.id)
        continue
      }
      node.callMember(
        voter.id, Methods.ClusterService.getStatus, GetStatusRequest(local: true).encoded(),
        for: call, deadline: node.turn.now + Diagnosis.memberPatience
      ) { arrived((try? ClusterStatus(decoding: $0.get()))?.time ?? .epoch, from: voter.id) }
    }
  }

  private func fail(because reason: String) {
    let text = """
      cannot confirm the clock of the leader \(node.options.name), because \(reason): check the \
      nodes with 'clusterctl doctor', and try again
      """
    call.fail(Failure(.failedPrecondition, .notReady, text), at: node.appliedPosition)
  }

  private func awaitAgreement(until deadline: Monotonic) {
    guard !call.isEnded else { return call.release() }
    if node.isClockAgreed { return rewindIfAhead() }
    guard node.isLeading, node.turn.now < deadline else {
      return fail(because: "a majority of the voters has not followed it")
    }
    node.turn.eventLoop.assumeIsolated().scheduleTask(in: .milliseconds(20)) {
      awaitAgreement(until: deadline)
    }
  }

  private func rewindIfAhead() {
    let now = node.wallClock
    guard let stamp = node.readMachine({ $0.time }), stamp > now + .seconds(1) else {
      return respond()
    }
    node.query(Query(.earlyRuns, ConfirmTimeCommand(rewindingTo: now).encoded()), for: call) {
      guard case .success(let command) = $0.result else { return call.finish($0) }
      submit(command) {
        node.logger.notice(
          "the cluster's time was set back", metadata: ["from": "\(stamp)", "to": "\(now)"])
        respond()
      }
    }
  }

  private func submit(_ body: Bytes, then next: @escaping () -> Void) {
    node.submit(Command(node.header(.confirmTime, for: call), body: body), for: call) {
      if case .success = $0.result { next() } else { call.finish($0) }
    }
  }

  private func respond() { call.respond(response.encoded(), at: node.appliedPosition) }
}

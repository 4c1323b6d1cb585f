internal import GRPC
internal import Logging
internal import Messages
internal import NIOCore
internal import Node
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
      guard !request.validateOnly else { return work.respond() }
      work.submit(ConfirmTimeCommand().encoded()) {
        work.awaitAgreement(until: node.turn.now + .seconds(5))
      }
    } catch {
      call.fail(error, at: node.appliedPosition)
    }
  }

  private func awaitAgreement(until deadline: Monotonic) {
    guard !call.isEnded else { return call.release() }
    if node.isClockAgreed { return rewindIfAhead() }
    guard node.isLeading, node.turn.now < deadline else {
      let text = """
        the clock of \(node.options.name) does not agree with a majority of the voters: find the wrong \
        clocks with 'clusterctl doctor', correct them, and try again
        """
      return call.fail(Failure(.failedPrecondition, .notReady, text), at: node.appliedPosition)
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

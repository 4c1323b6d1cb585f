internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Enables access control, and reports which callers it would lock out.
extension AccessService {
  private static let maxReported = 1_000

  func enable(_ call: NodeCall) {
    do throws(Failure) {
      let header = try context.header(.enableAccess, call, Methods.AccessService.enableAccess)
      let command = Command(header, body: call.request)
      // A retry must not be rejected because of something that happened after the first call.
      if node.access.isOn { return context.submit(command, call) }
      ClusterService(context: context).gather(false, for: call) { status in
        if let obstacle = AccessService.obstacles(in: status).first, !node.access.isOn {
          return call.fail(obstacle, at: node.appliedPosition)
        }
        context.submit(command, call)
      }
    } catch {
      call.fail(error, at: node.appliedPosition)
    }
  }

  /// Returns the reasons why access control cannot be enabled.
  static func obstacles(in status: ClusterStatus) -> [Failure] {
    // A member has an uptime only if it reported its own status.
    let voters = status.members.filter(\.voter)
    let answering = voters.count { $0.uptime != nil }
    // Without this check the command would stay in the log and take effect whenever the voters
    // return.
    guard answering > voters.count / 2 else {
      let why = "only \(answering) of \(voters.count) voters are responding: start the others first"
      return [Failure(.failedPrecondition, .quorumAtRisk, why)]
    }
    return status.members.compactMap { member in
      guard member.role != .announced, member.transport != .tls,
        Address(member.address)?.isLoopback != true
      else { return nil }
      let why =
        member.uptime == nil
        ? "is not responding, so it may accept unencrypted connections: start it or remove it"
        : """
        accepts unencrypted connections: restart it with --tls-directory and without \
        --allow-plaintext
        """
      return Failure(
        .failedPrecondition, .plaintextMember, "node \(member.name) at \(member.address) \(why)")
    }
  }

  /// Collects the report from all members, because each node knows only its own callers.
  func report(to call: NodeCall) {
    var report = AccessReport(enabled: node.access.isOn)
    if !report.enabled { report.callers = node.refusedCallers }
    func answer() {
      report.callers = AccessService.summed(report.callers)
      call.respond(report.encoded(), at: node.appliedPosition)
    }
    if call.requester.isForwarded || report.enabled { return answer() }
    report.workers = Array(node.refusedWorkers.prefix(AccessService.maxReported))
    let others = node.status().members.filter { $0.id != node.id }
    var missing = others.count + 1
    func received() {
      missing -= 1
      if missing == 0 { answer() }
    }
    ClusterService(context: context).gather(false, for: call) { status in
      let tooOld = context.refusal(of: [], Methods.AccessService.enableAccess)
      report.obstacles = (tooOld.map { [$0] } ?? AccessService.obstacles(in: status)).map(\.message)
      received()
    }
    for other in others {
      node.callMember(
        other.id, Methods.AccessService.getAccessReport, [], for: call,
        deadline: node.turn.now + .seconds(2)
      ) { reply in
        if let theirs = try? AccessReport(decoding: reply.get()) {
          report.callers += theirs.callers
        } else {
          report.silentNodes.append(other.name)
        }
        received()
      }
    }
  }

  /// Merges the rows into one per principal and host, with the busiest first.
  private static func summed(_ rows: [AccessReport.Caller]) -> [AccessReport.Caller] {
    let sums = Dictionary(grouping: rows) { [$0.principal, $0.peer] }.values.map { rows in
      AccessReport.Caller(
        principal: rows[0].principal, peer: rows[0].peer,
        methods: Set(rows.flatMap(\.methods)).sorted(), calls: rows.reduce(0) { $0 + $1.calls },
        openStreams: rows.reduce(0) { $0 + $1.openStreams })
    }
    return Array(sums.sorted { ($1.calls, $0.peer) < ($0.calls, $1.peer) }.prefix(maxReported))
  }
}

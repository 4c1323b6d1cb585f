internal import Messages
internal import Node
internal import Scheduler
internal import StateMachine
internal import Units

/// Implements `Release`. It counts the overdue scheduled runs first, because the leader handles
/// them as soon as the command is applied. Like a forecast, it counts in steps.
struct ReleaseCall {
  private let call: NodeCall
  private let context: ServiceContext
  private let command: Command
  private let now: Instant

  static func start(_ call: NodeCall, _ context: ServiceContext) {
    let node = context.node
    do throws(Failure) {
      let header = try context.header(.release, call, Methods.ClusterService.release)
      let command = Command(header, body: call.request)
      guard node.heldSince != nil else { return context.submit(command, call) }
      ReleaseCall(call: call, context: context, command: command, now: node.wallClock)
        .count(try ScheduleScan(filter: ""), Scheduler(), sum: 0)
    } catch {
      call.fail(error, at: node.appliedPosition)
    }
  }

  private func count(_ scan: ScheduleScan, _ scheduler: Scheduler, sum: UInt64) {
    guard !call.isEnded else { return call.release() }
    guard !scan.isAtEnd else {
      let count = AnswerWarnings(ReleaseResponse.self) { $0.dueTimes = sum }
      return context.submit(command, call, warnings: count)
    }
    var scan = scan
    let principal = call.requester.principal.name
    guard let part = context.node.readMachine({ scan.part(of: $0, dueBy: now, for: principal) }),
      let zones = context.node.readMachine({ $0.zones })
    else { return call.fail(ServiceContext.busy) }
    let isAccepted = context.node.runOffLoop(bytes: 1 << 20) { [now] in
      var scheduler = scheduler
      let found = scheduler.countUndecided(of: part, now: now, zones: zones)
      return (scheduler, found)
    } then: { [scan] scheduler, found in
      count(scan, scheduler, sum: sum + found)
    }
    if !isAccepted { call.fail(ServiceContext.busy) }
  }
}

internal import Messages
internal import Node
internal import Queries
internal import Scheduler
internal import Sealing
internal import StateMachine
internal import Units

/// Implements `Release`. It counts the overdue scheduled runs first, because the leader handles
/// them as soon as the command is applied. Like a forecast, it counts in steps.
struct ReleaseCall {
  private let call: NodeCall
  private let context: ServiceContext
  private let command: Command
  private let now: Instant
  private let loss: Instant?

  private static let maxListed = 1_000

  static func start(_ call: NodeCall, _ context: ServiceContext) {
    let node = context.node
    do throws(Failure) {
      let header = try context.header(.release, call, Methods.ClusterService.release)
      let command = Command(header, body: call.request)
      guard let backup = node.heldSince else { return context.submit(command, call) }
      // Every job with a secret would fail at once.
      let missing = node.readMachine { $0.secretKeys.map(\.id) }?.first {
        !node.keyRing.ids.contains($0)
      }
      if let missing {
        throw Failure.keyProblem(
          """
          \(node.options.name) lacks key \(missing), which encrypts the secrets: restore the backup again with \
          its recovery key, give the nodes the key file, or replace the lost key as the manual describes
          """)
      }
      let (now, loss) = (node.wallClock, try ReleaseRequest(decoding: call.request).lossTime)
      if let loss, loss < backup || loss > now {
        throw Failure.field(
          "loss_time", .fieldInvalid,
          "\(loss) is not between the backup (\(backup)) and now (\(now)): check the date and time zone"
        )
      }
      ReleaseCall(call: call, context: context, command: command, now: now, loss: loss)
        .count(try ScheduleScan(filter: ""), Scheduler(), sum: ReleaseResponse())
    } catch {
      call.fail(error, at: node.appliedPosition)
    }
  }

  private func count(_ scan: ScheduleScan, _ scheduler: Scheduler, sum: ReleaseResponse) {
    guard !call.isEnded else { return call.release() }
    guard !scan.isAtEnd else {
      let count = AnswerWarnings(ReleaseResponse.self) {
        ($0.dueTimes, $0.possibleRunCount) = (sum.dueTimes, sum.possibleRunCount)
        $0.possibleRuns = sum.possibleRuns
      }
      return context.submit(command, call, warnings: count)
    }
    var scan = scan
    let principal = call.requester.principal.name
    guard let part = context.node.readMachine({ scan.part(of: $0, dueBy: now, for: principal) }),
      let zones = context.node.readMachine({ $0.zones })
    else { return call.fail(ServiceContext.busy) }
    let isAccepted = context.node.runOffLoop(bytes: 1 << 20) { [now, loss] in
      var scheduler = scheduler
      let found = scheduler.undecided(of: part, through: now, zones: zones)
      let possible = loss.map { scheduler.undecided(of: part, through: $0, zones: zones) } ?? found
      return (scheduler, found, possible)
    } then: { [scan] scheduler, found, possible in
      var sum = sum
      for runs in found { sum.dueTimes += runs.count }
      for runs in possible { sum.possibleRunCount += runs.count }
      let listed = context.node.readMachine { machine in
        possible.prefix(Self.maxListed - sum.possibleRuns.count).map {
          ReleaseResponse.PossibleRuns(
            job: machine.outlook(ofSchedule: $0.schedule.id)?.name ?? "",
            schedule: $0.schedule.name,
            count: $0.count, firstTime: $0.times.lowerBound, lastTime: $0.times.upperBound)
        }
      }
      guard let listed else { return call.fail(ServiceContext.busy) }
      sum.possibleRuns += listed
      count(scan, scheduler, sum: sum)
    }
    if !isAccepted { call.fail(ServiceContext.busy) }
  }
}

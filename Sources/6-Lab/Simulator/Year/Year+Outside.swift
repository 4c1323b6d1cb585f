import Checkers
import Messages
import Queries
import StateMachine
import Units

/// The work that no worker does: a job that cron starts, and a program that consumes events.
extension Year {
  static let consumer = "feed"

  /// Cron runs its job whatever the cluster's state is.
  func runCron() {
    let job = YearJob.watched
    while nextCronRun <= now {
      defer { nextCronRun = nextCronRun + .hours(job.period) }
      guard !has(.stoppedCron) else { continue }
      var report = ReportRunRequest(
        job: job.name, runId: "\(nextCronRun.seconds)", host: job.hosts[0], startTime: nextCronRun,
        duration: .zero)
      if has(.failingUnderCron) {
        report.exitCode = 1
      } else {
        history.successes.append((nextCronRun, job.name, job.hosts[0]))
      }
      spool.append(report)
    }
  }

  func reportCronRuns() {
    guard !has(.lowDisk), !has(.clockAhead) else { return }
    for report in spool { request(.reportRun, report) }
    spool = []
  }

  func createConsumer() {
    let consumer = Consumer(name: Year.consumer, filter: EventFilter(names: ["order.*"]))
    request(.createConsumer, CreateConsumerRequest(consumer: consumer))
  }

  /// A broken consumer gives up on an event every 30 hours.
  func consume() {
    guard has(.deadLetters), !has(.lowDisk), !has(.clockAhead),
      now >= (history.deadLetters.last?.time ?? .epoch) + .hours(30)
    else { return }
    request(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "order.placed")]))
    let fetch = FetchRequest(consumer: Year.consumer, count: 10)
    for _ in 0..<100 {
      guard let plan = node.answer(.deliveryPlan, fetch).flatMap({ DeliveryPlan($0) }) else {
        return
      }
      let marks = plan.response(to: apply(.deliver, plan.command)).deliveries.map {
        DeliveryMark(offset: $0.event?.offset ?? 0, token: $0.token)
      }
      guard !marks.isEmpty else { continue }
      request(.reject, RejectRequest(consumer: Year.consumer, marks: marks, final: true))
      return history.deadLetters.append((now, Year.consumer))
    }
  }
}

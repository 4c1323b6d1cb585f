import Definitions
import Messages
import StateMachine
import Units

extension JobDay {
  static func scan(job: RecordID) -> StoreRead {
    .scan(
      Keys.starting(with: Keys.key(.jobDay, job)), reversed: false, limit: Int(kept), bytes: 1 << 20
    )
  }
}

extension StateMachine {
  private static let maxSummedJobs = 2_000

  func listJobDays(_ request: ListJobDaysRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    var slots = jobs.order
    if !request.job.isEmpty {
      guard let slot = jobs.slot(nameOrID: request.job), visibility.shows(job: jobs[job: slot].id)
      else { throw .notFound("job", request.job) }
      slots = [slot]
    }
    slots = slots.filter { isListed($0, in: request.module, visibility) }
    let summed = slots.prefix(StateMachine.maxSummedJobs)
    let note =
      summed.count < slots.count ? ListNote(stoppedEarly: true, scanned: UInt64(summed.count)) : nil
    guard !summed.isEmpty else { return .answer(ListJobDaysResponse().encoded()) }
    let lastDays = summed.map { jobs[job: $0].counts.statistics.history.lastDay }
    let reads = summed.map { JobDay.scan(job: jobs[job: $0].id) }
    let oldest = max(JobDay.number(of: time), JobDay.kept) - JobDay.kept + 1
    return .read(
      reads,
      QueryRun { found in
        var sums: [UInt64: JobDay] = [:]
        for (last, records) in zip(lastDays, found) where last.number >= oldest {
          sums[last.number, default: JobDay()].add(last)
          for stored in records {
            var record = RecordReader(stored.value)
            let day = JobDay(from: &record)
            // Ignore the last day here, because it may have been written to the store since the
            // query began.
            if (oldest..<last.number).contains(day.number) {
              sums[day.number, default: JobDay()].add(day)
            }
          }
        }
        let days = sums.values.sorted { $0.number < $1.number }
        return .answer(ListJobDaysResponse(days: days.map(\.message), note: note).encoded())
      })
  }
}

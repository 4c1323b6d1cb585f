import Definitions
import Messages
public import StateMachine
public import Units

extension StateMachine {
  /// Returns the typical duration of an attempt of the job, or nil until an attempt has completed.
  public func usualDuration(ofJob id: RecordID) -> TimeSpan? {
    jobs.slot(of: id).flatMap { jobs[job: $0].counts.statistics.usualDuration }
  }

  func listOutcomes(_ request: ListOutcomesRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    var (job, current) = (RecordID.none, outcomes)
    if !request.job.isEmpty {
      guard let slot = jobs.slot(nameOrID: request.job), visibility.shows(job: jobs[job: slot].id)
      else { throw .notFound("job", request.job) }
      (job, current) = (jobs[job: slot].id, jobs[job: slot].counts.statistics.minute)
    } else if visibility.isLimited {
      throw Failure(
        .permissionDenied, .permissionDenied,
        """
        reading the outcomes of the whole cluster requires the viewer role for all jobs: \
        specify a job
        """)
    }
    let first = max(
      OutcomeMinute.oldest(at: time), OutcomeMinute.number(of: request.startTime ?? .epoch))
    guard current.number != 0, current.number >= first else {
      return .answer(ListOutcomesResponse().encoded())
    }
    let reads: [StoreRead] = (first / 60...current.number / 60).map { hour in
      .scan(
        Keys.starting(with: Keys.key(.outcomes, hour, job.rawValue)), reversed: false, limit: 60,
        bytes: 1 << 20)
    }
    return .read(
      reads,
      QueryRun { [current] found in
        let stored = found.joined().map { stored in
          var record = RecordReader(stored.value)
          return OutcomeMinute(from: &record)
        }
        // Ignore the current minute here, because it may have been written to the store since the
        // query began.
        let minutes = stored.filter { (first..<current.number).contains($0.number) } + [current]
        return .answer(ListOutcomesResponse(minutes: minutes.map(\.message)).encoded())
      })
  }
}

import Definitions
import Queries
public import StateMachine
import Units

extension StateMachine {
  /// Limits the time of one step, and the events of one entry.
  private static let maxReviewsPerCommand = 200

  /// Returns the command that answers the oldest `HealthReview`s, or nil if there are none.
  public func diagnoseJobs() -> Command? {
    guard hasUnreviewedJobs else { return nil }
    let watches = notificationState.watches
    var (command, reader) = (RecordHealthCommand(), HealthReader(at: time))
    for (_, id) in watches.unreviewed.map({ (watches[$0].reviews[0].serial, $0) }).sorted(by: <) {
      guard command.items.count < Self.maxReviewsPerCommand else { break }
      for review in watches[id].reviews {
        let diagnosis = jobs.slot(of: id).map {
          self.diagnosis(
            of: $0, review.history, isAfterFailure: review.end?.state.isFailure == true, &reader)
        }
        command.items.append((id, review.serial, diagnosis ?? JobDiagnosis()))
      }
    }
    return Command(CommandHeader(.recordHealth), body: command.encoded())
  }
}

internal import Definitions
internal import Messages
internal import Node
internal import Queries
internal import Scheduler
internal import StateMachine
internal import Units

extension ServiceContext {
  /// Rejects a request to skip a time at which the schedule does not run, because the caller would
  /// believe that a run will be skipped. Any skip can be undone, since an edit may have left a skip
  /// at a time that is no longer scheduled.
  func dueTimeCheck(of command: Command) -> StateCheck? {
    guard let request = try? SkipDueTimesRequest(decoding: command.body), !request.undo,
      (1...StateMachine.maxSkipped).contains(request.dueTimes.count),
      let schedule = node.readMachine({ $0.schedule(named: request.schedule) }),
      let zones = node.readMachine({ $0.zones })
    else { return nil }
    return { done in
      checkOffLoop(bytes: command.body.count, then: done) {
        guard let stray = StrayTime(among: request.dueTimes, of: schedule, zones: zones) else {
          return nil
        }
        let nearest = stray.nearest.map(\.shortText)
        let remedy =
          nearest.isEmpty
          ? "it has no upcoming runs"
          : """
          the nearest \(nearest.count == 1 ? "run is" : "runs are") at \
          \(nearest.joined(separator: " and "))
          """
        var failure = Failure.field(
          "due_times[\(stray.place)]", .fieldInvalid,
          "the schedule has no run at \(request.dueTimes[stray.place].shortText): \(remedy)")
        failure.metadata = [Failure.Entry("nearest", nearest.joined(separator: ","))]
        return failure
      }
    }
  }
}

extension Instant {
  /// The time in RFC 3339 format, without a fraction if it is a whole second.
  var shortText: String {
    microseconds % 1_000_000 == 0 ? "\(description.dropLast(8))Z" : description
  }
}

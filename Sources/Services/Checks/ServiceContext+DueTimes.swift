internal import Messages
internal import Node
internal import Scheduler
internal import StateMachine
internal import Units

extension ServiceContext {
  /// Refuses to skip a time at which the schedule is not due: the caller would believe that a run is
  /// left out. Any time can be taken back, since an edit may have left one that is no due time.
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
          ? "it has none to come"
          : "the nearest \(nearest.count == 1 ? "is" : "are") \(nearest.joined(separator: " and "))"
        var failure = Failure.field(
          "due_times[\(stray.place)]", .fieldInvalid,
          "\(request.dueTimes[stray.place].shortText) is no due time of this schedule: \(remedy)")
        failure.metadata = [Failure.Entry("nearest", nearest.joined(separator: ","))]
        return failure
      }
    }
  }
}

extension Instant {
  /// RFC 3339, without the fraction of a whole second.
  var shortText: String {
    microseconds % 1_000_000 == 0 ? "\(description.dropLast(8))Z" : description
  }
}

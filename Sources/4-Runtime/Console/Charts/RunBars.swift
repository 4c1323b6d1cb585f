import Messages
import Units

/// A small chart of a job's recent runs, for a table row. A bar's height shows the duration. A
/// cross marks a failure and a dash marks a cancellation, so that colour is not the only indicator.
enum RunBars {
  private static let maxBars = 12
  private static let maxHeight: Int64 = 18

  /// - Parameter runs: oldest first.
  static func html(_ runs: [JobSummary.Run]) -> HTML {
    let runs = runs.suffix(maxBars)
    guard let newest = runs.last else { return "" }
    let longest = runs.compactMap(\.duration).max()
    var (shapes, sums) = (HTML(), [String]())
    // One path for each outcome keeps a list of fifty jobs small.
    for outcome in RunOutcome.allCases {
      let own = runs.enumerated().filter { RunOutcome($0.element.state) == outcome }
      guard !own.isEmpty else { continue }
      var (bars, marks) = ("", "")
      for (index, run) in own {
        let left = (maxBars - runs.count + index) * 8 + 1
        let share = (run.duration?.milliseconds ?? 0) * maxHeight
        bars += "M\(left) 18h6v-\(max(3, share / max(1, longest?.milliseconds ?? 0)))h-6z"
        if outcome == .failed { marks += "M\(left + 1) 20l4 4m0-4-4 4" }
        if outcome == .cancelled { marks += "M\(left + 1) 22h4" }
      }
      shapes += #"<path class="\#(outcome.look)" d="\#(bars)"/>"#
      if !marks.isEmpty { shapes += #"<path class="mark \#(outcome.look)" d="\#(marks)"/>"# }
      sums.append("\(own.count) \(outcome.rawValue)")
    }
    let text =
      "\(sums.joined(separator: ", ")); latest \(RunOutcome(newest.state).rawValue)"
      + (longest.map { "; longest \($0.brief)" } ?? "")
    return
      #"<svg class="runs" viewBox="0 0 96 25" role="img"><title>\#(text)</title>\#(shapes)</svg>"#
  }
}

/// The outcomes that charts distinguish. Bars are stacked in this order, from the bottom.
enum RunOutcome: String, CaseIterable {
  case failed, cancelled, completed

  init(_ state: Execution.State) {
    self = state == .completed ? .completed : state == .cancelled ? .cancelled : .failed
  }

  var look: String { self == .completed ? "done" : self == .failed ? "failed" : "quiet" }

  var term: String {
    self == .failed ? FilterText.unsuccessful : "state = \(rawValue.uppercased())"
  }
}

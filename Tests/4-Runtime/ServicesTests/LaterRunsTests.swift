import Messages
import Testing
import Units

@testable import Services

/// Which later run has done the work of one that failed or was cancelled.
@Suite struct LaterRunsTests {
  /// Reads runs, oldest first, such as `failed eu@1 {"a":1}`. They are numbered from 1. The words are a
  /// state, `SCHEDULE@DAY`, `backfill`, `triggered`, `on:HOST`, `from:NUMBER` for a rerun, and a payload.
  private static func runs(_ text: String) -> [Execution] {
    var runs: [Execution] = []
    for (index, line) in text.split(separator: "; ").enumerated() {
      var run = Execution(id: "\(index + 1)")
      run.endTime = .epoch
      for word in line.split(separator: " ").map(String.init) {
        let parts = word.split { ":@".contains($0) }.map(String.init)
        switch parts[0] {
        case "failed": (run.state, run.deadLetter) = (.failed, true)
        case "dismissed": run.state = .failed
        case "done": run.state = .completed
        case "running": (run.state, run.endTime) = (.running, nil)
        case "triggered": run.origin = .manual
        case "cancelled": run.state = .cancelled
        case "backfill": run.due?.backfill = "B"
        case "on": run.placement = Placement(required: parts[1])
        case "from":
          run.origin = .requeue
          let old = (Int(parts[1]) ?? 0) - 1
          (run.requeuedFrom, runs[old].requeuedAs, runs[old].deadLetter) = (parts[1], run.id, false)
        case _ where word.hasPrefix("{"): run.payload = Bytes(word.utf8)
        default:
          run.origin = .schedule
          run.due = DueTime(
            schedule: parts[0], dueTime: .epoch + .hours(24) * (Int64(parts[1]) ?? 0))
        }
      }
      runs.append(run)
    }
    return runs
  }

  /// The runs, and the warning before the first one's rerun.
  private static let cases: [(String, Warning.Code?)] = [
    ("failed", nil),
    ("failed; done", .laterSuccess),
    (#"failed {"r":0,"s":1}; done {"s":1}"#, .laterSuccess),
    (#"failed {"r":1}; done"#, .otherSuccess),
    (#"dismissed {"r":1}; done"#, .otherSuccess),
    ("failed; done on:web1", .otherSuccess),
    (#"failed eu@1 {"r":1}; done us@1 {"r":2}"#, .otherSuccess),
    (#"failed eu@1 {"r":1}; done eu@2 {"r":3}; done us@2 {"r":2}"#, .laterSuccess),
    (#"failed eu@1 {"r":1}; done {"r":1}"#, .laterSuccess),
    ("failed weekday@5; done weekend@6", .laterSuccess),
    ("failed eu@1; failed eu@2; done eu@1 from:1", .laterSuccess),
    ("failed eu@1; failed eu@2; done eu@2 from:2", .laterSuccess),
    ("failed; failed; done from:1", .laterSuccess),
    (#"failed {"r":1}; done {"r":2} from:1"#, .laterSuccess),
    ("failed eu@2; done eu@1 backfill", nil),
    (#"failed eu@1 {"r":1}; done eu@2 triggered {"r":2}"#, .otherSuccess),
    (#"failed {"r":1}; cancelled {"r":1}; done"#, .otherSuccess),
    (#"failed {"r":1}; done; cancelled {"r":1} from:1"#, .otherSuccess),
    ("failed \(event(1)); done \(event(1, #","replayed":true"#))", .laterSuccess),
    ("failed \(event(1)); done \(event(2))", .otherSuccess),
    (#"failed eu@1 triggered {"r":2}; done eu@2 {"r":1}"#, .otherSuccess),
    ("cancelled eu@1; running eu@2", nil),
    (#"cancelled eu@1 {"r":1}; done"#, .otherSuccess),
  ]

  private static func event(_ id: Int, _ more: String = "") -> String {
    #"{"event":"e","id":"\#(id)","offset":\#(id),"time":"t","source":"s"\#(more),"payload":{}}"#
  }

  private func warning(_ text: String, isOwed: Bool = false) -> Warning.Code? {
    let runs = Self.runs(text)
    return LaterRuns(
      earlier: runs[0], isOwed: isOwed,
      defaults: JobParameters.members(of: Bytes(#"{"r":0}"#.utf8)) ?? [],
      completed: runs.filter { $0.state == .completed }
    ).warning?.code
  }

  @Test(arguments: cases) func onlyTheSameWorkReplacesARun(text: String, code: Warning.Code?) {
    #expect(warning(text) == code)
  }

  @Test func noRunReplacesAnOwedTime() {
    #expect(warning("failed eu@1; failed eu@2; done eu@3", isOwed: true) == .otherSuccess)
  }
}

import Messages
import Testing
import Units

@testable import Services

/// Which later run has done the work of one that failed or was cancelled.
@Suite struct RecentRunsTests {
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

  private static let schema = Bytes(#"{"properties":{"r":{"x-variable":true,"default":0}}}"#.utf8)

  /// The runs, the one to requeue or `list` if uncertain, and the warning before the first's rerun.
  private static let cases: [(String, String?, Warning.Code?)] = [
    ("failed", "1", nil),
    ("failed; done", nil, .laterSuccess),
    (#"failed {"r":0,"s":1}; done {"s":1}"#, nil, .laterSuccess),
    (#"failed {"r":1}; done"#, "1", .otherSuccess),
    (#"dismissed {"r":1}; done"#, nil, .otherSuccess),
    ("failed; done on:web1", "list", .otherSuccess),
    (#"failed eu@1 {"r":1}; done us@1 {"r":2}"#, "1", .otherSuccess),
    (#"failed eu@1 {"r":1}; done eu@2 {"r":3}; done us@2 {"r":2}"#, nil, .laterSuccess),
    (#"failed eu@1 {"r":1}; done {"r":1}"#, nil, .laterSuccess),
    ("failed weekday@5; done weekend@6", nil, .laterSuccess),
    ("failed eu@1; failed eu@2; done eu@1 from:1", "2", .laterSuccess),
    ("failed eu@1; failed eu@2; done eu@2 from:2", "list", .laterSuccess),
    ("failed; failed; done from:1", "2", .laterSuccess),
    (#"failed {"r":1}; done {"r":2} from:1"#, nil, .laterSuccess),
    ("failed eu@2; done eu@1 backfill", "1", nil),
    ("failed eu@1 backfill; done eu@2 backfill", "1", .otherSuccess),
    (#"failed eu@1 {"r":1}; done eu@2 triggered {"r":2}"#, "1", .otherSuccess),
    (#"failed {"r":1}; cancelled {"r":1}; done"#, "1", .otherSuccess),
    (#"failed {"r":1}; done; cancelled {"r":1} from:1"#, "3", .otherSuccess),
    ("failed \(event(1)); done \(event(1, #","replayed":true"#))", nil, .laterSuccess),
    ("failed \(event(1)); done \(event(2))", "1", .otherSuccess),
    (#"failed eu@1 triggered {"r":2}; done eu@2 {"r":1}"#, "1", .otherSuccess),
    ("cancelled", nil, nil),
    ("cancelled eu@1", "1", nil),
    ("cancelled eu@1; running eu@2", nil, nil),
    ("cancelled eu@1; cancelled eu@1 from:1", "2", nil),
    (#"cancelled eu@1 {"r":1}; done"#, "1", .otherSuccess),
  ]

  private static func event(_ id: Int, _ more: String = "") -> String {
    #"{"event":"e","id":"\#(id)","offset":\#(id),"time":"t","source":"s"\#(more),"payload":{}}"#
  }

  private func recent(_ text: String, isDated: Bool = false) -> RecentRuns {
    var job = Job(name: "a")
    job.payloadSchema = Self.schema
    var runs = RecentRuns(Self.runs(text) + Self.runs(text), of: job)
    runs.isDated = isDated
    return runs
  }

  private func step(_ runs: RecentRuns) -> String? {
    runs.advice.map { $0.nextCommand.split(separator: " ") }.map {
      String($0[$0[2] == "list" ? 2 : 3])
    }
  }

  @Test(arguments: cases)
  func onlyTheSameWorkReplacesARun(text: String, undone: String?, warning: Warning.Code?) {
    #expect(step(recent(text)) == undone)
    #expect(recent(text).warning(aboutRepeating: "1")?.code == warning)
  }

  @Test func jobThatUsesItsDateOwesEachDate() {
    let runs = recent("failed eu@1; failed eu@2; done eu@3", isDated: true)
    #expect(step(runs) == "2" && runs.undone.count == 2)
    #expect(runs.warning(aboutRepeating: "1")?.code == .otherSuccess)
  }

  @Test func unreadRunsPermitNoClaim() {
    var (old, many) = (recent(#"failed {"r":1}; done"#), recent("failed; done"))
    (old.oldestSuccess, many.hasAllDeadLetters) = ("2", false)
    #expect(step(old) == "list" && step(many) == "list")
  }
}

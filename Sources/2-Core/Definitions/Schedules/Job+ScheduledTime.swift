public import Messages
import Units

extension Job {
  /// Whether a command of a job, or of a job that it runs, mentions `CARILLON_DUE`. This only prompts the
  /// question about `catchUp`, and decides nothing from machine version 13 on.
  public static func mentionsScheduledTime(_ name: String, among definition: (String) -> Job?)
    -> Bool
  {
    var (open, seen) = ([name], Set([name]))
    let variable = TextSearch("CARILLON_DUE", ignoresCase: false)
    while let next = open.popLast() {
      guard let job = definition(next) else { continue }
      if ([job.command] + job.steps.map(\.command)).contains(where: { variable.isFound(in: $0) }) {
        return true
      }
      open += job.steps.filter(\.runsJob).map(\.jobName).filter { seen.insert($0).inserted }
    }
    return false
  }
}

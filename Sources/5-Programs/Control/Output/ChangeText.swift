internal import Messages
internal import Units

/// Formats what an execution ran, and the differences between versions of a job.
enum ChangeText {
  static func line(_ change: FieldChange, wide: Bool) -> String {
    LogText.printable("\(change.field): \(change.summary(maxBytes: wide ? 4_096 : 80))")
  }

  static func command(of execution: Execution) -> [String] {
    LogText.printableLines(execution.command).split(separator: "\n").enumerated().map {
      ($0 == 0 ? "command  " : "         ") + $1
    }
  }

  /// Returns the lines for a failed execution, or none if the job has never succeeded or the
  /// comparison fails.
  static func sinceLastSuccess(of execution: Execution, on cluster: Cluster) async -> [String] {
    guard cluster.output == .table || cluster.output == .wide,
      execution.state == .failed || execution.state == .timeout,
      let found: ExecutionChanges = try? await cluster.read(
        Methods.ExecutionService.getExecutionChanges,
        GetExecutionChangesRequest(execution: execution.id)),
      !found.lastSuccess.isEmpty
    else { return [] }
    let time = found.lastSuccessTime.map { ", \(TimeText.moment($0, now: TimeText.now()))" } ?? ""
    let host = found.lastSuccessHost.isEmpty ? "" : ", on \(found.lastSuccessHost)"
    let title = "since the last success (\(found.lastSuccess)\(time)\(host)):"
    return ([title] + found.sentences(inJob: execution.job).map { "  " + $0 }).map(
      LogText.printable)
  }
}

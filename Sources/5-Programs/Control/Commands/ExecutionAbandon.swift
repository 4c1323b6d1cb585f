internal import ArgumentParser
internal import Messages
internal import Units

struct ExecutionAbandon: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "abandon", abstract: "End a running attempt whose worker is gone.",
    discussion: """
      The attempt ends as LOST at once, and the cluster ignores whatever its worker reports later. The \
      process may still be running on its host, so check that first. The execution then runs again, \
      unless it was cancelled or its job has --on-lost fail. You can also abandon an attempt that \
      its launcher cannot stop.

      Examples:
        clusterctl execution abandon 0000000D80001 --reason 'db1 has no power'
        clusterctl execution abandon D80001 --cancel --yes
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Argument(help: ExecutionID.help, completion: Completion.executions) var execution: String
  @Option(
    name: .reason,
    help: ArgumentHelp(
      "The reason, which is stored with the attempt and in the audit log.", valueName: "text"))
  var reason =
    ""
  @Flag(help: "Also cancel the execution, so that it does not run again.") var cancel = false
  @Flag(help: "Abandon the attempt even if its worker is in contact with the cluster.")
  var force = false

  func run(on cluster: Cluster) async throws {
    let id = try await ExecutionID.resolve(execution, on: cluster)
    let found = try await cluster.execution(id)
    let isPossible = found.state == .running && (force || found.isStranded)
    let request = AbandonExecutionRequest(
      execution: id, reason: reason, attempt: found.attempt, cancel: cancel, force: force)
    if isPossible {
      let next =
        cancel || found.cancelling ? "" : ", and another attempt may start at the same time"
      try confirmation.ask(
        "abandon attempt \(found.attempt) of \(found.job) on the worker '\(found.worker)', although its "
          + "process may still be running\(next)")
    } else if !confirmation.yes {
      // Sending the request to get the cluster's refusal could abandon an attempt that nobody confirmed.
      throw ExecutionAbandon.obstacle(to: found)
    }
    let after: Execution = try await cluster.write(
      Methods.ExecutionService.abandonExecution, request)
    Printer(format: cluster.output).object(after, name: after.id) {
      ["attempt \(found.attempt) abandoned; execution \(id) is \(ExecutionText.state(after.state))"]
    }
  }

  private static func obstacle(to execution: Execution) -> Problem {
    guard execution.state == .running else {
      return Problem(
        "execution \(execution.id) is \(ExecutionText.state(execution.state)), so it has no running "
          + "attempt to abandon", status: .data)
    }
    return Problem(
      "the cluster has not lost contact with the worker '\(execution.worker)'",
      hint: "cancel the execution instead. If the worker has only just died, try again shortly; "
        + "--force abandons the attempt anyway", status: .data)
  }
}

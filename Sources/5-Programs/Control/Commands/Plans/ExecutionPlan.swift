internal import ArgumentParser
internal import Messages

struct ExecutionPlan: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "plan", abstract: "Show what an unfinished execution runs, and on which hosts.",
    discussion: """
      The plan is what an approval covers. To approve exactly this plan, pass its fingerprint to \
      'clusterctl execution approve'.

      Examples:
        clusterctl execution plan 0000000D80001
        clusterctl execution plan patch -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: ExecutionID.help, completion: Completion.executions) var execution: String

  func run(on cluster: Cluster) async throws {
    let id = try await ExecutionID.resolve(execution, on: cluster)
    let run = try await cluster.execution(id, withPayload: true)
    let plan: RunPlan = try await cluster.read(
      Methods.ExecutionService.getRunPlan, GetRunPlanRequest(execution: id))
    let details = await PlanDetails(of: plan, on: cluster)
    Printer(format: cluster.output).object(plan, name: id) {
      ["execution \(id) of \(run.job)"] + PlanText.lines(plan, details, of: run)
        + FieldLine.all(["fingerprint": plan.fingerprint])
    }
  }
}

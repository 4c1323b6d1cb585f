internal import Messages

/// An execution with its payload and its plan, which together are what an approver decides on.
struct ApprovalReview {
  let execution: Execution
  /// Nil if the execution is not waiting for approval.
  let plan: RunPlan?
  private let details: PlanDetails

  init(_ id: String, on cluster: Cluster) async throws {
    execution = try await cluster.execution(id, withPayload: true)
    plan =
      execution.awaitsApproval
      ? try await cluster.plan(
        Methods.ExecutionService.getRunPlan, GetRunPlanRequest(execution: id)) : nil
    details = await PlanDetails(of: plan, on: cluster)
  }

  /// Finds the execution that `text` names or, for a flow that needs no approval itself, its one step or
  /// child that is waiting for approval.
  static func find(_ text: String, toApprove: Bool, on cluster: Cluster) async throws -> Self {
    let named = try await Self(ExecutionID.resolve(text, on: cluster), on: cluster)
    guard named.execution.state == .blocked, !named.execution.awaitsApproval else { return named }
    let id = named.execution.id
    let waiting = try await FlowFollower(cluster: cluster, id: id).read()
      .filter { $0.execution?.awaitsApproval == true }
    guard let first = waiting.first?.execution else { return named }
    // If two people approve the same run, the second must not approve one of its steps by accident.
    let isApproved = named.execution.approval != nil
    guard waiting.count > 1 || isApproved else { return try await Self(first.id, on: cluster) }
    let parts = waiting.count == 1 ? "one of its parts is" : "\(waiting.count) of its parts are"
    let example = "clusterctl execution \(toApprove ? "approve" : "reject") \(first.id)"
    throw Problem(
      "execution \(id) \(isApproved ? "has already been approved" : "needs no approval itself")"
        + ", but \(parts) waiting for approval",
      excerpt: waiting.prefix(20).compactMap { node in
        node.execution.map {
          "\($0.id)  "
            + [$0.host, $0.step.isEmpty ? $0.job : $0.step].filter { !$0.isEmpty }
            .joined(separator: "/")
        }
      }, hint: "name the part, as in '\(example)'", status: .data)
  }

  var title: String {
    let step = execution.step.isEmpty ? "" : " (step \(execution.step) of \(execution.parent))"
    let host = execution.host.isEmpty ? "" : " for host \(LogText.printable(execution.host))"
    return "execution \(execution.id) of \(execution.job)\(step)\(host)"
  }

  var planLines: [String] { plan.map { PlanText.lines($0, details, of: execution) } ?? [] }

  /// The command that approves exactly this payload and this plan.
  var approveCommand: String {
    let (revision, fingerprint) = (execution.approval?.revision ?? 0, plan?.fingerprint ?? "")
    return "clusterctl execution approve \(execution.id)"
      + (revision == 0 ? "" : " --revision \(revision)")
      + (fingerprint.isEmpty ? "" : " --fingerprint \(fingerprint)")
  }
}

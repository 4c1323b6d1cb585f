import Client
import Messages

/// Shows the node's plans for a requeue in a form, and holds the submitted form to those plans.
extension RequestContext {
  private static let plansName = "_plans"

  /// Returns the plans, with a hidden field that posts their fingerprints.
  func requeuePreview(_ request: RequeueExecutionsRequest, skipsRequeued: Bool = false) async throws
    -> HTML
  {
    let items = try await plannedItems(request).filter {
      !skipsRequeued || $0.requeuedBefore.isEmpty
    }
    let tables = items.map { item -> HTML in
      guard let plan = item.plan, !plan.parts.isEmpty else { return "" }
      var table = Table("plan-\(item.execution)", ["Part", "Action", .init("Reason", .wide)])
      for (index, part) in plan.parts.enumerated() {
        let action: HTML = part.runs ? "<b>\(part.action)</b>" : .text(part.action)
        table.add(String(index), [.text(part.path), action, .text(plan.explanation(of: part))])
      }
      let rest: HTML =
        plan.omittedParts > 0 ? "<p>And \(Int(plan.omittedParts).grouped) more.</p>" : ""
      return "<p>Plan for \(HTML.execution(item.execution)):</p>\(table.html)\(rest)"
    }
    let listed = items.compactMap { $0.plan?.fingerprint }.joined(separator: " ")
    return items.isEmpty
      ? "" : HTML(tables) + Form.hidden([Parameters.Pair(name: Self.plansName, value: listed)])
  }

  /// Fails if a flow would run other parts than the form has listed.
  func requeueAsListed(_ request: RequeueExecutionsRequest, hasFlows: Bool) async throws
    -> RequeueExecutionsResponse
  {
    var request = request
    request.fingerprints = input[Self.plansName].split(separator: " ").map(String.init)
    // The form has listed nothing if its preview failed.
    if hasFlows, request.fingerprints.isEmpty,
      try await plannedItems(request).contains(where: {
        $0.plan?.parts.contains(where: \.repeatsWork) == true
      })
    {
      request.fingerprints = ["none"]
    }
    // Forms that showed the same reruns share an idempotency key, even on different nodes.
    let answer: RequeueExecutionsResponse = try await node.write(
      Methods.ExecutionService.requeueExecutions, request,
      form: input.value(SeenReruns.name) ?? input[Form.keyName])
    warnings.add(answer.answerWarnings)
    return answer
  }

  private func plannedItems(_ request: RequeueExecutionsRequest) async throws
    -> [RequeueExecutionsResponse.Item]
  {
    var request = request
    request.validateOnly = true
    let answer: RequeueExecutionsResponse = try await node.write(
      Methods.ExecutionService.requeueExecutions, request)
    return answer.items.filter { $0.plan != nil }
  }
}

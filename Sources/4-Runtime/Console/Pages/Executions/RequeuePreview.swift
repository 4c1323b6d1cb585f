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
        table.add(String(index), [.text(part.title), action, .text(plan.explanation(of: part))])
      }
      let rest: HTML =
        plan.omittedParts > 0 ? "<p>And \(Int(plan.omittedParts).grouped) more.</p>" : ""
      let warnings = plan.warnings(doneSteps: request.doneSteps, from: "“Repeat from step”")
        .map { HTML.callout(.warning, .text($0.prefix(1).uppercased() + $0.dropFirst() + ".")) }
      return "\(warnings)<p>Plan for \(HTML.execution(item.execution)):</p>\(table.html)\(rest)"
    }
    let listed = items.compactMap { $0.plan?.fingerprint }.joined(separator: " ")
    return HTML(tables).isEmpty
      ? "" : HTML(tables) + Form.hidden([Parameters.Pair(name: Self.plansName, value: listed)])
  }

  /// Returns a request that fails if a flow would run other parts than the form has listed.
  func confirmingPlans(of request: RequeueExecutionsRequest) async throws
    -> RequeueExecutionsRequest
  {
    var request = request
    request.fingerprints = input[Self.plansName].split(separator: " ").map(String.init)
    guard request.fingerprints.isEmpty else { return request }
    // The form has listed nothing if there are no flows, or if its preview failed.
    request.fingerprints = try await plannedItems(request).compactMap(\.plan).map {
      $0.parts.contains(where: \.repeatsWork) ? "none" : $0.fingerprint
    }
    return request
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

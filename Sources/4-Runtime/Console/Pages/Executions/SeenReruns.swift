import Client
import Messages

/// Keeps two people who repair the same failure from running its work twice.
enum SeenReruns {
  static let name = "_reruns"
  static let notice =
    "Nothing more was started, because a rerun was created after you opened the form."

  static func field(_ executions: [Execution]) -> Field {
    .hidden(name, FormValues.fingerprint(executions.map(\.requeuedAs).joined()))
  }

  /// Sends the request unless one of the executions has a rerun that the form did not show.
  static func requeue(
    _ request: RequeueExecutionsRequest, of executions: [Execution], _ context: RequestContext,
    done: ([RequeueExecutionsResponse.Item]) -> Form.Outcome
  ) async throws -> Form.Outcome {
    do {
      // The fingerprints are taken before the check, so the node detects any rerun that follows it.
      let confirmed = try await context.confirmingPlans(of: request)
      if let outcome = try await unseen(executions, context) { return outcome }
      let answer: RequeueExecutionsResponse = try await context.node.write(
        Methods.ExecutionService.requeueExecutions, confirmed,
        form: context.input.value(name) ?? context.input[Form.keyName])
      context.warnings.add(answer.answerWarnings)
      return done(answer.items)
    } catch {
      guard let outcome = try? await unseen(executions, context) else { throw error }
      return outcome
    }
  }

  private static func unseen(_ shown: [Execution], _ context: RequestContext) async throws -> Form
    .Outcome?
  {
    var (fresh, current) = (context, [Execution]())
    fresh.node.hasCaughtUp = false
    for one in shown { current.append(try await fresh.execution(one.id)) }
    guard let seen = context.input.value(name), seen != field(current).initial else { return nil }
    return .done(notice, at: shown.count == 1 ? .execution(current[0].requeuedAs) : .executions)
  }
}

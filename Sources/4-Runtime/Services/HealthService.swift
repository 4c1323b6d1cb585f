internal import GRPC
internal import Messages
internal import Node
internal import Units

/// Implements `grpc.health.v1.Health`. The status is NOT_SERVING while the node is draining,
/// cannot reach a leader, or makes no progress.
struct HealthService {
  let context: ServiceContext

  func register(into router: inout Router) {
    let node = context.node
    node.serve(into: &router, Methods.Health.check, .local) { call in
      do throws(Failure) {
        let request = try Health.HealthCheckRequest(decoding: call.request)
        guard isKnown(request.service) else { throw HealthService.unknown(request.service) }
        call.respond(answer.encoded(), at: .zero)
      } catch {
        call.fail(error)
      }
    }
    node.serve(into: &router, Methods.Health.watch, .local) { call in
      do throws(Failure) {
        let request = try Health.HealthCheckRequest(decoding: call.request)
        watch(call, isKnown(request.service))
      } catch {
        call.fail(error)
      }
    }
  }

  private static func unknown(_ service: String) -> Failure {
    Failure(.notFound, .notFound, "service '\(service.prefix(80))' not found")
  }

  private func isKnown(_ service: String) -> Bool {
    service.isEmpty || Services.names.contains(service)
  }

  private var answer: Health.HealthCheckResponse {
    let isHealthy = context.node.isServing && context.node.progressProblem == nil
    return Health.HealthCheckResponse(status: isHealthy ? .serving : .notServing)
  }

  /// Sends the status now and after each change. An unknown service is reported as unknown but
  /// still watched, as health.proto requires.
  private func watch(_ call: NodeCall, _ isKnown: Bool) {
    var last: Health.HealthCheckResponse?
    func sendStatus() {
      guard !call.isEnded else { return }
      let now = isKnown ? answer : Health.HealthCheckResponse(status: .serviceUnknown)
      guard now != last else { return }
      last = now
      call.send(now.encoded())
    }
    let registration = context.node.onChange { sendStatus() }
    call.onCancel { _ in
      context.node.removeListener(registration)
      call.release()
    }
    sendStatus()
  }
}

import Client
import GRPC
import Messages
import NIOCore
import Sandbox
import Units

/// Fetches the secrets of attempts that are about to start. It asks again until the cluster answers
/// or the attempt is ended, so that a change of leader fails nothing. Only used on the event loop.
final class SecretRequests {
  typealias Completion = (Result<[String: Bytes], HandlerProgram.Refusal>) -> Void

  private struct Pending {
    let request: ResolveSecretsRequest
    let deadline: Monotonic
    let completion: Completion
    var call: UnaryCall?
    var pause = Timeout.milliseconds(50)
  }

  private let channel: ClusterChannel
  private let eventLoop: any EventLoop
  /// By token; at most one for each slot.
  private var pending: [UInt64: Pending] = [:]

  init(_ channel: ClusterChannel, eventLoop: any EventLoop) {
    self.channel = channel
    self.eventLoop = eventLoop
  }

  /// Calls `completion` once, unless `abandon` comes first.
  func resolve(
    _ lease: Lease, session: String, until deadline: Monotonic, completion: @escaping Completion
  ) {
    if lease.secrets.isEmpty { return completion(.success([:])) }
    let request = ResolveSecretsRequest(
      session: session, execution: lease.execution, token: lease.token,
      names: Set(lease.secrets.map(\.name)).sorted())
    pending[lease.token] = Pending(request: request, deadline: deadline, completion: completion)
    ask(lease.token)
  }

  /// Answers an attempt that has to end at once.
  func stopWaiting(_ token: UInt64) { fail(token, "the attempt was ended before its start") }

  /// Forgets all requests. Returns the attempts that waited.
  func abandon() -> [UInt64] {
    let all = pending
    pending = [:]
    for one in all.values { one.call?.cancel() }
    return Array(all.keys)
  }

  private func ask(_ token: UInt64) {
    guard let request = pending[token]?.request else { return }
    var options = CallOptions()
    options.timeout = .seconds(5)
    let place = channel.preferred
    let call = channel.unary(Methods.SecretService.resolveSecrets.path, request.encoded(), options)
    {
      [weak self] result in
      guard let self, pending[token] != nil else { return }
      pending[token]?.call = nil
      switch result {
      case .success(let reply): received(reply.message, token)
      case .failure(let error):
        if !error.isFromServer { channel.avoid(place) }
        refused(error, token)
      }
    }
    pending[token]?.call = call
  }

  private func received(_ message: Bytes, _ token: UInt64) {
    guard let response = try? ResolveSecretsResponse(decoding: message) else {
      return fail(token, "the answer cannot be decoded")
    }
    let values = Dictionary(response.values.map { ($0.name, $0.value) }) { $1 }
    pending.removeValue(forKey: token)?.completion(.success(values))
  }

  private func refused(_ error: CallError, _ token: UInt64) {
    guard let waiting = pending[token] else { return }
    let passing: [Status.Code] = [
      .unavailable, .deadlineExceeded, .resourceExhausted, .aborted, .cancelled, .unknown,
    ]
    guard !error.isFromServer || passing.contains(error.status.code),
      BootClock.now < waiting.deadline
    else {
      return fail(token, error.status.message)
    }
    pending[token]?.pause = min(.seconds(1), waiting.pause * 2)
    eventLoop.assumeIsolated().scheduleTask(in: .microseconds(waiting.pause.microseconds)) {
      [weak self] in self?.ask(token)
    }
  }

  private func fail(_ token: UInt64, _ reason: String) {
    guard let waiting = pending.removeValue(forKey: token) else { return }
    waiting.call?.cancel()
    let names = waiting.request.names
    let which =
      names.contains { reason.contains("'\($0)'") }
      ? "" : " (\(names.prefix(5).joined(separator: ", ")))"
    waiting.completion(
      .failure(
        HandlerProgram.Refusal(description: "cannot get the job's secrets\(which): \(reason)")))
  }
}

import Client
import GRPC
import Messages
import NIOCore
import Sandbox
import Units

/// Fetches the secrets and child results of attempts that are about to start. Requests are retried
/// until the cluster responds or the attempt is stopped, so that a leader change fails no attempt.
/// Only used on the event loop.
final class AttemptRequests {
  typealias Completion<Value> = (Result<Value, HandlerProgram.Refusal>) -> Void

  /// The limit exists because all of an attempt's child results are in memory at once, both here
  /// and in its handler.
  private static let maxResultBytes = ByteCount.mebibytes(64)

  private struct Pending {
    let path: String
    let request: Bytes
    let deadline: Monotonic
    let completion: Completion<Bytes>
    var call: UnaryCall?
    var pause = TimeSpan.milliseconds(50)
    /// Doubles whenever it is exceeded, because a large response takes long on a slow link.
    var timeout = TimeSpan.seconds(5)
  }

  private let channel: ClusterChannel
  private let eventLoop: any EventLoop
  /// The requests in flight, by lease token. There is at most one for each slot.
  private var pending: [UInt64: Pending] = [:]

  init(_ channel: ClusterChannel, eventLoop: any EventLoop) {
    self.channel = channel
    self.eventLoop = eventLoop
  }

  /// Fetches the lease's secrets. Calls `completion` once, unless `abandon` is called first.
  func resolve(
    _ lease: Lease, session: String, until deadline: Monotonic,
    completion: @escaping Completion<[String: Bytes]>
  ) {
    if lease.secrets.isEmpty { return completion(.success([:])) }
    let request = ResolveSecretsRequest(
      session: session, execution: lease.execution, token: lease.token,
      names: Set(lease.secrets.map(\.name)).sorted())
    call(Methods.SecretService.resolveSecrets, request, lease.token, deadline) {
      (result: Result<ResolveSecretsResponse, HandlerProgram.Refusal>) in
      switch result {
      case .success(let response):
        completion(.success(Dictionary(response.values.map { ($0.name, $0.value) }) { $1 }))
      case .failure(let reason):
        let isNamed = request.names.contains { reason.description.contains("'\($0)'") }
        let which = isNamed ? "" : " (\(request.names.prefix(5).joined(separator: ", ")))"
        completion(
          .failure(.init(description: "cannot fetch the job's secrets\(which): \(reason)")))
      }
    }
  }

  /// Returns the lease's child results, including those that did not fit in the lease. Calls
  /// `completion` as `resolve` does.
  func children(
    of lease: Lease, session: String, until deadline: Monotonic,
    completion: @escaping Completion<[ChildResult]>
  ) {
    let (what, limit) = ("the results of the job's steps or child executions", Self.maxResultBytes)
    guard lease.children.reduce(0, { $0 + $1.result.count }) <= limit.rawValue else {
      return completion(
        .failure(
          .init(
            description:
              "\(what) exceed \(limit): store large data elsewhere and return a reference to it")))
    }
    if lease.childrenPageToken.isEmpty { return completion(.success(lease.children)) }
    let request = ListChildResultsRequest(
      session: session, execution: lease.execution, token: lease.token,
      pageToken: lease.childrenPageToken)
    call(Methods.WorkerService.listChildResults, request, lease.token, deadline) {
      [weak self] (result: Result<ListChildResultsResponse, HandlerProgram.Refusal>) in
      switch result {
      case .success(let page):
        var lease = lease
        lease.children += page.children
        lease.childrenPageToken = page.nextPageToken
        self?.children(of: lease, session: session, until: deadline, completion: completion)
      case .failure(let reason):
        completion(.failure(.init(description: "cannot fetch \(what): \(reason)")))
      }
    }
  }

  /// Asks once. After a failure, `completion` is not called, and the next sweep asks again.
  func checkWorkspaces(
    _ request: CheckWorkspacesRequest, completion: @escaping (CheckWorkspacesResponse) -> Void
  ) {
    var options = CallOptions()
    options.timeout = .seconds(5)
    _ = channel.unary(Methods.WorkerService.checkWorkspaces.path, request.encoded(), options) {
      if let response = try? CheckWorkspacesResponse(decoding: $0.get().message) {
        completion(response)
      }
    }
  }

  /// Fails the pending request of an attempt that must stop immediately.
  func stopWaiting(_ token: UInt64) { fail(token, "the attempt was stopped before it started") }

  /// Cancels all requests, and returns the tokens of the attempts that were waiting.
  func abandon() -> [UInt64] {
    let all = pending
    pending = [:]
    for one in all.values { one.call?.cancel() }
    return Array(all.keys)
  }

  private func call<Response: WireMessage>(
    _ method: Messages.Method, _ request: some WireMessage, _ token: UInt64, _ deadline: Monotonic,
    completion: @escaping Completion<Response>
  ) {
    let decode: Completion<Bytes> = { result in
      completion(
        result.flatMap { bytes in
          guard let response = try? Response(decoding: bytes) else {
            return .failure(.init(description: "cannot decode the cluster's response"))
          }
          return .success(response)
        })
    }
    pending[token] = Pending(
      path: method.path, request: request.encoded(), deadline: deadline, completion: decode)
    ask(token)
  }

  private func ask(_ token: UInt64) {
    guard let waiting = pending[token] else { return }
    var options = CallOptions()
    options.timeout = waiting.timeout
    let index = channel.preferred
    let call = channel.unary(waiting.path, waiting.request, options) { [weak self] result in
      guard let self, pending[token] != nil else { return }
      pending[token]?.call = nil
      switch result {
      case .success(let reply):
        pending.removeValue(forKey: token)?.completion(.success(reply.message))
      case .failure(let error):
        if !error.isFromServer { channel.avoid(index) }
        refused(error, token)
      }
    }
    pending[token]?.call = call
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
    if error.status.code == .deadlineExceeded {
      pending[token]?.timeout = min(.minutes(5), waiting.timeout * 2)
    }
    pending[token]?.pause = min(.seconds(1), waiting.pause * 2)
    eventLoop.assumeIsolated().scheduleTask(in: .microseconds(waiting.pause.microseconds)) {
      [weak self] in self?.ask(token)
    }
  }

  private func fail(_ token: UInt64, _ reason: String) {
    guard let waiting = pending.removeValue(forKey: token) else { return }
    waiting.call?.cancel()
    waiting.completion(.failure(HandlerProgram.Refusal(description: reason)))
  }
}

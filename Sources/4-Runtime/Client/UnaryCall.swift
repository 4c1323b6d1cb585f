internal import GRPC
internal import Messages
internal import NIOCore
internal import Units

/// A unary call with all its attempts. It stays alive until its completion has been called, even if
/// nobody keeps the handle.
public final class UnaryCall {
  private let channel: ClusterChannel
  private let path: String
  private let request: Bytes
  private let options: CallOptions
  private let deadline: Monotonic
  private var completion: ((Result<Reply, CallError>) -> Void)?
  /// The number of attempts so far, including hedged ones.
  public private(set) var attempts = 0
  /// The attempts that an overloaded cluster rejected, which do not count towards the limit.
  private var overloadedAttempts = 0
  /// The time for retrying unprocessed attempts starts again at the last such rejection.
  private var overloadedAt: Monotonic?
  /// The open attempts, each with the index of its address and its call.
  private var open: [(number: Int, index: Int, call: ClientCall)] = []
  private var timer: Scheduled<Void>?
  private var metadata: Metadata
  private var refusals = TLSRefusals()
  /// A node's error that it has no leader, which is more informative than an error that another
  /// node is down.
  private var noLeader: CallError?

  init(
    _ channel: ClusterChannel, _ path: String, _ request: Bytes, _ options: CallOptions,
    _ completion: @escaping (Result<Reply, CallError>) -> Void
  ) {
    self.channel = channel
    self.path = path
    self.request = request
    self.options = options
    self.completion = completion
    deadline = channel.turn.now + options.timeout
    metadata = channel.metadata(for: options)
  }

  func start() {
    attempt(at: channel.preferred)
    if let hedge = options.retry.hedgeDelay(requestBytes: request.count), options.isRepeatable {
      scheduleHedge(after: max(hedge, channel.slowMethods.usualWait(path, of: options.timeout)))
    }
  }

  /// Ends the call; the completion receives CANCELLED.
  public func cancel() {
    finish(
      .failure(
        CallError(
          status: Status(.cancelled, "cancelled by the caller"), address: nil, attempts: attempts,
          isFromServer: false, trailers: Metadata())))
  }

  private func attempt(at index: Int) {
    attempts += 1
    let (number, began) = (attempts, channel.turn.now)
    let call = channel.connection(index).unary(
      path, request, metadata: metadata, deadline: deadline
    ) { [self] reply in
      if reply.status.isOK { channel.slowMethods.answered(path, after: channel.turn.now - began) }
      ended(reply, number: number, index: index)
    }
    open.append((number, index, call))
  }

  /// Sends the call to further addresses while the earlier ones have not responded, each after
  /// twice the previous delay. One hedge may not be enough, because the first node may have no
  /// leader and the second may be in the same partition.
  private func scheduleHedge(after duration: TimeSpan) {
    guard attempts < maxHedged, duration < deadline - channel.turn.now else { return }
    timer = channel.turn.eventLoop.assumeIsolated().scheduleTask(
      in: .microseconds(duration.microseconds)
    ) {
      guard self.completion != nil, let first = self.open.first else { return }
      let last = self.open.last?.index ?? first.index
      let next = self.channel.next(after: last)
      // If the other members are unreachable, another attempt would only add to this node's load.
      let isRepeat = self.channel.followsMembers && self.open.contains { $0.index == next }
      if !isRepeat { self.attempt(at: self.channel.isUsable(next) ? next : self.channel.preferred) }
      self.scheduleHedge(after: duration * 2)
    }
  }

  /// Leaves one attempt for a retry after all hedged ones have failed.
  private var maxHedged: Int {
    min(channel.addresses.count, options.retry.attempts, max(2, options.retry.attempts - 1))
  }

  private func ended(_ reply: Reply, number: Int, index: Int) {
    open.removeAll { $0.number == number }
    guard completion != nil else { return }
    // An address that has not responded yet is no longer tried first.
    if reply.isConclusive { for silent in open { channel.avoid(silent.index) } }
    if reply.isFromServer, options.followsLeader { channel.learn(from: reply.trailers) }
    if reply.status.isOK { return finish(.success(reply)) }
    let failure = Failure(
      code: StatusCode(rawValue: reply.status.code.rawValue) ?? .unknown,
      message: reply.status.message,
      details: reply.status.details.isEmpty ? nil : reply.status.details)
    let outcome = CallRetryPolicy.Outcome(
      code: reply.status.code, reason: failure.reason, retryAfter: failure.retryAfter,
      wasNotProcessed: reply.wasNotProcessed, isFromServer: reply.isFromServer,
      isOutcomeUnknown: failure.metadata.contains { $0.key == "outcome" && $0.value == "unknown" })
    if outcome.code == .unavailable { channel.avoid(index) }
    if failure.reason == .overloaded {
      overloadedAttempts += 1
      overloadedAt = channel.turn.now
      // Further hedged attempts would reach the same leader.
      timer?.cancel()
    }
    let error = CallError(
      status: reply.status, address: channel.addresses[index], attempts: attempts,
      isFromServer: reply.isFromServer, trailers: reply.trailers)
    if reply.isFromServer, failure.reason == .noLeader { noLeader = error }
    refusals.record(TLSRefusal(error), at: index, channel.turn.now)
    if reply.isConclusive { return finish(.failure(error)) }
    // Another open attempt may still succeed.
    guard open.isEmpty else { return }
    let decision =
      channel.isClosed || refusals.areFinal(at: channel.usable, channel.turn.now)
      ? CallRetryPolicy.Decision.giveUp
      : options.retry.decide(
        outcome, attempt: attempts - overloadedAttempts,
        elapsed: overloadedAt.map { channel.turn.now - $0 } ?? options.timeout
          - (deadline - channel.turn.now),
        isRepeatable: options.isRepeatable, left: deadline - channel.turn.now,
        jitter: channel.jitter())
    switch decision {
    case .giveUp:
      noLeader?.attempts = attempts
      finish(.failure(reply.wasNotProcessed ? noLeader ?? error : error))
    case .nextAddress(let wait):
      // Retry at the leader that the response named, or else at the next address.
      let next =
        channel.preferred == index ? channel.next(after: index) : channel.preferred
      retry(at: next, after: wait)
    case .sameAddress(let wait): retry(at: index, after: wait)
    }
  }

  private func retry(at index: Int, after wait: TimeSpan) {
    timer?.cancel()
    timer = channel.turn.eventLoop.assumeIsolated().scheduleTask(
      in: .microseconds(wait.microseconds)
    ) {
      guard self.completion != nil else { return }
      self.attempt(at: self.channel.isUsable(index) ? index : self.channel.preferred)
    }
  }

  private func finish(_ result: Result<Reply, CallError>) {
    guard let completion else { return }
    self.completion = nil
    timer?.cancel()
    timer = nil
    let left = open
    open = []
    for attempt in left { attempt.call.cancel() }
    completion(result)
  }
}

extension Reply {
  /// Whether every node would respond in the same way, so that no other attempt is worth waiting
  /// for. This excludes rejected credentials, which a lagging node may not know yet.
  fileprivate var isConclusive: Bool {
    switch status.code {
    case .ok: true
    case .invalidArgument, .notFound, .alreadyExists, .failedPrecondition, .outOfRange: isFromServer
    default: false
    }
  }
}

internal import Definitions
internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import StateMachine
internal import Units

/// Implements `LeaseExecutions`, the long poll for workers without a stream. It responds as soon as
/// there is a lease, with at most the requested number of leases, or with none when the wait is
/// over.
final class LeasePoll {
  private let call: NodeCall
  private let node: Node
  private let session: RecordID
  private let count: Int
  private let check = LeaseCheck()
  private var held: [HeldLease] = []
  private var leases: [Lease] = []
  private var remainingBytes = LeasePoll.byteLimit
  private var timer: Scheduled<Void>?
  private var isAnswering = false
  /// Whether the session was already draining before this poll.
  private var isDrained = false
  private var isOver = false

  /// The maximum number of leases and the maximum wait for one poll.
  static let leaseLimit = 1_000
  static let maxWait = TimeSpan.seconds(60)
  /// The maximum total size of a response with several leases. Standard gRPC clients accept
  /// messages of up to 4 MiB.
  static let byteLimit = 3 << 20

  static func register(
    _ context: ServiceContext, _ router: inout Router, _ method: Messages.Method
  ) {
    let node = context.node
    node.serve(into: &router, method, .leader) { call in
      do throws(Failure) {
        let request = try LeaseExecutionsRequest(decoding: call.request)
        let session = try ServiceContext.session(request.session)
        guard request.count <= LeasePoll.leaseLimit else {
          throw Failure.field(
            "count", .fieldInvalid,
            """
            cannot lease \(request.count) executions at once: the limit is \
            \(LeasePoll.leaseLimit)
            """)
        }
        guard node.hasSession(session) else { throw WorkerService.unknownSession }
        try context.checkOwner(of: session, call)
        node.renewToken(of: call)
        LeasePoll(call, node, session, max(1, Int(request.count))).start(request, context)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private init(_ call: NodeCall, _ node: Node, _ session: RecordID, _ count: Int) {
    self.call = call
    self.node = node
    self.session = session
    self.count = count
  }

  private func start(_ request: LeaseExecutionsRequest, _ context: ServiceContext) {
    // End the poll half a second before the call's deadline, or immediately if less time is left,
    // so that no lease is granted to a client that has given up.
    let wait = min(request.wait ?? LeasePoll.maxWait, LeasePoll.maxWait)
    let left = call.deadline - node.turn.now - .milliseconds(500)
    call.onCancel { [self] _ in
      close()
      call.release()
    }
    held = request.held
    isDrained = node.isDraining(session: session)
    let checked = check.guarding(sink, of: session, call, context) { [self] _ in answer() }
    node.attach(
      session: session, lastGrant: request.lastGrant,
      held: request.held.map { RecordID($0.token) }, isPoll: true, sink: checked)
    guard !isOver else { return }
    node.credit(session: session, count, lastGrant: request.lastGrant)
    let duration = max(.zero, min(wait, left))
    timer = node.turn.eventLoop.assumeIsolated().scheduleTask(
      in: .microseconds(duration.microseconds)
    ) { [self] in check.inTurn(answer) }
  }

  private var sink: SessionSink {
    SessionSink(
      lease: { [self] granted, _ in
        guard !isOver else { return }
        let bytes = node.traced(lease: granted, for: call)
        guard let lease = try? Lease(decoding: bytes) else { return }
        // A lease that does not fit is omitted. The worker's next `last_grant` does not cover it,
        // so the next poll receives it again.
        remainingBytes -= bytes.count
        guard leases.isEmpty || remainingBytes >= 0 else { return }
        leases.append(lease)
        answerLater()
      },
      cancel: { [self] _, _, _, _ in answerLater() },
      // Respond immediately only if the drain is new. Otherwise a draining worker that keeps
      // polling would spin in a tight loop.
      drain: { [self] _ in if !isDrained { answerLater() } },
      ended: { [self] why in
        guard !isOver else { return }
        isOver = true
        timer?.cancel()
        switch why {
        case .closed: call.fail(WorkerService.unknownSession, at: node.appliedPosition)
        case .replaced:
          call.fail(
            Failure(.aborted, .sessionExpired, "a newer poll for this session replaced this one"),
            at: node.appliedPosition)
        case .leaderChanged:
          call.fail(
            Failure(
              .unavailable, .leaderChanged,
              "this node is no longer the leader: poll the new leader",
              retryAfter: .milliseconds(20)), at: node.appliedPosition)
        }
      })
  }

  /// Defers the response, so that it includes all leases granted in this turn.
  private func answerLater() {
    guard !isAnswering else { return }
    isAnswering = true
    node.turn.atEnd { [self] in check.inTurn(answer) }
  }

  private func answer() {
    guard !isOver else { return }
    close()
    // The poll may have started in another principal's session before access control was enabled.
    guard node.standing(of: call, in: session) != .foreign else {
      return call.fail(Refusal.foreignSession.clientFailure, at: node.appliedPosition)
    }
    var response = LeaseExecutionsResponse(leases: leases)
    response.cancels = node.cancelMessages(for: session, held: held)
    response.drain = node.drainMessage(for: session)
    call.respond(response.encoded(), at: node.appliedPosition)
  }

  private func close() {
    isOver = true
    timer?.cancel()
    timer = nil
    node.detach(session: session)
  }
}

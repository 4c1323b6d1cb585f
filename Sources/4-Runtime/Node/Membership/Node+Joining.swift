import GRPC
import Logging
import Messages
import NIOCore
import Raft
import Replica
import StateMachine
public import Units

/// Asks a cluster to add a node that has an empty directory.
///
/// The configured addresses only say which nodes to contact, and do not define the membership. Any
/// member forwards the request to the leader. The request is retried with backoff until it is
/// accepted.
final class JoinAttempt {
  private let connections: [ClientConnection]
  private let turn: Turn
  private var request: Internal.JoinRequest
  private let logger: Logger
  private let completion: (Internal.JoinResponse) -> Void
  private var next = 0
  private var backoff = TimeSpan.milliseconds(100)
  private var isOver = false
  private let isInPlaintext: Bool
  private var reasons = LoggedReasons()

  init(
    _ request: Internal.JoinRequest, asking addresses: [Address], security: ClientSecurity,
    turn: Turn, logger: Logger, completion: @escaping (Internal.JoinResponse) -> Void
  ) {
    var options = ClientOptions()
    options.connectTimeout = .seconds(1)
    options.usesChecksums = true
    options.security = security
    isInPlaintext = if case .plaintext = security { true } else { false }
    connections = addresses.map { ClientConnection(turn: turn, address: $0, options: options) }
    self.turn = turn
    self.request = request
    self.logger = logger
    self.completion = completion
  }

  func start() { sendRequest() }

  func cancel() {
    isOver = true
    for connection in connections { connection.close() }
  }

  private func sendRequest() {
    guard !isOver else { return }
    let connection = connections[next % connections.count]
    connection.connect()
    // An old cluster would add this node as a member, although the two cannot work together.
    connection.unary(
      Methods.PeerService.join.path, Internal.JoinRequest(onlyAsks: true).encoded(),
      deadline: turn.now + .seconds(5)
    ) { [weak self] reply in
      guard let self, !isOver else { return }
      guard reply.status.isOK, let answer = try? Internal.JoinResponse(decoding: reply.message)
      else {
        explain(reply, from: connection)
        return retry()
      }
      guard let objection = PeerVersions.objection(to: answer) else {
        return sendRequest(over: connection)
      }
      log("the node at \(connection.address) \(objection)", connection.address, passes: false)
      retry()
    }
  }

  private func sendRequest(over connection: ClientConnection) {
    request.clock = Clock.now.microseconds
    connection.unary(
      Methods.PeerService.join.path, request.encoded(), deadline: turn.now + .seconds(5)
    ) { [weak self] reply in
      self?.receive(reply, from: connection)
    }
  }

  private func receive(_ reply: Reply, from connection: ClientConnection) {
    guard !isOver else { return }
    if reply.status.isOK, let response = try? Internal.JoinResponse(decoding: reply.message),
      response.node != 0
    {
      cancel()
      return completion(response)
    }
    explain(reply, from: connection)
    retry()
  }

  private func retry() {
    next += 1
    // Tries every address once in quick succession, then backs off.
    var wait = TimeSpan.milliseconds(20)
    if next % connections.count == 0 {
      wait = backoff
      backoff = min(backoff + backoff, .seconds(2))
    }
    turn.eventLoop.assumeIsolated().scheduleTask(in: .microseconds(wait.microseconds)) {
      [weak self] in self?.sendRequest()
    }
  }

  /// Logs why a node did not accept the join request.
  private func explain(_ reply: Reply, from connection: ClientConnection) {
    let address = connection.address
    let why = reply.status.message.isEmpty ? reply.status.description : reply.status.message
    if reply.isFromServer {
      return log(why, address, passes: Failure(reply.status).passesByItself)
    }
    // The other node is not running yet, or is slow.
    guard connection.hasReachedPeer, connection.state != .ready else {
      return log(why, address, passes: true)
    }
    // On the first attempt, the other node may have been starting or stopping.
    guard next >= connections.count else { return }
    // Both nodes use TLS, but the handshake fails.
    guard isInPlaintext else { return log(why, address, passes: false) }
    let sentence = TLSOnlyNode.sentence(about: address)
    guard reasons.isDue(sentence, at: turn.now, repeats: true) else { return }
    TLSOnlyNode.find(at: address, turn) { [weak self] speaksTLS in
      self?.log(speaksTLS ? sentence : why, address, passes: !speaksTLS)
    }
  }

  /// - Parameter passes: whether the problem is transient and needs no intervention. Other problems
  ///   are logged every minute.
  private func log(_ why: String, _ address: Address, passes: Bool) {
    guard !isOver, reasons.isDue(why, at: turn.now, repeats: !passes) else { return }
    reasons.add(why, at: turn.now)
    logger.log(
      level: passes ? .info : .warning, "cannot join the cluster yet; retrying",
      metadata: ["asked": "\(address)", "why": "\(why)"])
  }
}

extension Node {
  /// Registers `PeerService.Join`. The leader handles the requests, except that any node answers
  /// those with `onlyAsks`.
  func serveJoins(into router: inout Router) {
    pipeline.serve(
      Methods.PeerService.join, .leader, into: &router,
      answersLocally: { [unowned self] in refuseUnproved($0) || answerClusterQuestion($0) }
    ) { [unowned self] in admit($0) }
  }

  /// Rejects a request from a node that does not prove its name, and returns whether it did so. The
  /// receiving node checks this, because the leader only sees the certificate of the node that
  /// forwards the request.
  private func refuseUnproved(_ call: NodeCall) -> Bool {
    guard tls != nil, !call.requester.isForwarded else { return false }
    // A request that cannot be decoded is rejected later.
    let request = (try? Internal.JoinRequest(decoding: call.request)) ?? Internal.JoinRequest()
    guard let failure = PeerProof(call.call).refusal(of: request) else { return false }
    logRefused(call.call.peer, failure.message)
    call.fail(failure)
    return true
  }

  /// Responds with this node's cluster if `call` only asks for that, and returns whether it handled
  /// the call.
  private func answerClusterQuestion(_ call: NodeCall) -> Bool {
    guard let request = try? Internal.JoinRequest(decoding: call.request), request.onlyAsks else {
      return false
    }
    // The node listens before it has opened its data directory. A founding node would misread the
    // response 0 as meaning that this node belongs to no cluster.
    guard dataDirectory != nil else {
      call.finish(
        Status(Failure(.unavailable, .notReady, "this node is still starting: try again")))
      return true
    }
    var answer = Internal.JoinResponse(
      clusterHigh: cluster.high, clusterLow: cluster.low, node: hasJoined ? id.rawValue : 0,
      address: address.description, addressIndex: addressIndex.rawValue)
    addNodeKeys(to: &answer)
    call.respond(answer.encoded(), at: .zero)
    return true
  }

  private func admit(_ call: NodeCall) {
    let request: Internal.JoinRequest
    do {
      request = try Internal.JoinRequest(decoding: call.request)
    } catch { return call.fail(error) }
    let versions = PeerVersions(
      protocolVersion: request.protocol,
      machineVersion: UInt32(clamping: request.machineVersion))
    if let rejection = versions.rejection(own: options.versions, inForce: machineVersion) {
      return refuse(request, call, Failure(.failedPrecondition, .versionMismatch, rejection))
    }
    guard (1...128).contains(request.name.utf8.count), Address(request.address) != nil,
      request.address.utf8.count <= Configuration.addressLimit, request.incarnation != 0
    else {
      return call.fail(
        Failure(
          .invalidArgument, .messageMalformed,
          "the join request has a missing or invalid name or address"))
    }
    let claimed = ClusterID(high: request.clusterHigh, low: request.clusterLow)
    guard claimed == .none || claimed == cluster else {
      return refuse(
        request, call,
        Failure(
          .failedPrecondition, .memberUnknown,
          """
          the joining node's data directory belongs to cluster \(claimed), but this is cluster \
          \(cluster)
          """,
          metadata: [
            Failure.Entry("cluster", cluster.description),
            Failure.Entry("index", "\(replicaBox?.summary.last.rawValue ?? 0)"),
          ]))
    }
    // An existing member is checking whether it still belongs to the cluster.
    guard request.node == 0 else { return answerMember(NodeID(request.node), request, call) }
    // New voters with fast clocks could form a majority, and start every scheduled run early.
    let lead = Instant(microseconds: max(0, request.clock)) - Clock.now
    guard lead <= .seconds(30) else {
      let why =
        "the joining node's clock is more than 30s ahead of the leader's: correct the wrong clock"
      return refuse(request, call, Failure(.failedPrecondition, .fieldInvalid, why))
    }
    let completion: NodeCompletion = { [unowned self] answer in
      if case .failure(let failure) = answer.result { return refuse(request, call, failure) }
      call.finish(answer)
    }
    let joined = { [unowned self] (node: NodeID) in
      logger.info("member added", metadata: ["node": "\(node)", "name": "\(request.name)"])
      auditJoin(request, call)
      var response = Internal.JoinResponse(
        clusterHigh: cluster.high, clusterLow: cluster.low, node: node.rawValue)
      addPrivateKeys(to: &response, for: call.call)
      call.respond(response.encoded(), at: appliedPosition)
    }
    guard let id = reserveCallID(completion, call, joined: joined) else { return }
    // On an encrypted connection, the name was checked here or by the node that forwarded the
    // request. Plaintext connections are trusted if they come from this host (decision 0005).
    let proof = PeerProof(call.call)
    step(
      .join(
        id,
        NodeJoinRequest(
          name: request.name, incarnation: Incarnation(request.incarnation),
          address: request.address,
          isProved: proof.isEncrypted || proof.isLoopback || options.isInsecure,
          knownVersion: versions.machineVersion)))
  }

  /// Tells a node whether it is still a member. Only a ready leader says no, and only once the
  /// removal is committed and therefore final.
  private func answerMember(_ node: NodeID, _ request: Internal.JoinRequest, _ call: NodeCall) {
    let isCommitted =
      !configuration.configuration.isJoint
      && configuration.index <= replicaBox?.summary.commit ?? .zero
    guard configuration.configuration.member(node) == nil, isCommitted else {
      let response = Internal.JoinResponse(
        clusterHigh: cluster.high, clusterLow: cluster.low, node: request.node)
      return call.respond(response.encoded(), at: appliedPosition)
    }
    refuse(
      request, call,
      Failure(
        .failedPrecondition, .memberUnknown,
        "\(request.name) (\(node)) was removed and is no longer a member of cluster \(cluster)",
        metadata: [Failure.Entry("removed", node.description)]))
  }

  /// Rejects a join request and logs the reason. Repeated rejections for the same reason are logged
  /// once.
  private func refuse(_ request: Internal.JoinRequest, _ call: NodeCall, _ failure: Failure) {
    // Digits are ignored in the comparison, because a reason may contain a duration that changes
    // every time.
    let reason = request.name + failure.message.filter { !$0.isNumber }
    if logged.joinRefusal != reason {
      logged.joinRefusal = reason
      logger.log(
        level: failure.passesByItself ? .info : .warning, "rejected a join request",
        metadata: [
          "name": "\(request.name)", "address": "\(request.address)", "why": "\(failure.message)",
        ])
    }
    call.fail(failure, at: appliedPosition)
  }

  /// The machine version that the cluster currently writes.
  public var machineVersion: UInt32 {
    replicaBox?.machineVersion ?? StateMachine.firstVersion
  }

  /// The members that prevent the cluster from activating a newer machine version, because they
  /// only support an older one or have not reported theirs since this node started. On the leader,
  /// this includes unresponsive members.
  public var versionHolders: [NodeID] { replicaBox?.read { $0.versionHolders } ?? [] }
}

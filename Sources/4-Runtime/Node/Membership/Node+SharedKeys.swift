public import Certificates
import Definitions
import GRPC
import Logging
public import Messages
import NIOCore
import NIOPosix
import Queries
import Raft
import Sealing
import StateMachine
public import Units

/// The state of a node's exchange of private keys.
struct KeySharing {
  var next = Monotonic.zero
  /// A node that learns of different keys asks early, but not before this time.
  var earliest = Monotonic.zero
  var isBusy = false
  /// The members' responses in the last round, without their keys.
  var responses: [NodeID: Internal.ShareKeysResponse] = [:]
  /// Client certificates, each with the CA whose signature has been verified.
  var checkedClients: Set<[ParsedCertificate]> = []
}

/// Gives every node the key of the cluster's CA and the keys for secrets. The leader and each follower
/// ask each other, and keep what is newer, so no change depends on a node being up at the time.
extension Node {
  private var sharesKeys: Bool { !options.isInsecure && options.tls?.allowsPlaintext == false }
  private var keyDigest: Bytes { ContentHash(of: keyWatch.files.encoded()).bytes }

  /// The members that do not yet use a certificate from this CA, as far as the leader knows.
  public func members(without authority: ParsedCertificate) -> [String] {
    var responses = accessWork.sharing.responses
    responses[id] = ownKeys
    return configuration.configuration.members
      .filter { responses[$0.id]?.authority != authority.fingerprint.bytes }.map { name(of: $0.id) }
  }

  /// Makes the cluster use a new CA, or the outside one whose key is given.
  public func replaceAuthority(
    importing key: Bytes?, then done: @escaping (Result<ParsedCertificate, Failure>) -> Void
  ) {
    func fail(_ why: String) { done(.failure(Failure(.failedPrecondition, .fieldInvalid, why))) }
    guard sharesKeys, let directory = options.machineDirectory,
      let trusted = tls?.current.authorities
    else {
      return fail(
        "first restart the nodes with certificates, and without --insecure and --allow-plaintext")
    }
    let (present, now) = (certificates?.authority, Clock.now)
    guard key != nil || present != nil else {
      return fail(
        "this cluster has an outside CA: first import its key with 'clusterctl cert import'")
    }
    pool.runIfActive(eventLoop: turn.eventLoop) { () throws -> ParsedCertificate in
      // The file may be newer than `present`, which also makes a repeated import harmless.
      let stored = present == nil ? nil : try directory.authority()
      let new =
        try key.map {
          try OwnAuthority(importing: $0, for: stored.map { [$0.certificate] } ?? trusted)
        }
        ?? stored?.replaced(at: now)
      if let new { try directory.store(new) }
      return new?.certificate ?? trusted[0]
    }.assumeIsolated().whenComplete { [self] result in
      switch result {
      case .failure(let error): fail("\(error)")
      case .success(let authority): rereadKeyFile { done(.success(authority)) }
      }
    }
  }

  /// Makes the next round start at once.
  public func shareKeysSoon() { accessWork.sharing.next = accessWork.sharing.earliest }

  func serveKeys(into router: inout Router) {
    serve(into: &router, Methods.PeerService.shareKeys, .local) { [unowned self] call in
      guard pipeline.directory.isKnown, isTrusted(call.call), !call.requester.isForwarded,
        status().members.contains(where: { $0.name == call.call.certificate?.node })
      else {
        return call.fail(Failure(.permissionDenied, .permissionDenied, "only members share keys"))
      }
      var response = ownKeys
      if (try? Internal.ShareKeysRequest(decoding: call.request))?.digest != keyDigest {
        response.keys = keyWatch.files
        shareKeysSoon()
      }
      call.respond(response.encoded(), at: .zero)
    }
  }

  func shareKeysIfDue() {
    guard sharesKeys, !accessWork.sharing.isBusy, turn.now >= accessWork.sharing.next, let leaderID,
      pipeline.directory.isKnown, machineVersion.follows(.enrolment), !isFounding
    else { return }
    let others =
      leaderID == id
      ? configuration.configuration.members.map(\.id).filter { $0 != id } : [leaderID]
    let request = Internal.ShareKeysRequest(digest: keyDigest).encoded()
    let links = others.compactMap { peers.link($0) }.filter(\.isReachable)
    var (responses, open) = ([NodeID: Internal.ShareKeysResponse](), links.count)
    accessWork.sharing.isBusy = true
    if links.isEmpty { return endRound([:], isComplete: others.isEmpty) }
    for link in links {
      link.connectionForCalls().unary(
        Methods.PeerService.shareKeys.path, request, deadline: turn.now + .seconds(2)
      ) { [weak self] reply in
        if reply.status.isOK { responses[link.peer] = try? .init(decoding: reply.message) }
        open -= 1
        if open == 0, self?.end == nil {
          self?.endRound(responses, isComplete: responses.count == others.count)
        }
      }
    }
  }

  private func endRound(_ responses: [NodeID: Internal.ShareKeysResponse], isComplete: Bool) {
    var received = responses.values.compactMap(\.keys)
    if isLeading, isComplete {
      enrolMembers(responses)
      // An upgraded cluster may have no key for secrets. Every member has said so, or two keys could
      // arise.
      if options.ownsKeyFile, (received + [keyWatch.files]).allSatisfy(\.secrets.isEmpty),
        readMachine({ $0.secretKeys.isEmpty }) == true
      {
        received.append(Internal.PrivateKeys(secrets: KeyFile.newLine()))
      }
    }
    accessWork.sharing.responses = responses.mapValues { .init(authority: $0.authority) }
    store(received) { [self] error in
      if let error {
        logger.warning("cannot store the cluster's keys", metadata: ["why": "\(error)"])
      }
      // Key files that an operator manages can differ for good.
      let pause = TimeSpan.seconds(error == nil ? 5 : 60)
      (accessWork.sharing.next, accessWork.sharing.earliest) = (
        turn.now + pause, turn.now + .seconds(1)
      )
      accessWork.sharing.isBusy = false
    }
  }

  /// Records the keys of all members at once, because the first recorded key shuts out every other.
  private func enrolMembers(_ responses: [NodeID: Internal.ShareKeysResponse]) {
    guard hasOwnAuthority, access.nodeKeys.isEmpty else { return }
    let all = (Array(responses) + [(id, ownKeys)]).sorted { $0.0 < $1.0 }
    let members = all.compactMap { node, response in
      ContentHash(bytes: response.ownKey[...]).map { EnrolCommand.Member(name(of: node), key: $0) }
    }
    guard members.count == configuration.configuration.members.count else { return }
    let header = CommandHeader(.enrol, principal: BuiltInPrincipal.owner(options.name))
    submit(Command(header, body: EnrolCommand.members(members).encoded()), for: nil) { _ in }
  }

  private var ownKeys: Internal.ShareKeysResponse {
    // A node's own file lists the present CA first.
    guard let authority = certificates?.authority?.certificate, let set = tls?.current,
      set.authorities.first == authority, let own = set.own
    else { return Internal.ShareKeysResponse() }
    return Internal.ShareKeysResponse(
      ownKey: own.keyHash.bytes, authority: authority.fingerprint.bytes)
  }

  private func isTrusted(_ call: ServerCall) -> Bool {
    sharesKeys && call.isEncrypted && call.isFromNode
  }

  /// Adds the keys that a new member needs before it votes.
  func addPrivateKeys(to response: inout Internal.JoinResponse, for call: ServerCall) {
    if isTrusted(call) { response.keys = keyWatch.files }
  }

  /// Stores the keys that a new member has received, and then calls `next`.
  func storePrivateKeys(of response: Internal.JoinResponse, then next: @escaping () -> Void) {
    guard let directory = options.machineDirectory else { return next() }
    store(response.keys.map { [$0] } ?? [], first: { try directory.abandonFounding() }) {
      [self] error in
      if let error { return finish(NodeEnd(.io, "\(error)")) }
      accessWork.founderToken = nil
      next()
    }
  }

  private func store(
    _ received: [Internal.PrivateKeys], first: (@Sendable () throws -> Void)? = nil,
    then done: @escaping ((any Error)?) -> Void
  ) {
    guard let directory = options.machineDirectory, !received.isEmpty || first != nil else {
      return done(nil)
    }
    // An operator's own key file is never written.
    pool.runIfActive(eventLoop: turn.eventLoop) { [ownsKeyFile = options.ownsKeyFile] in
      try first?()
      for keys in received {
        if !keys.authority.isEmpty {
          try directory.store(OwnAuthority(text: keys.authority, of: "the CA"))
        }
        let own = try directory.read(.secretKeys) ?? []
        let merged = KeyFile.merging(keys.secrets, into: own)
        if ownsKeyFile, merged != own { try directory.write(merged, to: .secretKeys) }
      }
    }.assumeIsolated().whenComplete { [weak self] result in
      guard let self, end == nil else { return }
      if case .failure(let error) = result { return done(error) }
      rereadKeyFile { done(nil) }
    }
  }
}

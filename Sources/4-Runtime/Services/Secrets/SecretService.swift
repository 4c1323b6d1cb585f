internal import Definitions
internal import GRPC
internal import Masking
internal import Messages
internal import Node
internal import Queries
internal import Sealing
internal import StateMachine
internal import Units

/// Implements `carillon.v1.SecretService`. A value is encrypted before it becomes a command, and
/// decrypted only after its use has been committed.
struct SecretService {
  let context: ServiceContext
  let diagnosis: Diagnosis

  private typealias Method = Methods.SecretService
  private var node: Node { context.node }

  func register(into router: inout Router) {
    context.registerRead(&router, Method.getSecret, .getSecret)
    context.registerRead(&router, Method.listSecrets, .listSecrets)
    serve(&router, Method.createSecret, .write) { call throws(Failure) in
      try write(call, Method.createSecret, .createSecret, \CreateSecretRequest.secret)
    }
    serve(&router, Method.updateSecret, .write) { call throws(Failure) in
      try write(call, Method.updateSecret, .updateSecret, \UpdateSecretRequest.secret)
    }
    serve(&router, Method.deleteSecret, .write, delete)
    serve(&router, Method.getSecretKeys, .read, keys)
    serve(&router, Method.rotateSecretKey, .leader) { call throws(Failure) in
      try context.checkVersion(of: call.request, Method.rotateSecretKey)
      try KeyRotation(RotateSecretKeyRequest(decoding: call.request), call, node).start()
    }
    node.serve(into: &router, Method.resolveSecrets, .leader) { call in
      do throws(Failure) { try resolve(call) } catch { call.fail(error, at: node.appliedPosition) }
    }
  }

  /// Rereads the key file before each call, so that an admin who has just changed it need not wait
  /// for the node to notice.
  private func serve(
    _ router: inout Router, _ method: Messages.Method, _ kind: MethodKind,
    _ handler: @escaping (NodeCall) throws(Failure) -> Void
  ) {
    node.serve(into: &router, method, kind) { call in
      node.rereadKeyFile {
        do throws(Failure) { try handler(call) } catch {
          call.fail(error, at: node.appliedPosition)
        }
      }
    }
  }

  /// The request is always re-encoded, because its bytes may contain a plaintext value that a later
  /// occurrence of the field overrides.
  private func write<Request: WireMessage>(
    _ call: NodeCall, _ method: Messages.Method, _ kind: CommandKind,
    _ field: WritableKeyPath<Request, Secret?>
  ) throws(Failure) {
    try context.checkVersion(of: call.request, method)
    var request = try Request(decoding: call.request)
    let secret = request[keyPath: field] ?? Secret()
    guard secret.value.count <= SealedValue.maxValueBytes else {
      throw Refusal.tooLarge(
        "secret.value", bytes: UInt64(secret.value.count),
        maximum: UInt64(SealedValue.maxValueBytes)
      ).clientFailure
    }
    let plain = call.request
    var hashes = [Hash128(of: plain)]
    if !secret.value.isEmpty {
      let key = try node.sealingKey(node.readMachine { $0.activeSecretKey })
      request[keyPath: field]?.value = key.seal(secret.value, named: secret.name).encoded()
      // The first call may have been made before a key rotation.
      hashes = ([key] + node.keyRing.keys).map { $0.fingerprint(of: plain) }
    }
    let headers = try hashes.map { hash throws(Failure) in
      try context.header(kind, call, method, versionCheck: .init(refusal: nil, hash: hash))
    }
    let repeated = headers.first { call.repeats($0.idempotency) }
    let wasOpen = node.readMachine { $0.isAdminOnly(secret: secret.name) } == false
    node.submit(Command(repeated ?? headers[0], body: request.encoded()), for: call) { answer in
      let texts = warnings(about: secret, wasOpen: wasOpen, for: call.requester.principal.name)
      call.finish(answer.with(AnswerWarnings(texts, in: \Secret.warnings)))
    }
  }

  private func warnings(about secret: Secret, wasOpen: Bool, for caller: String) -> [String] {
    var warnings: [String] = []
    if wasOpen, secret.adminOnly {
      warnings.append(
        """
        the secret's jobs now need a worker whose role is limited to its modules. Operators could \
        change these modules until now, so review them and then replace the value
        """)
    }
    if (1..<Masker.minSecretBytes).contains(secret.value.count) {
      warnings.append(
        """
        the value is shorter than \(Masker.minSecretBytes) bytes, so it will not be masked in \
        logs
        """)
    }
    let buckets = secret.value.isEmpty ? [] : node.readMachine { $0.bucketsWithLogs } ?? []
    if let bucket = buckets.first(where: { $0.secret == secret.name }) {
      warnings.append(
        "the logs in \(bucket.url) are readable only if this value is a key for that bucket: "
          + "store the key of another bucket under another name")
    }
    let users = node.readMachine {
      $0.sealedSecret(named: secret.name) == nil
        ? nil : $0.users(ofSecret: secret.name, for: caller)
    }
    if let refused = users?.filter(\.isRefused).map(\.user), !refused.isEmpty {
      warnings.append(
        """
        the secret is referenced by \(Findings.list(refused)), which the secret's restrictions \
        do not allow
        """)
    }
    return warnings
  }

  private func delete(_ call: NodeCall) throws(Failure) {
    let name = try DeleteSecretRequest(decoding: call.request).secret
    let caller = call.requester.principal.name
    let users = node.readMachine { $0.users(ofSecret: name, for: caller).map(\.user) } ?? []
    let warnings =
      users.isEmpty
      ? [] : ["the secret is used by \(Findings.list(users)), which will fail without it"]
    context.submit(
      Command(try context.header(.deleteSecret, call, Method.deleteSecret), body: call.request),
      call,
      warnings: AnswerWarnings(warnings, in: \DeleteSecretResponse.warnings))
  }

  private func keys(_ call: NodeCall) throws(Failure) {
    let survey = KeySurvey(node: node)
    if try GetSecretKeysRequest(decoding: call.request).local {
      return call.respond(survey.own.encoded(), at: node.appliedPosition)
    }
    node.query(Query(.barrier, []), try context.freshness(call), for: call) { answer in
      guard case .success = answer.result else { return call.finish(answer) }
      survey.gather(for: call) { call.respond($0.encoded(), at: answer.position) }
    }
  }

  /// The command has no idempotency key, because a stored response would outlive the lease and
  /// bypass the audit log.
  private func resolve(_ call: NodeCall) throws(Failure) {
    try context.checkVersion(of: call.request, Method.resolveSecrets)
    let request = try ResolveSecretsRequest(decoding: call.request)
    try context.checkOwner(of: ServiceContext.session(request.session), call)
    let command = Command(context.header(.resolveSecrets, of: call), body: call.request)
    node.submit(command, for: call) { answer in
      guard case .success(let sealed) = answer.result else { return call.finish(answer) }
      if let values = try? open(sealed) { return call.respond(values, at: answer.position) }
      // The key file may have been only partly written when it was last read.
      node.rereadKeyFile {
        let result = Result { () throws(Failure) in try open(sealed) }
        if case .failure(let error) = result, node.keyWarning != nil {
          return handOver(call, or: error)
        }
        call.finish(NodeAnswer(result, at: answer.position))
      }
    }
  }

  /// A leader that lacks a key yields to a voter that has all keys, and the worker then asks again.
  private func handOver(_ call: NodeCall, or failure: Failure) {
    let ids = node.status().members.map(\.id)
    diagnosis.askMembers(nil) { members, _ in
      let successor = zip(ids, members).first { _, member in
        member.isVoter && member.impairment == .unspecified && member.report?.couldLead == true
      }
      guard let successor else { return call.fail(failure) }
      node.transferLeadership(to: successor.0) { answer in
        if case .failure(let error) = answer.result, error.code == .deadlineExceeded {
          return call.fail(failure)
        }
        call.fail(Failure(.unavailable, .notReady, failure.message))
      }
    }
  }

  private func open(_ answer: Bytes) throws(Failure) -> Bytes {
    var response = try ResolveSecretsResponse(decoding: answer)
    for (index, sealed) in response.values.enumerated() {
      response.values[index].value = try node.open(SealedValue(sealed.value), named: sealed.name)
    }
    return response.encoded()
  }
}

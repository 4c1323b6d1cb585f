internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import Sealing
internal import StateMachine
internal import Units

/// Implements `CallHook`. A signed call arrives without credentials, and must learn nothing about
/// the cluster unless its signature is valid.
struct HookService {
  let context: ServiceContext

  private static let method = Methods.ModuleService.callHook
  private static let unknownSigner = Failure(
    .unauthenticated, .unauthenticated,
    """
    the request has neither a token for this hook nor a valid signature: check the URL, the \
    secret and the signature header
    """)
  private static let expired = Failure(
    .unauthenticated, .unauthenticated,
    """
    the signed timestamp differs from the cluster's time by more than \(HookScheme.tolerance): \
    check the sender's clock, and sign each retry again
    """)

  func register(into router: inout Router) {
    context.node.serve(into: &router, HookService.method, .write, checksLargeRequests: true) {
      call in
      let headers = HookHeaders(metadata: call.metadata[HookHeaders.metadataKey] ?? "")
      context.handle(call, HookService.method, .callHook) { command in
        authenticate(command, call, headers)
      } _: { _ in
        nil
      }
    }
  }

  private func authenticate(_ command: Command, _ call: NodeCall, _ headers: HookHeaders) {
    let node = context.node
    let request = (try? CallHookRequest(decoding: command.body)) ?? CallHookRequest()
    var headers = headers
    for header in request.headers { headers.add(header.key, header.value) }
    let command = keeping(headers, in: command, request)
    guard let (module, route) = node.readMachine({ $0.signedRoute(of: request) }) else {
      let hasRole = call.requester.principal.rights.has(.publisher)
      return hasRole ? submit(command, call) { _ in } : call.fail(HookService.unknownSigner)
    }
    func refuse(_ failure: Failure) {
      let mayKnow = node.readMachine { $0.denial(of: command) } == nil
      call.fail(mayKnow ? failure : HookService.unknownSigner)
    }
    let mismatch = Failure(
      .unauthenticated, .unauthenticated,
      """
      missing or invalid signature: route '\(module)/\(route.route)' requires \
      \(route.requirement) the secret '\(route.secret)'
      """)
    do throws(Failure) {
      if let refusal = node.readMachine({
        $0.refusal(ofSecret: route.secret, module: module, isJob: false)
      }) {
        throw refusal.clientFailure
      }
      let secret = try node.openSecret(named: route.secret)
      let shown = call.metadata[HookSignature.metadataKey] ?? ""
      if headers[route.signatureHeader] == nil,
        let signature = HookSignature(header: route.signatureHeader, in: shown)
      {
        headers.add(
          signature.header, String(decoding: Base64.encode(signature.code), as: UTF8.self))
      }
      let (scheme, now) = (route.scheme, node.wallClock)
      let isRejected = call.metadata[HookHeaders.rejectedKey] != nil
      func count(_ failure: Failure) {
        // The client or the gateway repeats a call that ends with one of these codes.
        let isOpen = [.unavailable, .cancelled, .deadlineExceeded, .unknown].contains(failure.code)
        guard !isOpen, isRejected || !request.validateOnly else { return }
        // The message about a schema may quote the body.
        let reason =
          failure.reason == .schemaMismatch
          ? "the body violates the event's schema" : failure.message
        context.hookRejections.add(
          "\(module)/\(route.route)", reason: reason, at: node.wallClock, logger: node.logger)
      }
      context.checkOffLoop(bytes: command.body.count, refused: { call.fail($0) }) {
        (verdict: HookScheme.Verdict) in
        if verdict == .invalid { return refuse(mismatch) }
        if verdict == .expired {
          count(HookService.expired)
          return call.fail(HookService.expired)
        }
        if scheme == .slack, let challenge = SlackBody.challenge(in: request.payload) {
          let answer = PublishEventsResponse(challenge: challenge).encoded()
          return call.finish(NodeAnswer(.success(answer), at: node.appliedPosition))
        }
        submit(
          signed(command, with: route.secret, call), call, isSlack: scheme == .slack, failed: count)
      } work: { [headers] in
        scheme.verify(request.payload, headers, secret: secret, now: now)
      }
    } catch {
      refuse(error)
    }
  }

  /// Leaves only the route's headers in the command, because the others may contain credentials.
  private func keeping(_ headers: HookHeaders, in command: Command, _ request: CallHookRequest)
    -> Command
  {
    var changed = request
    changed.headers = context.node.readMachine { $0.keptHeaders(of: request, among: headers) } ?? []
    return changed.headers == request.headers
      ? command : Command(command.header, body: changed.encoded())
  }

  /// All senders that use the same secret count as one principal, which has its own idempotency
  /// keys.
  private func signed(_ command: Command, with secret: String, _ call: NodeCall) -> Command {
    var command = command
    let signer = BuiltInPrincipal.signer(secret)
    command.header.principal = signer
    command.header.idempotency?.scope =
      CommandHeader.Idempotency(
        principal: signer, method: HookService.method.path, key: call.idempotencyKey ?? "", body: []
      ).scope
    return command
  }

  private func submit(
    _ command: Command, _ call: NodeCall, isSlack: Bool = false, failed: @escaping (Failure) -> Void
  ) {
    func fail(_ failure: Failure) {
      failed(failure)
      call.fail(failure, at: context.node.appliedPosition)
    }
    func proceed(_ result: Result<CallHookRequest, Failure>) {
      let request: CallHookRequest
      do { request = try result.get() } catch { return fail(error) }
      guard call.metadata[HookHeaders.rejectedKey] == nil else {
        let text = "the content type, the encoding or a query parameter is not supported"
        return fail(.field("payload", .fieldInvalid, text))
      }
      // The route's event, and therefore the payload's schema, must be looked up in the state.
      let check = context.node.readMachine { $0.eventName(of: request) }.flatMap {
        context.stateCheck(
          of: Payloads(event: $0, Payload(bytes: request.payload, contentType: "")))
      }
      context.submit(Command(command.header, body: request.encoded()), after: check, for: call) {
        if case .failure(let failure) = $0.result { failed(failure) }
        call.finish($0)
      }
    }
    let read: @Sendable () -> Result<CallHookRequest, Failure> = {
      Result { () throws(Failure) in try HookService.read(command.body, isSlack: isSlack) }
    }
    guard ServiceContext.isExpensive(command.body, .callHook) else { return proceed(read()) }
    context.checkOffLoop(bytes: command.body.count, refused: fail, then: proceed, work: read)
  }

  /// Returns the request with valid JSON as its payload. This comes after the check of the signature,
  /// which covers the original bytes.
  private static func read(_ body: Bytes, isSlack: Bool) throws(Failure) -> CallHookRequest {
    var request = try CallHookRequest(decoding: body)
    if !SlackBody.isForm(request.payload) {
      request.payload = JSON.repaired(hookBody: request.payload)
      try Checks.json(request.payload, "", at: "payload")
    } else if isSlack {
      request.payload = try SlackBody.json(ofForm: request.payload)
    } else {
      let text = "the body is a form: send JSON, or set the route's signatureScheme to slack"
      throw .field("payload", .jsonSyntax, text)
    }
    return request
  }
}

extension Module.Route {
  fileprivate var scheme: HookScheme {
    switch signatureScheme {
    case .gitlabToken: .gitLabToken
    case .standardWebhooks: .standardWebhooks
    case .svix: .svix
    case .stripe: .stripe
    case .slack: .slack
    default: .hmac(header: signatureHeader, timestampHeader: timestampHeader)
    }
  }

  /// Describes what a call must contain. The words "the secret" follow.
  fileprivate var requirement: String {
    let content =
      timestampHeader.isEmpty ? "the body" : "the time in \(timestampHeader), a colon and the body"
    return switch scheme {
    case .hmac: "the header \(signatureHeader) with the HMAC-SHA256 of \(content), keyed with"
    case .gitLabToken: "the header X-Gitlab-Token with"
    case .standardWebhooks:
      "the headers webhook-id, webhook-timestamp and webhook-signature, signed with"
    case .svix, .stripe, .slack: "the header \(signatureHeader) and a timestamp, signed with"
    }
  }
}

internal import GRPC
internal import Messages
internal import Node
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
      let isSlack = headers[HookHeaders.slackSignature] != nil
      context.handle(call, HookService.method, .callHook) { command in
        authenticate(command, call, headers)
      } _: { (body, _) throws(Failure) in
        let payload = try CallHookRequest(decoding: body).payload
        if !isSlack || !SlackBody.isForm(payload) { try Checks.json(payload, "", at: "payload") }
        return nil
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
      return hasRole ? submit(command, request, call) : call.fail(HookService.unknownSigner)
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
      context.checkOffLoop(bytes: command.body.count, refused: { call.fail($0) }) {
        (verdict: HookScheme.Verdict) in
        switch verdict {
        case .valid where scheme == .slack:
          submit(fromSlack: signed(command, with: route.secret, call), request, call)
        case .valid: submit(signed(command, with: route.secret, call), request, call)
        case .invalid: refuse(mismatch)
        case .expired: call.fail(HookService.expired)
        }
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

  private func submit(fromSlack command: Command, _ request: CallHookRequest, _ call: NodeCall) {
    if let challenge = SlackBody.challenge(in: request.payload) {
      let answer = PublishEventsResponse(challenge: challenge).encoded()
      return call.finish(NodeAnswer(.success(answer), at: context.node.appliedPosition))
    }
    guard SlackBody.isForm(request.payload) else { return submit(command, request, call) }
    context.checkOffLoop(bytes: command.body.count, refused: { call.fail($0) }) {
      (result: Result<CallHookRequest, Failure>) in
      switch result {
      case .success(let new): submit(Command(command.header, body: new.encoded()), new, call)
      case .failure(let failure): call.fail(failure)
      }
    } work: {
      Result { () throws(Failure) in
        var new = try CallHookRequest(decoding: command.body)
        new.payload = try SlackBody.json(ofForm: new.payload)
        return new
      }
    }
  }

  /// The route's event, and therefore the payload's schema, must be looked up in the state.
  private func submit(_ command: Command, _ request: CallHookRequest, _ call: NodeCall) {
    if SlackBody.isForm(request.payload) {
      let text = "the body is a form: send JSON, or set the route's signatureScheme to slack"
      return call.fail(.field("payload", .jsonSyntax, text))
    }
    let payloads = context.node.readMachine { $0.eventName(of: request) }.map {
      Payloads(event: $0, Payload(bytes: request.payload, contentType: ""))
    }
    context.submit(command, call, payloads)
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

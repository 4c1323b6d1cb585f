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

  func register(into router: inout Router) {
    context.node.serve(into: &router, HookService.method, .write, checksLargeRequests: true) {
      call in
      context.handle(call, HookService.method, .callHook) { command in
        authenticate(command, call)
      } _: { (body, _) throws(Failure) in
        try Checks.json(CallHookRequest(decoding: body).payload, "", at: "payload")
        return nil
      }
    }
  }

  private func authenticate(_ command: Command, _ call: NodeCall) {
    let node = context.node
    let request = (try? CallHookRequest(decoding: command.body)) ?? CallHookRequest()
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
      missing or invalid signature: route '\(module)/\(route.route)' requires the header \
      \(route.signatureHeader) with the HMAC-SHA256 of the body, keyed with the secret \
      '\(route.secret)'
      """)
    do throws(Failure) {
      if let refusal = node.readMachine({
        $0.refusal(ofSecret: route.secret, module: module, isJob: false)
      }) {
        throw refusal.clientFailure
      }
      let secret = try node.openSecret(named: route.secret)
      let shown = call.metadata[HookSignature.metadataKey] ?? ""
      guard let signature = HookSignature(header: route.signatureHeader, in: shown) else {
        throw mismatch
      }
      context.checkOffLoop(bytes: command.body.count, refused: { call.fail($0) }) {
        (isValid: Bool) in
        isValid
          ? submit(signed(command, with: route.secret, call), request, call) : refuse(mismatch)
      } work: {
        signature.isValid(for: request.payload, secret: secret)
      }
    } catch {
      refuse(error)
    }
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

  /// The route's event, and therefore the payload's schema, must be looked up in the state.
  private func submit(_ command: Command, _ request: CallHookRequest, _ call: NodeCall) {
    let payloads = context.node.readMachine { $0.eventName(of: request) }.map {
      Payloads(event: $0, Payload(bytes: request.payload, contentType: ""))
    }
    context.submit(command, call, payloads)
  }
}

internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Implements `carillon.v1.AccessService`: tokens, sign-ins, bindings, audit events, and enabling
/// and disabling access control.
struct AccessService {
  let context: ServiceContext
  var node: Node { context.node }

  func register(into router: inout Router) {
    typealias Method = Methods.AccessService
    context.registerWrite(&router, Method.createToken, .createToken) { (body) throws(Failure) in
      let request = try CreateTokenRequest(decoding: body)
      try AccessService.refuseSecret(request.token?.principal, request.binding?.principal)
    }
    context.registerWrite(&router, Method.rotateToken, .rotateToken) { (body) throws(Failure) in
      try AccessService.refuseSecret(try RotateTokenRequest(decoding: body).token)
    }
    context.registerWrite(&router, Method.revokeToken, .revokeToken) { (body) throws(Failure) in
      let request = try RevokeTokenRequest(decoding: body)
      try AccessService.refuseSecret(request.token, request.principal)
    }
    context.registerWrite(&router, Method.signIn) { (call) throws(Failure) in
      let header = try context.header(.signIn, call, Method.signIn)
      let request = try SignInRequest(decoding: call.request)
      // A value that is not a hash may be the secret itself, which must not reach the log.
      guard request.secretHash.count == 32 else {
        throw Refusal.badSecretHash(bytes: request.secretHash.count).clientFailure
      }
      return Command(header, body: SignInCommand(request, by: credential(of: call)).encoded())
    }
    context.registerWrite(&router, Method.signOut) { (call) throws(Failure) in
      let header = try context.header(.signOut, call, Method.signOut)
      return Command(header, body: SignInCommand(by: credential(of: call)).encoded())
    }
    context.registerWrite(&router, Method.createBinding, .createBinding)
    context.registerWrite(&router, Method.deleteBinding, .deleteBinding)
    context.registerWrite(&router, Method.disableAccess, .disableAccess)
    context.registerRead(&router, Method.listTokens, .listTokens)
    context.registerRead(&router, Method.listBindings, .listBindings)
    context.registerRead(&router, Method.listAuditEvents, .listAudit)
    node.serve(into: &router, Method.enableAccess, .write) { enable($0) }
    registerIssuers(into: &router)
    registerCurrent(&router, Method.getAccessReport) { report(to: $0) }
    registerCurrent(&router, Method.whoAmI) { call in
      call.respond(node.identity(of: call).encoded(), at: node.appliedPosition)
    }
    registerCurrent(&router, Method.checkAccess) { (call) throws(Failure) in
      let response = try check(CheckAccessRequest(decoding: call.request), call)
      call.respond(response.encoded(), at: node.appliedPosition)
    }
  }

  /// Returns nil if the caller is anonymous, which is possible while access control is off.
  private func credential(of call: NodeCall) -> Credential? {
    call.requester.principal.name == BuiltInPrincipal.anonymous ? nil : node.credential(of: call)
  }

  /// Registers a read that is served from this node's memory, once that is as fresh as the call
  /// requires.
  func registerCurrent(
    _ router: inout Router, _ method: Messages.Method,
    _ handler: @escaping (NodeCall) throws(Failure) -> Void
  ) {
    node.serve(into: &router, method, .read) { call in
      do throws(Failure) {
        node.query(Query(.barrier, []), try context.freshness(call), for: call) { answer in
          guard case .success = answer.result else { return call.finish(answer) }
          do throws(Failure) { try handler(call) } catch { call.fail(error, at: answer.position) }
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// Rejects a token that was given in place of a name. Requests are logged unchanged, so the token
  /// would be stored.
  private static func refuseSecret(_ names: String?...) throws(Failure) {
    for case let name? in names
    where name.hasPrefix(AccessToken.prefix) && name.count > AccessToken.length - 4 {
      throw .field(
        "token", .fieldInvalid,
        """
        this value is a secret token: use a name instead, or the ID shown by 'clusterctl access \
        tokens'
        """)
    }
  }
}

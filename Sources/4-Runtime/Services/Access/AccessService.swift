internal import Definitions
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `carillon.v1.AccessService`: tokens, sign-ins, bindings, audit events, and enabling
/// and disabling access control.
struct AccessService {
  let context: ServiceContext
  var node: Node { context.node }

  func register(into router: inout Router) {
    typealias Method = Methods.AccessService
    context.registerWrite(&router, Method.createToken) { (call) throws(Failure) in
      let request = try CreateTokenRequest(decoding: call.request)
      try AccessService.refuseSecret(request.token?.principal, request.binding?.principal)
      try refuseAddress(request.token?.principal, "token.principal")
      if request.token?.machine?.ticket == true, !node.hasOwnAuthority {
        throw .field(
          "token.machine.ticket", .fieldInvalid,
          "this cluster lacks its CA's key, so it cannot issue tickets: see 'clusterctl cert import'"
        )
      }
      return Command(try context.header(.createToken, call, Method.createToken), body: call.request)
    }
    context.registerWrite(&router, Method.rotateToken) { (call) throws(Failure) in
      var request = try RotateTokenRequest(decoding: call.request)
      request.token = try principal(named: request.token)
      return Command(
        try context.header(.rotateToken, call, Method.rotateToken), body: request.encoded())
    }
    context.registerWrite(&router, Method.revokeToken) { (call) throws(Failure) in
      var request = try RevokeTokenRequest(decoding: call.request)
      try AccessService.refuseSecret(request.token)
      request.principal = try principal(named: request.principal)
      return Command(
        try context.header(.revokeToken, call, Method.revokeToken), body: request.encoded())
    }
    context.registerWrite(&router, Method.signIn) { (call) throws(Failure) in
      let header = try context.header(.signIn, call, Method.signIn)
      let request = try SignInRequest(decoding: call.request)
      guard request.login.isEmpty, request.loginCode.isEmpty else {
        let command = try LoginChallenge.confirm(request, by: credential(of: call))
        return Command(header, body: command.encoded())
      }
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
    context.registerWrite(&router, Method.createBinding) { (call) throws(Failure) in
      let binding = try CreateBindingRequest(decoding: call.request).binding
      try refuseAddress(binding?.principal, "binding.principal")
      return Command(
        try context.header(.createBinding, call, Method.createBinding), body: call.request)
    }
    context.registerWrite(&router, Method.deleteBinding, .deleteBinding)
    context.registerWrite(&router, Method.disableAccess) { (call) throws(Failure) in
      guard node.options.isInsecure else {
        throw Failure(
          .failedPrecondition, .fieldInvalid,
          "anybody who can connect could then run commands: restart the nodes with --insecure first"
        )
      }
      _ = try DisableAccessRequest(decoding: call.request)
      return Command(
        try context.header(.disableAccess, call, Method.disableAccess), body: call.request)
    }
    EnrolmentService(node).register(into: &router)
    context.registerRead(&router, Method.listTokens, .listTokens)
    context.registerRead(&router, Method.listBindings, .listBindings)
    context.registerAuditList(&router)
    node.serve(into: &router, Method.enableAccess, .write) { enable($0) }
    registerIssuers(into: &router)
    registerPeople(into: &router)
    registerTeams(into: &router)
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
  static func refuseSecret(_ names: String?...) throws(Failure) {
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

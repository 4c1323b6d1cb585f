internal import GRPC
internal import Messages
internal import Node
internal import Notifications
internal import OpenID
internal import Queries
internal import StateMachine
internal import Units

/// The methods for issuers, and for signing in through them.
extension AccessService {
  func registerIssuers(into router: inout Router) {
    typealias Method = Methods.AccessService
    context.registerWrite(&router, Method.createIssuer) { (call) throws(Failure) in
      let header = try context.header(.createIssuer, call, Method.createIssuer)
      try check(CreateIssuerRequest(decoding: call.request).issuer ?? Issuer())
      return Command(header, body: call.request)
    }
    context.registerWrite(&router, Method.updateIssuer) { (call) throws(Failure) in
      let header = try context.header(.updateIssuer, call, Method.updateIssuer)
      try check(UpdateIssuerRequest(decoding: call.request).issuer ?? Issuer())
      return Command(header, body: call.request)
    }
    context.registerWrite(&router, Method.deleteIssuer, .deleteIssuer)
    context.registerRead(&router, Method.getIssuer, .getIssuer)
    context.registerRead(&router, Method.listIssuers, .listIssuers)
    let signOn = SingleSignOn(context)
    registerCurrent(&router, Method.getSignInOptions) { (call) throws(Failure) in
      try signOn.sendOptions(to: call)
    }
    node.serve(into: &router, Method.exchangeToken, .write) { call in
      do throws(Failure) { try signOn.exchange(call) } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  /// Checks the fields that apply cannot parse, and keeps misplaced secrets out of the log.
  private func check(_ issuer: Issuer) throws(Failure) {
    if !issuer.url.isEmpty { try Provider.check(url: issuer.url) }
    let policies = [
      (
        "trusted_certificates",
        SendPolicy(allowedHosts: [], trustedCertificates: issuer.trustedCertificates)
      ),
      ("proxy", SendPolicy(allowedHosts: [], proxy: issuer.proxy)),
    ]
    for (field, policy) in policies {
      if let problem = DestinationCheck.problem(of: policy) {
        throw .field("issuer.\(field)", .fieldInvalid, problem)
      }
    }
    if issuer.boundClaims.contains(where: { $0.key.isEmpty || $0.value.isEmpty }) {
      throw .field(
        "issuer.bound_claims", .fieldInvalid,
        "each claim needs a name and a value, such as repository=example/jobs")
    }
    let name = issuer.clientSecretName
    let secret: SealedValue? = node.readMachine { $0.sealedSecret(named: name) }
    guard name.isEmpty || secret != nil else {
      throw .field(
        "issuer.client_secret_name", .notFound,
        """
        there is no secret with this name: store the client secret with 'clusterctl secret set', and \
        give the secret's name here
        """)
    }
  }
}

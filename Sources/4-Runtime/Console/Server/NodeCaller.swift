import Client
import GRPC
import Gateway
import Messages
import Units

/// Calls the node on behalf of a user.
///
/// Its generic methods are not specialized, because a copy for each API method took up a tenth of
/// this module's code.
struct NodeCaller: Sendable {
  let access: NodeAccess
  var token: AccessToken?
  /// Whether reads use only this node's local state, which may be stale.
  var isStale = false
  /// Whether this node has caught up with the leader since the request arrived. If so, its local
  /// state is recent enough, and reads do not contact the leader again.
  var hasCaughtUp = false

  func options(isRead: Bool, within timeout: TimeSpan = .seconds(15)) -> CallOptions {
    var options = CallOptions(gatewayRead: isRead)
    options.timeout = timeout
    if let token {
      options.metadata.add("authorization", "Bearer " + token.secret, isVolatile: true)
    }
    if isRead, isStale || hasCaughtUp { options.metadata.add("carillon-read", "stale") }
    return options
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func read<Answer: WireMessage>(_ method: Messages.Method, _ request: some WireMessage)
    async throws -> Answer
  {
    try Answer(
      decoding: await access.unary(method, request.encoded(), options(isRead: true)).message)
  }

  /// - Parameter form: identifies the submitted form. The same form with the same content is
  ///   applied only once, however often it arrives within an hour.
  /// - Parameter isDrawn: whether the request has a random part. If so, a second submission of the
  ///   form is rejected.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  func write<Answer: WireMessage>(
    _ method: Messages.Method, _ request: some WireMessage, form: String = "", isDrawn: Bool = false
  ) async throws -> Answer {
    let message = request.encoded()
    var options = options(isRead: false)
    if form.isEmpty {
      options.useOneTimeKey()
    } else {
      options.idempotencyKey =
        ContentHash(of: Bytes((form + method.path).utf8) + (isDrawn ? [] : message)).description
      // Users resubmit a form by clicking twice, or by reloading after an error.
      options.idempotencyTTL = .hours(1)
    }
    return try Answer(decoding: await access.unary(method, message, options).message)
  }

  /// Returns the caller's identity and the index of the last entry that the node has applied.
  func identify(within timeout: TimeSpan) async throws -> (identity: WhoAmIResponse, index: String)
  {
    let answer = try await access.unary(
      Methods.AccessService.whoAmI, [], options(isRead: true, within: timeout))
    return (try WhoAmIResponse(decoding: answer.message), answer.trailers["carillon-index"] ?? "")
  }
}

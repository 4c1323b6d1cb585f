import Client
import GRPC
import Gateway
import Messages
import Units

/// Calls the node in a visitor's name.
///
/// Its calls are not specialized: a copy for each method took a tenth of this module's code.
struct NodeCaller: Sendable {
  let access: NodeAccess
  var token: AccessToken?
  /// Whether reads ask only for what this node knows, which may be old.
  var isStale = false
  /// Whether this node has caught up with the leader since the request came. What it knows is then as
  /// current as the request needs, and the leader is not asked again.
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

  /// - Parameter form: identifies the form that was sent. The same form with the same content is
  ///   carried out once, however often it arrives within an hour.
  /// - Parameter isDrawn: whether the request has a random part. A repeat of its form is then refused.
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
      // A person repeats a form by a second click, or by a reload after an error.
      options.idempotencyTTL = .hours(1)
    }
    return try Answer(decoding: await access.unary(method, message, options).message)
  }

  /// Who the caller is, and the index of the last entry that the node has applied.
  func identify(within timeout: TimeSpan) async throws -> (identity: WhoAmIResponse, index: String)
  {
    let answer = try await access.unary(
      Methods.AccessService.whoAmI, [], options(isRead: true, within: timeout))
    return (try WhoAmIResponse(decoding: answer.message), answer.trailers["carillon-index"] ?? "")
  }
}

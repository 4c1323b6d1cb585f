import GRPC
import Messages
import Units

/// In these tests, a principal's token is its name.
extension ServiceCluster {
  func enableAccess() async throws {
    let request = EnableAccessRequest(secretHash: ContentHash(of: Bytes("admin".utf8)).bytes)
    // It is refused if the other nodes are slow to report their status.
    try await eventually("access control is enabled") {
      try await call(0, Methods.AccessService.enableAccess, request).code == .ok
    }
    // After a linearizable read, the node is sure to have applied the change.
    for node in nodes.indices {
      let _: WhoAmIResponse = try await ask(
        node, Methods.AccessService.whoAmI, Empty(), by: "admin")
    }
  }

  @discardableResult
  func grant(
    _ name: String, _ role: Access.Role, names: [String] = [], quota: Binding.Quota? = nil,
    lifetime: TimeSpan? = nil
  ) async throws -> CreateTokenResponse {
    let request = CreateTokenRequest(
      token: Token(principal: name), lifetime: lifetime,
      secretHash: ContentHash(of: Bytes(name.utf8)).bytes,
      binding: Binding(principal: name, role: role, names: names, quota: quota))
    return try await ask(0, Methods.AccessService.createToken, request, by: "admin")
  }

  func audit(_ filter: String) async throws -> [AuditEvent] {
    let page: ListAuditEventsResponse = try await ask(
      0, Methods.AccessService.listAuditEvents, ListAuditEventsRequest(filter: filter), by: "admin")
    return page.events
  }

  /// Returns when the subscription is live.
  func subscribe(_ node: Int, by token: String?) async throws -> Stream {
    let request = SubscribeRequest(filter: EventFilter(includeSystem: true))
    let stream = try await open(
      node, Methods.EventService.subscribe, request.encoded(), closes: true, by: token)
    _ = try await stream.next("the live mark") { $0 }
    return stream
  }
}

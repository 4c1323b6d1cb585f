public import Messages
public import Units

extension CreateTokenRequest {
  /// Returns a request that makes a principal (by default `admin`) an unrestricted admin. By
  /// default, the token is valid for a year.
  public static func admin(
    _ principal: String = "", hash: Bytes, lifetime: TimeSpan? = nil
  ) -> CreateTokenRequest {
    let name = principal.isEmpty ? "admin" : principal
    return CreateTokenRequest(
      token: Token(principal: name), lifetime: lifetime ?? .hours(24 * 365), secretHash: hash,
      binding: Binding(principal: name, role: .admin))
  }
}

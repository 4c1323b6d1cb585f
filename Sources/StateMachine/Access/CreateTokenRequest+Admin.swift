public import Messages
public import Units

extension CreateTokenRequest {
  /// Makes a principal, by default `admin`, an admin of everything, with a token for a year.
  public static func admin(
    _ principal: String = "", hash: Bytes, lifetime: TimeSpan? = nil
  ) -> CreateTokenRequest {
    let name = principal.isEmpty ? "admin" : principal
    return CreateTokenRequest(
      token: Token(principal: name), lifetime: lifetime ?? .hours(24 * 365), secretHash: hash,
      binding: Binding(principal: name, role: .admin))
  }
}

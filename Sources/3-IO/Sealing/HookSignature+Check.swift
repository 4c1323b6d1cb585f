import Crypto
public import Units

extension HookSignature {
  public init(header: String, of body: Bytes, secret: Bytes) {
    let code = HMAC<Crypto.SHA256>.authenticationCode(for: body, using: SymmetricKey(data: secret))
    self.init(header: header, code: Bytes(code))
  }

  /// Whether this is a valid signature of `body`. The comparison takes constant time.
  public func isValid(for body: Bytes, secret: Bytes) -> Bool {
    HMAC<Crypto.SHA256>.isValidAuthenticationCode(
      code, authenticating: body, using: SymmetricKey(data: secret))
  }
}

internal import Definitions
internal import Messages
internal import StateMachine
internal import Units

/// A browser login that waits for its confirmation. Its ID contains all of its state, so any node can
/// complete it, and a caller without credentials takes up no memory.
struct LoginChallenge {
  /// The hash of the token that the program has generated.
  let hash: ContentHash
  let seconds: UInt32

  var id: String { "\(Base64.urlText(hash.bytes)).\(seconds)" }

  /// The user types the code, so that following somebody else's link is not enough to log them in. It has
  /// only consonants, as in RFC 8628, section 6.1.
  var code: String {
    let letters = Array("BCDFGHJKLMNPQRSTVWXZ")
    let code = ContentHash(of: Bytes(id.utf8)).bytes.map { letters[Int($0) % letters.count] }
    return String(code[..<4]) + "-" + String(code[4..<8])
  }

  /// Returns the command that confirms the login in a request. Apply checks that it is still open.
  static func confirm(_ request: SignInRequest, by credential: Credential?) throws(Failure)
    -> SignInCommand
  {
    guard request.secretHash.isEmpty, !request.ticket else {
      throw Refusal.exclusive("login", other: request.ticket ? "ticket" : "secret_hash")
        .clientFailure
    }
    let parts = request.login.prefix(bytes: 80).split(separator: ".")
    guard parts.count == 2, let seconds = UInt32(parts[1]),
      let bytes = Base64.decode(Bytes(parts[0].utf8)[...], allowsURLDigits: true),
      let hash = ContentHash(bytes: bytes[...])
    else {
      throw .field(
        "login", .fieldInvalid, "the link is incomplete: copy all of it from the terminal")
    }
    let typed = request.loginCode.prefix(bytes: 80).uppercased().filter(\.isLetter)
    guard typed == LoginChallenge(hash: hash, seconds: seconds).code.filter(\.isLetter) else {
      throw .field(
        "login_code", .fieldInvalid,
        "the code does not match this link: compare both with the terminal")
    }
    var command = SignInCommand(SignInRequest(secretHash: bytes), by: credential)
    command.loginStart = Instant(seconds: Int64(seconds))
    return command
  }
}

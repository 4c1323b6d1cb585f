internal import Units

/// Tracks an SMTP session, because libcurl reports neither which recipients were rejected nor why.
struct MailDialogue {
  private enum Step: Equatable {
    case greeting, login, sender, data, content, quit
    case recipient(String)
  }

  private var step = Step.greeting
  private let secrets: [String]
  private(set) var refused: [RefusedRecipient] = []
  /// The rejection in the last reply. Its message is meant to follow the server's name.
  private(set) var refusal: SendFailure?

  init(user: String, password: String) {
    let encoded = ["\0\(user)\0\(password)", password].map { PlainText.base64($0.utf8) }
    secrets = password.isEmpty ? [] : encoded + [password]
  }

  mutating func sent(_ command: String) {
    switch command.prefix(while: { !$0.isWhitespace }) {
    case "AUTH": step = .login
    case "MAIL": step = .sender
    case "RCPT":
      step = .recipient(String(command.drop { $0 != "<" }.dropFirst().prefix { $0 != ">" }))
    case "DATA": step = .data
    case "QUIT": step = .quit
    default: break
    }
    if step != .quit { refusal = nil }
  }

  /// Records a reply line. Only the first line of a multi-line reply is used.
  mutating func received(_ line: String) {
    if step == .data, line.hasPrefix("354") { step = .content }
    guard refusal == nil, let code = Int(line.prefix(3)), code >= 400 else { return }
    let masked = secrets.reduce(line) { $0.replacing($1, with: "***") }
    let reply = PlainText.line(masked, maxBytes: 200)
    let what: String
    switch step {
    case .quit: return
    case .greeting: what = "the connection: \(reply)"
    case .login:
      // Only the codes are quoted (RFC 3463), because the text may repeat part of the credentials.
      let status = masked.dropFirst(4).prefixMatch(of: /[45]\.[0-9]{1,3}\.[0-9]{1,3}\b/)
      what =
        "the login with code \(code)\(status.map { " \($0.output)" } ?? ""): check the user name and "
        + "password, and that the server allows logins with a password"
    case .sender: what = "the sender: \(reply)"
    case .data, .content: what = "the email: \(reply)"
    case .recipient(let address):
      refused.append(RefusedRecipient(address: address, reply: reply))
      what = "\(address)\(refused.count > 1 ? " and \(refused.count - 1) more" : ""): \(reply)"
    }
    // Only the reply to the end of the data can be about the content (RFC 5321, section 4.2.5).
    let scope: SendFailure.Scope = step != .content ? .receiver : code >= 500 ? .message : .unclear
    refusal = SendFailure(message: "rejected \(what)", scope: scope)
  }
}

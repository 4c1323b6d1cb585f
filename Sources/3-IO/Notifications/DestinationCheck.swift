internal import Curl
public import Messages
internal import SwiftASN1
internal import Units
internal import X509

/// Validates notification settings. Each function returns a description of the problem, or nil. The
/// sender checks again before each delivery, because secrets and the allowed hosts can change.
public enum DestinationCheck {
  static let webSchemes = ["https", "http"]
  static let mailSchemes = ["smtp", "smtps"]
  /// The number of recipients that every server must accept (RFC 5321, section 4.5.3.1).
  static let maxRecipients = 100
  static let maxAddressBytes = 254
  private static let maxHeaderBytes = 8_192
  /// The headers that cannot be overridden, because they determine which host is addressed, where
  /// the request ends, and how it is verified.
  private static let ownHeaders: Set<String> = [
    "host", "content-length", "transfer-encoding", "connection", "expect", "upgrade", "webhook-id",
    "webhook-timestamp", "webhook-signature",
  ]

  /// Validates a destination. If `policy` is nil, the allowed hosts are not checked.
  public static func problem(of destination: NotificationDestination, policy: SendPolicy?)
    -> String?
  {
    do {
      _ = try url(of: destination, policy: policy)
      return nil
    } catch {
      return error.message
    }
  }

  public static func problem(of policy: SendPolicy) -> String? {
    if let entry = policy.allowedHosts.first(where: { HostPattern($0) == nil }) {
      // A URL is not quoted, because it may contain a secret.
      return """
        \(entry.contains("/") ? "a URL or a network" : quoted(entry)) is not a valid host: use \
        a form such as hooks.example.org, hooks.example.org:8443, *.example.org, 10.0.0.5 or \
        [fd00::5]
        """
    }
    if !policy.proxy.isEmpty {
      guard let url = try? ParsedURL(policy.proxy, schemes: ["http", "socks5h"]), !url.hasLogin,
        url.writtenPort != nil
      else {
        return "the proxy must be http://HOST:PORT or socks5h://HOST:PORT, without credentials"
      }
    }
    return policy.trustedCertificates.isEmpty ? nil : problem(ofPEM: policy.trustedCertificates)
  }

  /// Accepts the dot-atom form of RFC 5322, which needs no quoting in a header or an SMTP command.
  public static func problem(ofAddress address: String) -> String? {
    func isDotted(_ text: Substring.UTF8View, marks: String) -> Bool {
      text.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false).allSatisfy {
        !$0.isEmpty && $0.allSatisfy { $0.isAlphanumeric(or: marks) }
      }
    }
    let parts = address.utf8.split(separator: UInt8(ascii: "@"), omittingEmptySubsequences: false)
    if address.utf8.count <= maxAddressBytes, parts.count == 2,
      isDotted(parts[0], marks: "!#$%&'*+-/=?^_`{|}~"), isDotted(parts[1], marks: "-_")
    {
      return nil
    }
    return """
      invalid email address \(quoted(address)): use a plain ASCII address such as \
      ops@example.org, without a display name, spaces or line breaks
      """
  }

  /// Validates a header. The result never quotes the value, which may be a secret.
  public static func problem(ofHeader header: Label) -> String? {
    let (name, value) = (header.key, header.value)
    guard !name.isEmpty, name.utf8.allSatisfy({ $0.isAlphanumeric(or: "-_.") }) else {
      // The name is not quoted, because in a mistyped `--header 'Authorization: Basic a2V5=='` it
      // contains the credential.
      return "a header name may contain only letters, digits, '-', '_' and '.': write NAME=VALUE"
    }
    guard !ownHeaders.contains(name.lowercased()) else {
      return "the header \(name) is set by Carillon and cannot be replaced"
    }
    guard value.utf8.count <= maxHeaderBytes, value.utf8.contains(where: { $0 > 0x20 }),
      value.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x7F })
    else {
      return
        "the header \(name) needs a value of 1 to \(maxHeaderBytes) bytes, without line breaks or "
        + "control characters"
    }
    return nil
  }

  static func url(of destination: NotificationDestination, policy: SendPolicy?) throws(SendFailure)
    -> ParsedURL
  {
    let url: ParsedURL
    switch destination {
    case .mail(let relay, let recipients): url = try mailURL(of: relay, to: recipients)
    case .webhook(let text, _, let options), .slack(let text, let options):
      url = try ParsedURL.destination(text, schemes: webSchemes)
      let isExposed = url.scheme == "http" && !url.isLoopback
      if url.hasLogin, isExposed {
        throw SendFailure(
          message: "the credentials in the URL would be sent unencrypted: use https://")
      }
      if isExposed, !options.secretHeaders.isEmpty || !options.secrets.isEmpty {
        throw SendFailure(
          message: "the channel's secrets would be sent unencrypted: use https://")
      }
      for header in options.headers + options.secretHeaders {
        if let problem = problem(ofHeader: header) { throw SendFailure(message: problem) }
      }
    }
    if let policy, !policy.allowedHosts.contains(where: { HostPattern($0)?.matches(url) == true }) {
      throw SendFailure(
        message: """
          \(url.hostAndPort) is not an allowed host; an administrator can allow it with: \
          clusterctl notification setup --allow \(url.hostAndPort)
          """)
    }
    return url
  }

  private static func mailURL(of relay: MailRelay, to recipients: [String]) throws(SendFailure)
    -> ParsedURL
  {
    let url = try ParsedURL.destination(relay.url, schemes: mailSchemes)
    guard !url.hasLogin else {
      throw SendFailure(
        message: """
          the mail server's URL must not contain credentials: set the user and the password \
          secret separately
          """)
    }
    guard url.path.utf8.dropFirst().allSatisfy({ $0.isAlphanumeric(or: "-.") }) else {
      throw SendFailure(
        message: "the path of the mail server's URL may contain only a domain name for EHLO")
    }
    guard recipients.count <= maxRecipients else {
      throw SendFailure(
        message:
          "too many recipients (\(recipients.count)): an email can have at most \(maxRecipients)")
    }
    for address in [relay.from] + recipients {
      if let problem = problem(ofAddress: address) { throw SendFailure(message: problem) }
    }
    guard (relay.user + relay.password).utf8.allSatisfy({ $0 >= 0x20 }) else {
      throw SendFailure(
        message:
          "the SMTP user name and password must not contain line breaks or control characters")
    }
    if !relay.user.isEmpty, relay.allowsPlaintext, url.scheme == "smtp", !url.isLoopback {
      throw SendFailure(
        message: "the SMTP password would be sent unencrypted: use TLS, or send without logging in")
    }
    // libcurl uses the path as the EHLO name. Without a path, it would truncate the host name at
    // the first dot.
    guard url.path == "/", url.text.hasSuffix("/"), let name = GreetingName.current else {
      return url
    }
    return try ParsedURL.destination(url.text + name, schemes: mailSchemes)
  }

  /// Validates every certificate, because one invalid certificate makes libcurl reject them all.
  private static func problem(ofPEM text: String) -> String? {
    let lines = text.split(whereSeparator: \.isNewline)
    let starts = lines.indices.filter { lines[$0].hasPrefix("-----BEGIN") }
    let isValid = starts.allSatisfy { start in
      guard let end = lines[start...].firstIndex(of: "-----END CERTIFICATE-----") else {
        return false
      }
      return (try? Certificate(pemEncoded: lines[start...end].joined(separator: "\n"))) != nil
    }
    return isValid && !starts.isEmpty
      ? nil
      : """
      the trusted certificates must be complete certificates in PEM format, without a private \
      key
      """
  }

  private static func quoted(_ text: String) -> String {
    JSONString.quoted(PlainText.start(of: text, maxBytes: 80))
  }
}

extension ParsedURL {
  fileprivate static func destination(_ text: String, schemes: [String]) throws(SendFailure)
    -> ParsedURL
  {
    do { return try ParsedURL(text, schemes: schemes) } catch {
      throw SendFailure(message: error.message)
    }
  }
}

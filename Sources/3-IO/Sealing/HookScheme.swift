public import Units

/// The ways in which the sender of a hook proves that it knows a secret.
public enum HookScheme: Hashable, Sendable {
  /// The HMAC-SHA256 of the body or, if `timestampHeader` is not empty, of `TIMESTAMP:BODY`.
  case hmac(header: String, timestampHeader: String)
  case gitLabToken
  /// The symmetric signatures (`v1`) of Standard Webhooks.
  case standardWebhooks
  case svix, stripe, slack

  public enum Verdict: Hashable, Sendable {
    case valid
    case invalid
    /// The signature is correct, but its timestamp is not within `tolerance` of the current time.
    case expired
  }

  public static let tolerance = TimeSpan.minutes(5)
  /// A sender lists several signatures while it changes its key.
  private static let maxSignatures = 8

  /// Checks a call. Secrets and signatures are compared in constant time.
  public func verify(_ body: Bytes, _ headers: HookHeaders, secret: Bytes, now: Instant) -> Verdict
  {
    if self == .gitLabToken {
      guard let token = headers[header], !token.isEmpty else { return .invalid }
      let shown = HookSignature(header: header, of: Bytes(token.utf8), secret: secret)
      return shown.isValid(for: secret, secret: secret) ? .valid : .invalid
    }
    let time = self == .stripe ? items("t=", in: headers).first : headers[layout.time]
    let (content, keys) = (signedContent(body, headers, time: time ?? ""), keys(of: secret))
    let isSigned = items(layout.label, in: headers).prefix(HookScheme.maxSignatures).contains {
      text in
      guard let signature = HookSignature(header: header, value: text) else { return false }
      return keys.contains { signature.isValid(for: content, secret: $0) }
    }
    guard isSigned else { return .invalid }
    if layout.time.isEmpty { return .valid }
    guard let seconds = time.flatMap({ Int64($0) }) else { return .invalid }
    let accepted = (now - HookScheme.tolerance).seconds...(now + HookScheme.tolerance).seconds
    return accepted.contains(seconds) ? .valid : .expired
  }

  /// Adds the headers that a sender would add.
  public func sign(_ body: Bytes, _ headers: inout HookHeaders, secret: Bytes, now: Instant) {
    if self == .gitLabToken { return headers.add(header, String(decoding: secret, as: UTF8.self)) }
    headers.add(layout.time, (self == .stripe ? "t=" : "") + "\(now.seconds)")
    if headers[layout.id] == nil { headers.add(layout.id, "msg_\(now.microseconds)") }
    let content = signedContent(body, headers, time: "\(now.seconds)")
    let code = HookSignature(header: header, of: content, secret: keys(of: secret).first ?? secret)
      .code
    headers.add(header, layout.label + String(decoding: Base64.encode(code), as: UTF8.self))
  }

  /// The names of the headers, and the label before each signature. Unused ones are empty.
  private var layout: (signature: String, label: String, time: String, id: String) {
    typealias Names = HookHeaders
    return switch self {
    case .hmac(let header, let time): (header, "", time, "")
    case .gitLabToken: (Names.gitLabToken, "", "", "")
    case .standardWebhooks:
      (Names.standardSignature, "v1,", Names.standardTimestamp, Names.standardID)
    case .svix: (Names.svixSignature, "v1,", "svix-timestamp", Names.svixID)
    case .stripe: (Names.stripeSignature, "v1=", Names.stripeSignature, "")
    case .slack: (Names.slackSignature, "v0=", "x-slack-request-timestamp", "")
    }
  }

  private var header: String { layout.signature }

  /// The secret of Stripe, Slack or Svix may have a second line during a rotation. Other secrets are not
  /// split, because they may be random bytes, of which one line would be a weak key.
  private func keys(of secret: Bytes) -> [Bytes] {
    let lines = secret.split { $0 == 0x0A || $0 == 0x0D }.prefix(2).map { Bytes($0) }
    return switch self {
    case .hmac, .gitLabToken: [secret]
    case .standardWebhooks: HookSignature.standardKeys(of: secret)
    case .svix, .stripe, .slack:
      lines.filter { $0.contains { $0 > 0x20 } }
        .flatMap { self == .svix ? HookSignature.standardKeys(of: $0) : [$0] }
    }
  }

  private func signedContent(_ body: Bytes, _ headers: HookHeaders, time: String) -> Bytes {
    switch self {
    case .hmac, .gitLabToken: layout.time.isEmpty ? body : Bytes("\(time):".utf8) + body
    case .standardWebhooks, .svix: Bytes("\(headers[layout.id] ?? "").\(time).".utf8) + body
    case .stripe: Bytes("\(time).".utf8) + body
    case .slack: Bytes("v0:\(time):".utf8) + body
    }
  }

  /// Returns the values with this label in the signature's header.
  private func items(_ label: String, in headers: HookHeaders) -> [String] {
    let text = headers[header] ?? ""
    return text.split { $0 == " " || $0 == "," && label != "v1," }
      .filter { $0.hasPrefix(label) }.map { String($0.dropFirst(label.count)) }
  }
}

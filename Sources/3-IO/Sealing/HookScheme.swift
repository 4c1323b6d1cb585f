public import Units

/// The ways in which the sender of a hook proves that it knows a secret.
public enum HookScheme: Hashable, Sendable {
  /// The HMAC-SHA256 of the body or, if `timestampHeader` is not empty, of `TIMESTAMP:BODY`.
  case hmac(header: String, timestampHeader: String)
  case gitLabToken
  /// The symmetric signatures (`v1`) of Standard Webhooks.
  case standardWebhooks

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
    let (content, keys) = (signedContent(body, headers), keys(of: secret))
    let isSigned = signatures(in: headers).contains { signature in
      keys.contains { signature.isValid(for: content, secret: $0) }
    }
    guard isSigned else { return .invalid }
    if timestampHeader.isEmpty { return .valid }
    guard let seconds = headers[timestampHeader].flatMap({ Int64($0) }) else { return .invalid }
    let accepted = (now - HookScheme.tolerance).seconds...(now + HookScheme.tolerance).seconds
    return accepted.contains(seconds) ? .valid : .expired
  }

  /// Adds the headers that a sender would add.
  public func sign(_ body: Bytes, _ headers: inout HookHeaders, secret: Bytes, now: Instant) {
    if self == .gitLabToken { return headers.add(header, String(decoding: secret, as: UTF8.self)) }
    if !timestampHeader.isEmpty { headers.add(timestampHeader, "\(now.seconds)") }
    if self == .standardWebhooks { headers.add(HookHeaders.standardID, "msg_\(now.microseconds)") }
    let signature = HookSignature(
      header: header, of: signedContent(body, headers), secret: keys(of: secret).first ?? secret)
    let digits = String(decoding: Base64.encode(signature.code), as: UTF8.self)
    headers.add(header, self == .standardWebhooks ? "v1,\(digits)" : digits)
  }

  private var header: String {
    switch self {
    case .hmac(let header, _): header
    case .gitLabToken: HookHeaders.gitLabToken
    case .standardWebhooks: HookHeaders.standardSignature
    }
  }

  private var timestampHeader: String {
    switch self {
    case .hmac(_, let header): header
    case .gitLabToken: ""
    case .standardWebhooks: HookHeaders.standardTimestamp
    }
  }

  private func keys(of secret: Bytes) -> [Bytes] {
    self == .standardWebhooks ? HookSignature.standardKeys(of: secret) : [secret]
  }

  private func signedContent(_ body: Bytes, _ headers: HookHeaders) -> Bytes {
    if timestampHeader.isEmpty { return body }
    let (id, time) = (headers[HookHeaders.standardID] ?? "", headers[timestampHeader] ?? "")
    let prefix = self == .standardWebhooks ? "\(id).\(time)." : "\(time):"
    return Bytes(prefix.utf8) + body
  }

  private func signatures(in headers: HookHeaders) -> [HookSignature] {
    var values = [headers[header] ?? ""]
    if self == .standardWebhooks {
      values = values[0].split(separator: " ").filter { $0.hasPrefix("v1,") }.map {
        String($0.dropFirst(3))
      }
    }
    return values.prefix(HookScheme.maxSignatures).compactMap {
      HookSignature(header: header, value: $0)
    }
  }
}

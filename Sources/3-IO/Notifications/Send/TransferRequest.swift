internal import Curl
internal import Messages
internal import Units

/// A composed message with a destination that has passed the checks.
struct TransferRequest: Sendable {
  enum Kind {
    case mail(MailRelay, to: [String])
    case post(headers: [String])
    case get
  }

  let url: ParsedURL
  let kind: Kind
  let body: Bytes
  let policy: SendPolicy

  init(
    _ message: NotificationMessage, to destination: NotificationDestination, policy: SendPolicy,
    now: Instant
  ) throws(SendFailure) {
    self.policy = policy
    url = try DestinationCheck.url(of: destination, policy: policy)
    switch destination {
    case .mail(let relay, let recipients):
      guard !recipients.isEmpty else { throw SendFailure(message: "the email has no recipients") }
      body = MailForm.mail(message, from: relay.from, to: recipients, now: now)
      kind = .mail(relay, to: recipients)
    case .webhook(_, let secret, let options):
      let keys = try secret.map(WebhookForm.keys) ?? []
      body =
        options.template?.body(of: message, secrets: options.secrets)
        ?? WebhookForm.body(of: message, now: now)
      let signed = WebhookForm.headers(id: message.headerID, body: body, keys: keys, now: now)
      kind = .post(headers: options.headerLines + signed)
    case .slack(_, let options):
      body = SlackForm.body(of: message)
      kind = .post(headers: options.headerLines)
    }
  }

  init(pinging address: String, policy: SendPolicy) throws(SendFailure) {
    self.policy = policy
    url = try DestinationCheck.url(of: .webhook(url: address, secret: nil), policy: policy)
    (kind, body) = (.get, [])
  }

  /// The proxy's URL, or empty for a direct connection.
  var proxy: String {
    if case .mail = kind { return "" }
    return url.isLoopback ? "" : policy.proxy
  }

  /// Whether the request contains `text`. A receiver that echoes such a text may be echoing a
  /// secret.
  func contains(_ text: String) -> Bool {
    if case .post(let headers) = kind, headers.contains(where: { $0.contains(text) }) {
      return true
    }
    return url.text.contains(text) || body.contains(text.utf8)
  }

  /// The receiver's name in error messages.
  var receiver: String { url.hostAndPort + (proxy.isEmpty ? "" : " (through the proxy)") }

  var timedOut: SendFailure {
    SendFailure(message: "\(receiver) did not respond within \(policy.timeout)")
  }
}

extension WebhookOptions {
  fileprivate var headerLines: [String] {
    let all = headers + secretHeaders
    let hasType = all.contains { $0.key.lowercased() == "content-type" }
    return (hasType ? [] : ["Content-Type: application/json"])
      + all.map { "\($0.key): \($0.value)" }
  }
}

internal import Units

/// A composed message with a destination that has passed the checks.
struct TransferRequest: Sendable {
  enum Kind {
    case mail(MailRelay, to: [String])
    case post(headers: [String])
  }

  let url: ParsedURL
  let kind: Kind
  let body: Bytes
  let policy: SendPolicy

  init(
    _ message: NoticeMessage, to destination: NoticeDestination, policy: SendPolicy, now: Instant
  ) throws(SendFailure) {
    self.policy = policy
    url = try DestinationCheck.url(of: destination, policy: policy)
    switch destination {
    case .mail(let relay, let recipients):
      guard !recipients.isEmpty else { throw SendFailure(message: "the mail has no recipient") }
      body = MailForm.mail(message, from: relay.from, to: recipients, now: now)
      kind = .mail(relay, to: recipients)
    case .webhook(_, let secret):
      let key = try secret.map(WebhookForm.key)
      body = WebhookForm.body(of: message, now: now)
      kind = .post(
        headers: WebhookForm.headers(id: message.headerID, body: body, key: key, now: now))
    case .slack:
      body = SlackForm.body(of: message)
      kind = .post(headers: [])
    }
  }

  /// Empty for a direct connection.
  var proxy: String {
    if case .post = kind, !url.isLoopback { policy.proxy } else { "" }
  }

  /// The receiver as errors name it.
  var receiver: String { url.hostAndPort + (proxy.isEmpty ? "" : " (through the proxy)") }

  var timedOut: SendFailure {
    SendFailure(message: "\(receiver) did not answer within \(policy.timeout)")
  }
}

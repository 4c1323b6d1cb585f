internal import Crypto
internal import Messages
internal import Units

/// A message as JSON, with the headers of Standard Webhooks (https://www.standardwebhooks.com).
enum WebhookForm {
  /// A notice and a digest have the same members, so a receiver needs one code path.
  static func body(of message: NoticeMessage, now: Instant) -> Bytes {
    let notices = message.notices.enumerated().map { index, notice in
      json(of: notice, isDetailed: index < NoticeMessage.maxDetailed)
    }
    let data: [JSON.Member] = [
      .init("summary", .string(message.headline)),
      .init("notices", .array(notices)),
    ]
    let body = JSON.object([
      .init("type", .string("notice.\(message.single?.kind.rawValue ?? "digest")")),
      .init("timestamp", .string((message.notices.map(\.time).max() ?? now).description)),
      .init("data", .object(data)),
    ])
    return Bytes(body.encoded.utf8)
  }

  private static func json(of notice: NoticeContent, isDetailed: Bool) -> JSON {
    let members: KeyValuePairs = [
      "kind": notice.kind.rawValue, "job": notice.job, "time": notice.time.description,
      "execution": notice.execution, "host": notice.host,
      "error": isDetailed ? notice.shownError : notice.shortError,
      "logEnd": isDetailed ? notice.shownLog : "", "link": notice.shownLink,
    ]
    return .object(members.map { JSON.Member($0.key, .string($0.value)) })
  }

  static func headers(id: String, body: Bytes, key: Bytes?, now: Instant) -> [String] {
    let headers = ["webhook-id: \(id)", "webhook-timestamp: \(now.seconds)"]
    guard let key else { return headers }
    let code = HMAC<Crypto.SHA256>.authenticationCode(
      for: Bytes("\(id).\(now.seconds).".utf8) + body, using: SymmetricKey(data: key))
    return headers + ["webhook-signature: v1,\(PlainText.base64(code))"]
  }

  static func key(of secret: Bytes) throws(SendFailure) -> Bytes {
    guard !secret.isEmpty else { throw SendFailure(message: "the signing secret is empty") }
    let prefix = "whsec_".utf8
    guard secret.starts(with: prefix) else { return secret }
    let digits = secret.dropFirst(prefix.count).filter { $0 > 0x20 }
    guard let key = Base64.decode(digits[...]), !key.isEmpty else {
      throw SendFailure(
        message: "the signing secret begins with whsec_, but no key in base64 follows")
    }
    return key
  }
}

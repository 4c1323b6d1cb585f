internal import Crypto
internal import Messages
internal import Units

/// Formats a message as JSON, with the headers of Standard Webhooks
/// (https://www.standardwebhooks.com).
enum WebhookForm {
  /// A single notification and a digest have the same structure, so a receiver needs only one code
  /// path.
  static func body(of message: NotificationMessage, now: Instant) -> Bytes {
    let notifications = message.notifications.enumerated().map { index, notification in
      json(of: notification, isDetailed: index < NotificationMessage.maxDetailed)
    }
    let data: [JSON.Member] = [
      .init("summary", .string(message.headline)),
      .init("notices", .array(notifications)),
    ]
    let body = JSON.object([
      .init("type", .string("notice.\(message.single?.kind.rawValue ?? "digest")")),
      .init("timestamp", .string((message.notifications.map(\.time).max() ?? now).description)),
      .init("data", .object(data)),
    ])
    return Bytes(body.encoded.utf8)
  }

  private static func json(of notification: NotificationContent, isDetailed: Bool) -> JSON {
    let members: KeyValuePairs = [
      "kind": notification.kind.rawValue, "job": notification.job,
      "time": notification.time.description,
      "execution": notification.execution, "host": notification.host,
      "error": isDetailed ? notification.shownError : notification.shortError,
      "logEnd": isDetailed ? notification.shownLog : "", "link": notification.shownLink,
      "localTime": notification.shownTime, "command": notification.shownCommand,
      "user": notification.user,
      "description": notification.shownDescription, "nextStep": notification.nextStep,
      "note": notification.notes.joined(separator: " "),
    ]
    let texts = members.map { JSON.Member($0.key, .string($0.value)) }
    let changes = notification.changes.flatMap { try? JSON(parsing: $0.json) }
    return .object(
      texts + [JSON.Member("reminder", .bool(notification.isReminder))]
        + (changes.map { [JSON.Member("changes", $0)] } ?? []) + incident(of: notification))
  }

  private static func incident(of notification: NotificationContent) -> [JSON.Member] {
    guard let incident = notification.incident else { return [] }
    let facts: [JSON.Member] = [
      .init("id", .string(incident.id)), .init("cause", .string(notification.cause)),
      .init("startTime", .string(incident.startTime?.description ?? "")),
      .init("jobCount", .number(String(incident.jobCount))),
      .init("flapping", .bool(incident.flapping)), .init("severe", .bool(incident.severe)),
      .init("newOutput", .string(notification.shownNewOutput)),
    ]
    let commands = notification.commands.map {
      JSON.Member($0.label.lowercased(), .string($0.command))
    }
    return [JSON.Member("incident", .object(facts + commands))]
  }

  static func headers(id: String, body: Bytes, keys: [Bytes], now: Instant) -> [String] {
    let headers = ["webhook-id: \(id)", "webhook-timestamp: \(now.seconds)"]
    let signatures = keys.map { key in
      let code = HMAC<Crypto.SHA256>.authenticationCode(
        for: Bytes("\(id).\(now.seconds).".utf8) + body, using: SymmetricKey(data: key))
      return "v1,\(PlainText.base64(code))"
    }
    return headers
      + (keys.isEmpty ? [] : ["webhook-signature: \(signatures.joined(separator: " "))"])
  }

  /// Returns the keys with which a request is signed.
  static func keys(of secret: Bytes) throws(SendFailure) -> [Bytes] {
    guard !secret.isEmpty else { throw SendFailure(message: "the signing secret is empty") }
    let keys = HookSignature.standardKeys(of: secret)
    guard !keys.isEmpty else {
      throw SendFailure(
        message: "the signing secret begins with whsec_, but the rest is not a valid base64 key")
    }
    return keys
  }
}

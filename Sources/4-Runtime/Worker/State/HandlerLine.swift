import Masking
import Messages
import Units

/// One JSON object from descriptor 4, validated by the cluster's rules (see
/// `docs/reference/handler-interface.md`).
enum HandlerLine: Hashable, Sendable {
  case event(EmittedEvent)
  case progress(Progress)
  /// Nil withdraws the request of an earlier line.
  case retryRequest(RetryRequest?)
  /// The error message to report if the attempt fails.
  case error(String)
  /// Fails the attempt with this message even if the exit code is 0. A later line without a message
  /// withdraws it.
  case unfinished(String?)
  /// Only valid in an attempt with a launcher.
  case outcome(LauncherOutcome, message: String)

  /// The reason why a line is invalid, in one sentence.
  struct Problem: Error, Hashable, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
  }

  private static let maxErrorBytes = 4_000
  /// A masked value would be wrong without anybody noticing, and the real one must not be stored.
  static let containsSecret = """
    contains the value of one of the job's secrets: leave it out, or change the secret if it is a common \
    word
    """

  /// The member that identifies the kind of a line, and the members that may accompany it.
  private static let kinds: [(String, [String])] = [
    ("name", ["key", "payload", "not_before"]), ("progress", ["message"]), ("retry_after", []),
    ("final", []),
    ("snooze", []), ("error", []), ("unfinished", []), ("hold", []),
  ]

  /// - Parameter number: the line number, for the error message if the cluster rejects the line.
  init(parsing bytes: Bytes, number: Int, masker: Masker = Masker(), isLaunched: Bool = false)
    throws(Problem)
  {
    let written: JSON
    do throws(JSON.SyntaxError) {
      written = try JSON(parsing: bytes)
    } catch {
      throw Problem("invalid JSON at column \(error.column): \(error.what)")
    }
    guard case .object(let given) = written else { throw Problem("expected a JSON object") }
    for member in given where ["name", "key", "payload", "hold"].contains(member.key) {
      guard !masker.secrets.isEmpty, masker.secrets.occur(inJSON: Bytes(member.value.encoded.utf8))
      else { continue }
      let part = member.key == "hold" ? "hold" : "event's \(member.key)"
      throw Problem("the \(part) \(HandlerLine.containsSecret)")
    }
    let members = given.map { HandlerLine.mask($0, masker) }
    let line = JSON.object(members)
    if isLaunched, let value = line["outcome"] {
      try HandlerLine.check(members, allowed: ["outcome", "message"])
      guard let outcome = value.text.flatMap(LauncherOutcome.init(rawValue:)) else {
        let names = LauncherOutcome.allCases.map(\.rawValue).joined(separator: ", ")
        throw Problem("outcome must be one of \(names)")
      }
      let message = try HandlerLine.readError(line["message"] ?? .string(""), "message")
      self = .outcome(outcome, message: message)
      return
    }
    guard let (kind, others) = HandlerLine.kinds.first(where: { line[$0.0] != nil }),
      let value = line[kind]
    else {
      let unknown = members.first.map { "unknown key '\($0.key.prefix(80))'; " } ?? ""
      let names = HandlerLine.kinds.map { $0.0 }
      throw Problem(
        "\(unknown)expected one of \(names.dropLast().joined(separator: ", ")) or hold")
    }
    try HandlerLine.check(members, allowed: [kind] + others)
    switch kind {
    case "name": self = .event(try HandlerLine.readEvent(value, line, number))
    case "progress": self = .progress(try HandlerLine.readProgress(value, line, number))
    case "retry_after": self = .retryRequest(.retryAfter(try HandlerLine.readDuration(value, kind)))
    case "snooze":
      self = .retryRequest(
        .snooze(max(ReportRules.minSnooze, try HandlerLine.readDuration(value, kind))))
    case "error": self = .error(try HandlerLine.readError(value, kind))
    case "unfinished":
      self = .unfinished(value == .bool(false) ? nil : try HandlerLine.readError(value, kind))
    case "final":
      guard case .bool(let isFinal) = value else { throw Problem("final must be true or false") }
      self = .retryRequest(isFinal ? .final : nil)
    default: self = .retryRequest(.hold(try HandlerLine.readHold(value)))
    }
  }

  /// Masks a member. This must happen before any truncation or quoting, which could leave part of a
  /// secret unmasked.
  private static func mask(_ member: JSON.Member, _ masker: Masker) -> JSON.Member {
    var member = member
    if ["error", "unfinished", "message"].contains(member.key), let text = member.value.text {
      // A handler function's launcher truncates errors itself.
      let start = text.prefix(bytes: 4 * maxErrorBytes)
      member.value = .string(masker.mask(start, isCut: start.utf8.count >= maxErrorBytes))
    } else if !kinds.contains(where: { $0.0 == member.key || $0.1.contains(member.key) }) {
      member.key = masker.secrets.mask(member.key)
    }
    return member
  }

  private static func check(
    _ members: [JSON.Member], allowed: [String]
  ) throws(Problem) {
    for member in members where !allowed.contains(member.key) {
      throw Problem(
        "unknown key '\(member.key.prefix(80).description.withoutNUL)'; the allowed keys are "
          + allowed.joined(separator: ", "))
    }
  }

  /// Reads a string of at most `maximum` bytes without NUL characters.
  private static func readText(
    _ value: JSON?, _ name: String, maximum: Int
  ) throws(Problem) -> String {
    guard let value else { return "" }
    guard let text = value.text else { throw Problem("\(name) must be a string") }
    guard !text.containsNUL else { throw Problem("\(name) must not contain a NUL character") }
    guard text.utf8.count <= maximum else {
      throw Problem("\(name) is \(text.utf8.count) bytes long, but the maximum is \(maximum)")
    }
    return text
  }

  private static func readError(_ value: JSON, _ name: String) throws(Problem) -> String {
    try readText(value, name, maximum: .max).prefix(bytes: maxErrorBytes)
  }

  private static func readEvent(
    _ name: JSON, _ line: JSON, _ number: Int
  ) throws(Problem) -> EmittedEvent {
    var event = EmittedEvent(
      name: try readText(name, "name", maximum: ReportRules.maxEventNameBytes))
    guard ReportRules.isEventName(event.name) else {
      throw Problem(
        """
        invalid event name '\(event.name)': use letters, digits, '_' and '-' in parts separated \
        by dots or colons, such as 'vm.created'
        """)
    }
    event.key = try readText(line["key"], "key", maximum: ReportRules.maxEventKeyBytes)
    if let payload = line["payload"] { event.payload = Bytes(payload.encoded.utf8) }
    if let time = line["not_before"] {
      event.notBefore = time.text.flatMap { Instant(rfc3339: $0) }
      guard let notBefore = event.notBefore, notBefore >= .epoch else {
        throw Problem(
          "not_before must be a timestamp with a time zone, such as '2027-03-01T08:00:00Z'")
      }
    }
    event.line = number
    return event
  }

  private static func readProgress(
    _ percent: JSON, _ line: JSON, _ number: Int
  ) throws(Problem) -> Progress {
    // Accept fractions, because `100 * i / n` is not an integer in many languages.
    guard let value = decimal(percent)?.rounded(.down), (0...100).contains(value) else {
      throw Problem("progress must be a number from 0 to 100")
    }
    // Truncate a long message instead of failing the attempt.
    let message = try readText(line["message"], "message", maximum: .max)
    return Progress(
      percent: UInt32(value), message: message.prefix(bytes: ReportRules.maxProgressMessageBytes),
      line: number)
  }

  private static func readHold(_ value: JSON) throws(Problem) -> RetryRequest.Hold {
    guard case .object(let members) = value else {
      throw Problem("hold must be an object with the keys scope, name and seconds")
    }
    try check(members, allowed: ["scope", "name", "seconds", "snooze"])
    guard case .bool(let snoozes) = value["snooze"] ?? .bool(false) else {
      throw Problem("hold.snooze must be true or false")
    }
    guard let scope = value["scope"]?.text.flatMap(RetryRequest.Hold.Scope.init(rawValue:)) else {
      let scopes = RetryRequest.Hold.Scope.allCases.map(\.rawValue).joined(separator: ", ")
      throw Problem("hold.scope must be one of \(scopes)")
    }
    guard let seconds = value["seconds"] else { throw Problem("hold.seconds is required") }
    return RetryRequest.Hold(
      scope: scope, name: try readText(value["name"], "hold.name", maximum: 256),
      duration: try readDuration(seconds, "seconds"), snoozes: snoozes)
  }

  /// Reads a number of seconds (with microsecond precision) or a string with a unit.
  private static func readDuration(_ value: JSON, _ name: String) throws(Problem) -> TimeSpan {
    let maximum = Double(ReportRules.maxDelay.microseconds / 1_000_000)
    if let duration = value.text.flatMap({ TimeSpan(text: $0) }), duration <= ReportRules.maxDelay {
      return duration
    }
    guard let seconds = decimal(value), (0...maximum).contains(seconds) else {
      throw Problem(
        """
        \(name) must be a number of seconds from 0 to \(Int(maximum)), or a duration such as \
        '10m'
        """)
    }
    return TimeSpan(microseconds: Int64((seconds * 1_000_000).rounded()))
  }

  private static func decimal(_ value: JSON) -> Double? {
    if case .number(let text) = value { Double(text) } else { nil }
  }
}

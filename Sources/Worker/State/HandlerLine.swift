import Masking
import Messages
import Units

/// One JSON object from descriptor 4, checked by the rules of the cluster (`docs/guides/handlers.md`).
enum HandlerLine: Hashable, Sendable {
  case event(EmittedEvent)
  case progress(Progress)
  /// Nil withdraws what an earlier line asked for.
  case retryRequest(RetryRequest?)
  /// The attempt's error, if it fails.
  case error(String)
  /// The attempt's error even after exit code 0, until a line without a text withdraws it.
  case unfinished(String?)

  /// What is wrong with a line, in one sentence.
  struct Problem: Error, Hashable, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = description }
  }

  private static let maxErrorBytes = 4_000

  /// The member that identifies the kind of a line, and the members that may accompany it.
  private static let kinds: [(String, [String])] = [
    ("name", ["key", "payload", "not_before"]), ("progress", ["message"]), ("retry_after", []),
    ("final", []),
    ("snooze", []), ("error", []), ("unfinished", []), ("hold", []),
  ]

  /// - Parameter number: number of the line, to name it if the cluster refuses what it says.
  init(parsing bytes: Bytes, number: Int, masker: Masker = Masker()) throws(Problem) {
    let written: JSON
    do throws(JSON.SyntaxError) {
      written = try JSON(parsing: bytes)
    } catch {
      throw Problem("no JSON at column \(error.column): \(error.what)")
    }
    guard case .object(let given) = written else { throw Problem("an object is expected: {…}") }
    let members = given.map { HandlerLine.mask($0, masker) }
    let line = JSON.object(members)
    guard let (kind, others) = HandlerLine.kinds.first(where: { line[$0.0] != nil }),
      let value = line[kind]
    else {
      let unknown = members.first.map { "'\($0.key.prefix(80))' is not known here; " } ?? ""
      let names = HandlerLine.kinds.map { $0.0 }
      throw Problem(
        "\(unknown)one of \(names.dropLast().joined(separator: ", ")) and hold is expected")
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
      guard case .bool(let isFinal) = value else { throw Problem("final is true or false") }
      self = .retryRequest(isFinal ? .final : nil)
    default: self = .retryRequest(.hold(try HandlerLine.readHold(value)))
    }
  }

  /// Comes before anything is shortened or quoted, which could leave a part of a secret.
  private static func mask(_ member: JSON.Member, _ masker: Masker) -> JSON.Member {
    var member = member
    if ["error", "unfinished", "message"].contains(member.key), let text = member.value.text {
      // The launcher of a function shortens errors itself.
      let start = text.prefix(bytes: 4 * maxErrorBytes)
      member.value = .string(masker.mask(start, isCut: start.utf8.count >= maxErrorBytes))
    } else if !masker.secrets.isEmpty, ["name", "key", "payload", "hold"].contains(member.key) {
      let masked = masker.secrets.mask(json: Bytes(member.value.encoded.utf8))
      member.value = (try? JSON(parsing: masked)) ?? .string(Masker.marker)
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
        "'\(member.key.prefix(80).description.withoutNUL)' is not known here; allowed are "
          + allowed.joined(separator: ", "))
    }
  }

  /// Reads a text of at most `maximum` bytes without NUL characters.
  private static func readText(
    _ value: JSON?, _ name: String, maximum: Int
  ) throws(Problem) -> String {
    guard let value else { return "" }
    guard let text = value.text else { throw Problem("\(name) is a text") }
    guard !text.containsNUL else { throw Problem("\(name) holds a NUL character") }
    guard text.utf8.count <= maximum else {
      throw Problem("\(name) has \(text.utf8.count) bytes, at most \(maximum) are allowed")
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
        "'\(event.name)' is no event name: dotted parts of letters, digits, '_' and '-', as "
          + "'vm.created'")
    }
    event.key = try readText(line["key"], "key", maximum: ReportRules.maxEventKeyBytes)
    if let payload = line["payload"] { event.payload = Bytes(payload.encoded.utf8) }
    if let time = line["not_before"] {
      event.notBefore = time.text.flatMap { Instant(rfc3339: $0) }
      guard let notBefore = event.notBefore, notBefore >= .epoch else {
        throw Problem("not_before is a time with its zone, as '2027-03-01T08:00:00Z'")
      }
    }
    event.line = number
    return event
  }

  private static func readProgress(
    _ percent: JSON, _ line: JSON, _ number: Int
  ) throws(Problem) -> Progress {
    // Often computed: `100 * i / n` is a fraction in many languages.
    guard let value = decimal(percent)?.rounded(.down), (0...100).contains(value) else {
      throw Problem("progress is a number from 0 to 100")
    }
    // A message that is too long is truncated, since the attempt should not fail for it.
    let message = try readText(line["message"], "message", maximum: .max)
    return Progress(
      percent: UInt32(value), message: message.prefix(bytes: ReportRules.maxProgressMessageBytes),
      line: number)
  }

  private static func readHold(_ value: JSON) throws(Problem) -> RetryRequest.Hold {
    guard case .object(let members) = value else {
      throw Problem("hold is an object with scope, name and seconds")
    }
    try check(members, allowed: ["scope", "name", "seconds", "snooze"])
    guard case .bool(let snoozes) = value["snooze"] ?? .bool(false) else {
      throw Problem("snooze in a hold is true or false")
    }
    guard let scope = value["scope"]?.text.flatMap(RetryRequest.Hold.Scope.init(rawValue:)) else {
      let scopes = RetryRequest.Hold.Scope.allCases.map(\.rawValue).joined(separator: ", ")
      throw Problem("the scope of hold is one of \(scopes)")
    }
    guard let seconds = value["seconds"] else { throw Problem("hold needs seconds") }
    return RetryRequest.Hold(
      scope: scope, name: try readText(value["name"], "the name of hold", maximum: 256),
      span: try readDuration(seconds, "seconds"), snoozes: snoozes)
  }

  /// Seconds, to the microsecond, or a text with a unit.
  private static func readDuration(_ value: JSON, _ name: String) throws(Problem) -> TimeSpan {
    let maximum = Double(ReportRules.maxDelay.microseconds / 1_000_000)
    if let duration = value.text.flatMap({ TimeSpan(text: $0) }), duration <= ReportRules.maxDelay {
      return duration
    }
    guard let seconds = decimal(value), (0...maximum).contains(seconds) else {
      throw Problem(
        "\(name) is a number of seconds from 0 to \(Int(maximum)), or a text such as '10m'")
    }
    return TimeSpan(microseconds: Int64((seconds * 1_000_000).rounded()))
  }

  private static func decimal(_ value: JSON) -> Double? {
    if case .number(let text) = value { Double(text) } else { nil }
  }
}

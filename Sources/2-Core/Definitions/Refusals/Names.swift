import Messages
import Units

/// Validates the names that users choose: `[a-z0-9][a-z0-9._-]{0,127}`.
package enum Names {
  package static let maximum = 128

  /// Returns a refusal if `name` is not a valid name for a queue, schedule or module.
  package static func refuse(_ name: String, _ field: String) -> Refusal? {
    if name.isEmpty { return .badName(field, kind: .plain, name: name) }
    guard name.utf8.count <= maximum else {
      return .badName(field, kind: .plain, name: name)
    }
    for (index, byte) in name.utf8.enumerated() {
      let isLetter = isLetterOrDigit(byte)
      let isMark =
        byte == UInt8(ascii: ".") || byte == UInt8(ascii: "_") || byte == UInt8(ascii: "-")
      guard isLetter || index > 0 && isMark else {
        return .badName(field, kind: .plain, name: name)
      }
    }
    return nil
  }

  /// Returns a refusal if `name` is not a valid name for a job or a step. It may contain capitals,
  /// unless it is then a printed id, which would hide the job with that id.
  package static func refuse(job name: String, _ field: String) -> Refusal? {
    guard refuse(name, field) != nil else { return nil }
    let lower = String(decoding: name.utf8.map { isCapital($0) ? $0 | 0x20 : $0 }, as: UTF8.self)
    let isValid = refuse(lower, field) == nil && RecordID(text: name)?.text != name
    return isValid ? nil : .badName(field, kind: .job, name: name)
  }

  /// Returns a refusal if `name` is not a valid event name. Its parts consist of letters, digits, `_`
  /// and `-`, and are separated by dots or colons.
  package static func refuse(event name: String, _ field: @autoclosure () -> String) -> Refusal? {
    ReportRules.isEventName(name) ? nil : .badName(field(), kind: .event, name: name)
  }

  /// Returns a refusal if `pattern` is not a valid event pattern. A pattern is an event name in
  /// which any part may be `*`, and the last part may be `**`.
  package static func refuse(pattern: String, _ field: String) -> Refusal? {
    let parts = pattern.utf8.split(omittingEmptySubsequences: false) {
      EventPattern.isSeparator($0)
    }
    var plain: [String] = []
    for (index, part) in parts.enumerated() {
      let isOne = part.elementsEqual("*".utf8)
      let isRest = part.elementsEqual("**".utf8) && index == parts.count - 1
      plain.append(isOne || isRest ? "x" : String(part) ?? "?")
    }
    guard refuse(event: plain.joined(separator: "."), field) == nil else {
      return .badName(field, kind: .pattern, name: pattern)
    }
    return nil
  }

  package static func isCapital(_ byte: UInt8) -> Bool {
    (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
  }

  static func isLetterOrDigit(_ byte: UInt8) -> Bool {
    (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
      || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
  }
}

extension Names {
  /// Returns a refusal unless `name` consists of plain names separated by `/`. No part may be empty
  /// or begin with a dot, so a name that is used as a path cannot leave its directory.
  package static func refuse(secret name: String, _ field: String) -> Refusal? {
    let parts = name.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
    let isValid =
      name.utf8.count <= maximum
      && parts.allSatisfy { refuse(String(decoding: $0, as: UTF8.self), field) == nil }
    return isValid ? nil : .badName(field, kind: .secret, name: name)
  }
}

import APISchema
import HTTPTypes
import Messages
import Units

/// `"17-5c1f09a2b3d4e6f7"`: a resource's version, which `If-Match` compares, and a hash of the answer,
/// which `If-None-Match` compares. Counts and times change while the version stays, so the version
/// alone would hide a change behind a 304.
enum EntityTag {
  static func of(_ answer: Bytes, version: Field?) -> String {
    let number = version.map { WireView(answer).number($0.number) } ?? 0
    return "\"\(number)-\(String(Hash128(of: answer).low, radix: 16))\""
  }

  /// Whether `If-None-Match` names the tag (RFC 9110, 13.1.2: the weak comparison).
  static func isAmong(_ tag: String, _ header: String) -> Bool {
    list(header).contains { $0 == "*" || $0 == tag || $0 == "W/" + tag }
  }

  /// The version that `If-Match` asks for, also as a plain `"17"`; nil for `*`.
  static func version(in header: String) throws(HTTPProblem) -> UInt64? {
    let tags = list(header)
    if tags == ["*"] { return nil }
    guard tags.count == 1, let tag = tags.first, tag.count >= 2, tag.hasSuffix("\""),
      tag.hasPrefix("\"") || tag.hasPrefix("W/\"")
    else {
      throw HTTPProblem(
        .field("If-Match", .fieldInvalid, "expected one ETag with its quotes, such as \"17\""))
    }
    guard !tag.hasPrefix("W/") else {
      throw mismatch(
        "If-Match: \(tag.prefix(60)) is a weak tag, which never matches: leave out the W/ that a "
          + "compressing proxy has added")
    }
    let digits = String(tag.dropFirst().dropLast().prefix { $0 != "-" })
    // Version 0 would switch the node's check off.
    guard let version = ScalarText.integer(digits, as: UInt64.self), version > 0 else {
      throw mismatch("If-Match: \(tag.prefix(60)) is not the ETag of any version")
    }
    return version
  }

  static func mismatch(_ message: String) -> HTTPProblem {
    HTTPProblem(.preconditionFailed, Failure(.aborted, .versionMismatch, message))
  }

  private static func list(_ header: String) -> [Substring] {
    header.split { $0 == "," || $0 == " " || $0 == "\t" }
  }
}

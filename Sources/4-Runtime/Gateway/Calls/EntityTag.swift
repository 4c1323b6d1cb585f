import HTTPTypes
import MessageSchema
import Messages
import Units

/// Creates and parses ETags such as `"17-5c1f09a2b3d4e6f7"`. A tag consists of the resource's
/// version, which `If-Match` compares, and a hash of the response, which `If-None-Match` compares.
/// Counts and times change within a version, so the version alone would hide such changes behind a
/// 304.
enum EntityTag {
  static func of(_ answer: Bytes, version: Field?) -> String {
    let number = version.map { WireView(answer).number($0.number) } ?? 0
    return "\"\(number)-\(String(Hash128(of: answer).low, radix: 16))\""
  }

  /// Returns whether `If-None-Match` lists the tag, using the weak comparison of RFC 9110, 13.1.2.
  static func isAmong(_ tag: String, _ header: String) -> Bool {
    list(header).contains { $0 == "*" || $0 == tag || $0 == "W/" + tag }
  }

  /// Returns the version that `If-Match` requires, or nil for `*`. A plain `"17"` is accepted too.
  static func version(in header: String) throws(HTTPProblem) -> UInt64? {
    let tags = list(header)
    if tags == ["*"] { return nil }
    guard tags.count == 1, let tag = tags.first, tag.count >= 2, tag.hasSuffix("\""),
      tag.hasPrefix("\"") || tag.hasPrefix("W/\"")
    else {
      throw HTTPProblem(
        .field("If-Match", .fieldInvalid, "expected a single ETag in quotes, such as \"17\""))
    }
    guard !tag.hasPrefix("W/") else {
      throw mismatch(
        """
        If-Match: \(tag.prefix(60)) is a weak ETag, which never matches: remove the W/ prefix, \
        which a compressing proxy may have added
        """)
    }
    let digits = String(tag.dropFirst().dropLast().prefix { $0 != "-" })
    // Version 0 would disable the node's check.
    guard let version = ScalarText.integer(digits, as: UInt64.self), version > 0 else {
      throw mismatch("If-Match: \(tag.prefix(60)) is not the ETag of any version of this resource")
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

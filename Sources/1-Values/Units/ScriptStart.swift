/// Determines how a handler's file is started, and why the system may be unable to start it.
public enum ScriptStart {
  /// The interpreters of files that are not executable themselves, by file extension.
  public static let interpreters = [
    "py": "python3", "sh": "sh", "bash": "bash", "pl": "perl", "rb": "ruby", "js": "node",
  ]

  /// Returns the interpreter for `path`, or nil if there is none for its extension.
  public static func interpreter(of path: String) -> String? {
    path.split(separator: ".").last.flatMap { interpreters[String($0)] }
  }

  /// The number of bytes that `problem` needs from the start of a file. Linux reads no more than
  /// this of a `#!` line.
  public static let length = 256

  public struct Problem: Hashable, Sendable {
    /// A description that follows the file's name, such as `has Windows line endings…`.
    public var what: String
    public var hint: String
  }

  /// Returns the reason why the system cannot start the script that begins with `head`. Returns nil
  /// if it can, or if the file is not a script.
  public static func problem(of head: Bytes) -> Problem? {
    switch TextFileDecoder.encoding(of: head) {
    case .utf8(mark: 0): break
    case .utf8:
      return Problem(
        what: "begins with a byte order mark, so the system does not recognize its #! line",
        hint: "save the file as UTF-8 without a byte order mark")
    // A binary program may also begin with these bytes.
    case .utf16(mark: 0, _)
    where !head.starts(with: [35, 0, 33]) && !head.starts(with: [0, 35, 0, 33]):
      return nil
    case .utf16, .utf32:
      return Problem(
        what: "is encoded as UTF-16 instead of UTF-8",
        hint: "save the file as UTF-8 without a byte order mark")
    }
    guard head.starts(with: "#!".utf8),
      let end = head.firstIndex(where: { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }),
      head[end] == UInt8(ascii: "\r")
    else { return nil }
    let wanted = String(decoding: head[2..<end], as: UTF8.self)
    guard end + 1 < head.count, head[end + 1] == UInt8(ascii: "\n") else {
      return Problem(
        what: "has classic Mac OS line endings (CR), so the system reads it as a single line",
        hint: "save the file with Unix line endings (LF)")
    }
    return Problem(
      what: """
        has Windows line endings, so its #! line names the interpreter \
        '\(wanted.drop { $0 == " " })\\r'
        """,
      hint: "save the file with Unix line endings (LF)")
  }
}

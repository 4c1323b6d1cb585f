internal import Units

/// Recognizes a shell command that visibly reboots its own host. Quoted text does not count, because it
/// is usually a message or a command for another host.
enum RebootCommand {
  /// The words that may precede the name of a program.
  private static let prefixes: Set<Substring> = [
    "{", "!", "if", "then", "else", "do", "exec", "nohup", "setsid", "sudo", "doas",
  ]

  /// A quick test that excludes most commands.
  static func isMentioned(in command: String) -> Bool {
    ["reboot", "shutdown"].contains { command.utf8.firstRange(of: $0.utf8) != nil }
  }

  static func isRun(by command: String) -> Bool {
    guard isMentioned(in: command) else { return false }
    return statements(of: command).contains { statement in
      var words = statement.split(whereSeparator: \.isWhitespace)
        .drop { prefixes.contains($0) || $0.hasPrefix("-") }
      let program = words.popFirst()?.split(separator: "/").last
      let operands = words.prefix { !$0.contains(">") }.filter { !$0.hasPrefix("-") }
      switch program {
      case "reboot": return operands.isEmpty || operands == ["now"]
      case "shutdown": return words.contains("-r") || words.contains("--reboot")
      case "systemctl": return operands == ["reboot"]
      default: return false
      }
    }
  }

  /// Splits a command into simple commands, without comments, quoted text and the patterns of `case`.
  private static func statements(of command: String) -> [String] {
    var (found, current) = ([String](), Bytes())
    var (closing, depth, isEscaped) = (UInt8?.none, 0, false)
    for byte in command.utf8 + [0x0A] {
      if isEscaped {
        isEscaped = false
      } else if byte == UInt8(ascii: "\\"), closing == nil || closing == UInt8(ascii: "\"") {
        isEscaped = true
      } else if let end = closing, end != 0x0A || byte != 0x0A {
        if byte == end { closing = nil }
      } else if "\"'".utf8.contains(byte) {
        closing = byte
        current.append(byte)
      } else if byte == UInt8(ascii: "#"), current.last ?? 0x20 <= 0x20 {
        closing = 0x0A
      } else if "\n;&|()".utf8.contains(byte) {
        depth += byte == UInt8(ascii: "(") ? 1 : byte == UInt8(ascii: ")") ? -1 : 0
        if depth >= 0 { found.append(String(decoding: current, as: UTF8.self)) }
        (current, closing, depth) = ([], nil, max(0, depth))
      } else {
        current.append(byte)
      }
    }
    return found
  }
}

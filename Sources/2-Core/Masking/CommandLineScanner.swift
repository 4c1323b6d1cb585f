import Units

/// Finds passwords in command lines such as `mysqldump -pPASSWORD`, as they appear in a shell trace
/// or in the argument list of an exception. At each option, the scanner looks back for the name of
/// a program.
struct CommandLineScanner: Sendable {
  private typealias Undecided = MarkedText.Undecided

  /// The maximum number of bytes between a program and its first option. It must not exceed
  /// `MaskedStream.context`.
  private static let maxDistance = 250
  private static let maxValueBytes = 4_096
  private static let maxProgramBytes = 16
  private static let separators = ["|", "||", "&&", ";"].map { Bytes($0.utf8) }
  private static let bin = Bytes("bin/".utf8)

  var position = 0
  /// The password options that apply to the current command, as a bit set like those in
  /// `PasswordOption.byProgram`.
  private var active: UInt32 = 0

  mutating func scan(_ text: inout MarkedText) {
    let (bytes, count) = (text.bytes, text.bytes.count)
    var index = position
    defer { position = index }
    while index < count {
      let byte = bytes[index]
      if byte == .newline {
        if index == 0 || bytes[index - 1] != .backslash { active = 0 }
      } else if byte == .dash, index > 0, Self.endsWord(bytes[index - 1]) {
        do throws(Undecided) {
          index = try readOption(at: index, &text)
          continue
        } catch {
          return
        }
      }
      index += 1
    }
  }

  private static func endsWord(_ byte: UInt8) -> Bool { byte.isBlank || byte.isQuote }

  /// Hides the password of the option at `dash`, if it has one. Returns the position at which the
  /// scan continues.
  private mutating func readOption(at dash: Int, _ text: inout MarkedText) throws(Undecided) -> Int
  {
    var options = activeOptions(before: dash, text.bytes)
    var next = dash + 1
    if options == 0 {
      active = 0
      return next
    }
    for (index, option) in PasswordOption.all.enumerated() where options >> index & 1 == 1 {
      if case .first = option.form, try text.byte(at: dash + 1) != UInt8(ascii: "v") {
        options &= ~(1 << index)
      }
      guard let range = try password(of: option, at: dash, text) else { continue }
      if !Self.isVariable(text.bytes[range]) { text.hide(range) }
      next = max(next, range.upperBound)
    }
    active = options
    return next
  }

  /// Returns the password options that apply at `dash`. Reads back only to the previous option,
  /// because `active` already accounts for the words before that.
  private func activeOptions(before dash: Int, _ bytes: Bytes) -> UInt32 {
    var (found, end) = (UInt32(0), dash)
    while end > 0, dash - end < Self.maxDistance, bytes[end - 1] != .newline {
      let start = bytes.start(before: end, limit: Self.maxDistance - (dash - end)) {
        !Self.endsWord($0) && $0 != .newline
      }
      guard start < end else {
        end -= 1
        continue
      }
      if bytes[start] == .dash { break }
      if end - start <= 2, Self.separators.contains(Bytes(bytes[start..<end])) { return found }
      let name = bytes.start(before: end, limit: min(end - start, Self.maxProgramBytes)) {
        $0.isInName
      }
      // `/var/lib/mysql` is not a program.
      if name == start || bytes[name - 1].isOne(of: "([=`") || bytes.has(Self.bin, before: name) {
        found |= PasswordOption.byProgram[Bytes(bytes[name..<end])] ?? 0
      }
      end = start
    }
    return found | active
  }

  private func password(of option: PasswordOption, at dash: Int, _ text: MarkedText)
    throws(Undecided) -> Range<Int>?
  {
    guard var start = try endOfName(of: option, at: dash, text) else { return nil }
    var quote = text.bytes[dash - 1].isQuote ? text.bytes[dash - 1] : nil
    if try isEnd(at: start, quote: quote, text) {
      if case .attached = option.form { return nil }
      if quote != nil, try text.byte(at: start) == quote { start += 1 }
      for _ in 0..<32 where try text.byte(at: start).isOne(of: ", \t") { start += 1 }
      guard try text.byte(at: start) != .dash else { return nil }
      quote = nil
    }
    if quote == nil, try text.byte(at: start).isQuote {
      (quote, start) = (text.bytes[start], start + 1)
    }
    if case .after(let separator) = option.form {
      let limit = start + Self.maxDistance
      while try Unicode.Scalar(text.byte(at: start)) != separator {
        guard start < limit, try !isEnd(at: start, quote: quote, text) else { return nil }
        start += 1
      }
      start += 1
      if quote == nil, try text.byte(at: start).isQuote {
        (quote, start) = (text.bytes[start], start + 1)
      }
    }
    var end = start
    while end - start < Self.maxValueBytes, try !isEnd(at: end, quote: quote, text) {
      if text.bytes[end] == .backslash, try !text.byte(at: end + 1).isLineEnd { end += 1 }
      end += 1
    }
    return start..<end
  }

  /// Returns the position after the option's name, or nil if a different option is at `dash`.
  private func endOfName(of option: PasswordOption, at dash: Int, _ text: MarkedText)
    throws(Undecided) -> Int?
  {
    for name in option.names {
      var length = 0
      while length < name.count, try text.byte(at: dash + length) == name[length] { length += 1 }
      guard length == name.count else { continue }
      if length == 2 { return dash + 2 }
      let next = try text.byte(at: dash + length)
      if !next.isInName { return dash + length + (next == .equals ? 1 : 0) }
    }
    // The option may be the last of several combined letters, as in `curl -fsSu USER:PASSWORD`.
    guard case .after = option.form else { return nil }
    var end = dash + 1
    while end - dash < 8, try text.byte(at: end).isAlphanumeric { end += 1 }
    let isLast = try Self.endsWord(text.byte(at: end))
    return isLast && option.names.contains([.dash, text.bytes[end - 1]]) ? end : nil
  }

  /// Whether a word ends at `index`. A quote ends a word only before a delimiter, because some
  /// shells trace commands without quoting them.
  private func isEnd(at index: Int, quote: UInt8?, _ text: MarkedText) throws(Undecided) -> Bool {
    let byte = try text.byte(at: index)
    if byte.isLineEnd || quote == nil && byte.isBlank { return true }
    guard byte.isQuote, quote == nil || byte == quote else { return false }
    let next = try text.byte(at: index + 1)
    return next.isWhitespace || next.isOne(of: ",;)]}")
  }

  /// Whether the value is `$NAME`, `${name}` or `$(command)`, which only reveal where the password
  /// comes from.
  private static func isVariable(_ value: ArraySlice<UInt8>) -> Bool {
    guard value.first == UInt8(ascii: "$"), let second = value.dropFirst().first else {
      return false
    }
    return second.isOne(of: "{(")
      || !second.isDigit
        && value.dropFirst().allSatisfy { $0 != $0.lowercased || $0.isDigit || $0 == .underscore }
  }
}

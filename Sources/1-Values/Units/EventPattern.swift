/// Matches event names against patterns.
public enum EventPattern {
  /// Whether a byte separates the parts of a name. A dot and a colon do not match each other.
  @inlinable
  public static func isSeparator(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: ".") || byte == UInt8(ascii: ":")
  }

  /// Returns whether `name` matches `pattern`, in which `*` matches one part and a final `**`
  /// matches one or more parts. The time depends only on the length of the name, however long the
  /// pattern is.
  public static func matches(_ pattern: String, _ name: String) -> Bool {
    if pattern == name || pattern == "**" { return true }
    var (wanted, rest) = (pattern.utf8[...], name.utf8[...])
    /// Removes the pattern's next part if it equals `part`.
    func take(_ part: some Collection<UInt8>) -> Bool {
      let after = wanted.dropFirst(part.count)
      guard wanted.starts(with: part), after.first.map(isSeparator) ?? true else { return false }
      wanted = after
      return true
    }
    while true {
      if take("**".utf8) { return wanted.isEmpty }
      let part = rest.prefix { !isSeparator($0) }
      guard take("*".utf8) || take(part) else { return false }
      rest = rest[part.endIndex...]
      if wanted.isEmpty || rest.isEmpty { return wanted.isEmpty && rest.isEmpty }
      guard wanted.first == rest.first else { return false }
      (wanted, rest) = (wanted.dropFirst(), rest.dropFirst())
    }
  }
}

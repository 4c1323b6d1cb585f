/// Matches dotted event names against patterns.
public enum EventPattern {
  /// Returns whether `name` matches `pattern`, in which `*` matches one part and a final `**`
  /// matches one or more parts. The time depends only on the length of the name, however long the
  /// pattern is.
  public static func matches(_ pattern: String, _ name: String) -> Bool {
    if pattern == name || pattern == "**" { return true }
    let dot = UInt8(ascii: ".")
    var (wanted, rest) = (pattern.utf8[...], name.utf8[...])
    /// Removes the pattern's next part if it equals `part`.
    func take(_ part: some Collection<UInt8>) -> Bool {
      let after = wanted.dropFirst(part.count)
      guard wanted.starts(with: part), after.first ?? dot == dot else { return false }
      wanted = after
      return true
    }
    while true {
      if take("**".utf8) { return wanted.isEmpty }
      let part = rest.prefix { $0 != dot }
      guard take("*".utf8) || take(part) else { return false }
      rest = rest[part.endIndex...]
      if wanted.isEmpty || rest.isEmpty { return wanted.isEmpty && rest.isEmpty }
      (wanted, rest) = (wanted.dropFirst(), rest.dropFirst())
    }
  }
}

/// Patterns in which `*` matches any text.
public enum Glob {
  /// Backtracks only to the last `*`, so no pattern takes exponential time.
  public static func matches(_ pattern: String, _ name: String) -> Bool {
    let star = UInt8(ascii: "*")
    var (pattern, name) = (pattern.utf8[...], name.utf8[...])
    var retry: (pattern: Substring.UTF8View, name: Substring.UTF8View)?
    while let byte = name.first {
      if pattern.first == star {
        pattern = pattern.dropFirst()
        retry = (pattern, name)
      } else if pattern.first == byte {
        (pattern, name) = (pattern.dropFirst(), name.dropFirst())
      } else if let last = retry {
        (pattern, name) = (last.pattern, last.name.dropFirst())
        retry = (pattern, name)
      } else {
        return false
      }
    }
    return pattern.allSatisfy { $0 == star }
  }
}

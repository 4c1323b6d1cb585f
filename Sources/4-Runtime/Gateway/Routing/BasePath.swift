/// The path prefix under which a gateway is served, for a proxy whose host name also serves other
/// sites.
public struct BasePath: Hashable, Sendable {
  public static let root = BasePath()
  public static let rule =
    """
    a path such as /carillon that is outside /api and has at most \(maxBytes) letters, digits, \
    '-', '_' and '/'
    """
  private static let maxBytes = 128

  /// The prefix, such as `/ops/carillon`, or an empty string for the root. It needs no escaping in
  /// markup, JSON or a header.
  public let text: String

  private init() { text = "" }

  /// Returns nil unless the path satisfies `rule`.
  public init?(_ path: String) {
    guard path.isEmpty || path.hasPrefix("/"), path.utf8.count <= BasePath.maxBytes,
      path.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "-_/".contains($0)) }),
      !path.contains("//"), path.split(separator: "/").first != "api"
    else { return nil }
    text = path.hasSuffix("/") ? String(path.dropLast()) : path
  }

  /// Returns a request's target without this prefix, or nil if the target is not under the prefix.
  package func removed(from target: String) -> String? {
    guard !text.isEmpty else { return target }
    guard target.utf8.starts(with: text.utf8) else { return nil }
    let rest = String(decoding: target.utf8.dropFirst(text.utf8.count), as: UTF8.self)
    switch rest.utf8.first {
    case UInt8(ascii: "/"): return rest
    case nil, UInt8(ascii: "?"): return "/" + rest
    default: return nil
    }
  }
}

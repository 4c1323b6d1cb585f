import Units

/// The path pattern of a route, such as `/api/v1/schedules/{schedule=**}:pause`. It supports the
/// subset of the `google.api.http` grammar that the API uses.
struct PathTemplate: Hashable {
  enum Segment: Hashable {
    case literal(Bytes)
    /// Matches one segment.
    case variable
    /// Matches all remaining segments, of which there must be at least one.
    case rest
  }

  let segments: [Segment]
  /// The custom verb including its colon. It is empty if the route has none.
  let verb: Bytes

  /// - Parameter variables: Receives the field paths that appear in braces.
  init(_ pattern: String, variables: inout [String]) {
    let colon = pattern.firstIndex(of: ":") ?? pattern.endIndex
    verb = Bytes(pattern[colon...].utf8)
    var segments: [Segment] = []
    for part in pattern[..<colon].split(separator: "/") {
      guard part.hasPrefix("{") else {
        segments.append(.literal(Bytes(part.utf8)))
        continue
      }
      variables.append(String(part.dropFirst().prefix { $0 != "=" && $0 != "}" }))
      segments.append(part.hasSuffix("=**}") ? .rest : .variable)
    }
    self.segments = segments
  }

  /// Returns the percent-encoded values of the variables, or nil if the path does not match.
  func match(_ path: ArraySlice<UInt8>) -> [ArraySlice<UInt8>]? {
    guard path.suffix(verb.count).elementsEqual(verb) else { return nil }
    var rest = path.dropLast(verb.count)
    var values: [ArraySlice<UInt8>] = []
    for segment in segments {
      guard rest.popFirst() == UInt8(ascii: "/") else { return nil }
      let part = segment == .rest ? rest : rest.prefix { $0 != UInt8(ascii: "/") }
      rest = rest[part.endIndex...]
      if case .literal(let text) = segment {
        guard part.elementsEqual(text) else { return nil }
      } else {
        guard !part.isEmpty else { return nil }
        values.append(part)
      }
    }
    return rest.isEmpty ? values : nil
  }
}

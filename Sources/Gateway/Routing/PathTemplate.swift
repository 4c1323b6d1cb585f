import Units

/// The pattern of a route, such as `/api/v1/schedules/{schedule=**}:pause`. It has the part of the
/// grammar of `google.api.http` that the API uses.
struct PathTemplate: Hashable {
  enum Segment: Hashable {
    case literal(Bytes)
    /// One segment.
    case variable
    /// All further segments, at least one.
    case rest
  }

  let segments: [Segment]
  /// With its colon; empty if there is none.
  let verb: Bytes

  /// - Parameter variables: receives the paths of the fields in braces.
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

  /// The values of the variables, still percent-encoded; nil if the path is another one.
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

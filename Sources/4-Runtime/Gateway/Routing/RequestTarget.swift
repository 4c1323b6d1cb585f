package import Messages
import Units

/// The path and the query of a request line.
package struct RequestTarget {
  package struct Parameter {
    package var name: String
    package var value: String
  }

  package static let maxParameters = 256

  /// The path, which is still percent-encoded.
  let path: ArraySlice<UInt8>
  package let parameters: [Parameter]

  package init(_ text: String) throws(Failure) {
    let bytes = Bytes(text.utf8)
    let mark = bytes.firstIndex(of: UInt8(ascii: "?")) ?? bytes.count
    path = bytes[..<mark]
    parameters = try RequestTarget.parameters(bytes[mark...].dropFirst())
  }

  /// Returns the decoded segments of the path.
  package func segments() throws(Failure) -> [String] {
    try path.split(separator: UInt8(ascii: "/")).map { segment throws(Failure) in
      try RequestTarget.decode(segment, at: Place(name: "path"))
    }
  }

  /// Parses a query string or the body of a form.
  package static func parameters(_ query: ArraySlice<UInt8>, maxCount: Int = maxParameters)
    throws(Failure) -> [Parameter]
  {
    let pairs = query.split(separator: UInt8(ascii: "&"), maxSplits: 4 * maxCount)
    guard pairs.count <= maxCount else {
      throw .field(
        "query", .fieldInvalid,
        "too many parameters: the limit is \(maxCount)")
    }
    var parameters: [Parameter] = []
    for pair in pairs {
      let spaced = pair.map { $0 == UInt8(ascii: "+") ? UInt8(ascii: " ") : $0 }
      let sign = spaced.firstIndex(of: UInt8(ascii: "=")) ?? spaced.count
      let name = try RequestTarget.decode(spaced[..<sign], at: Place(name: "query"))
      let value = try RequestTarget.decode(spaced[sign...].dropFirst(), at: Place(name: name))
      parameters.append(Parameter(name: name, value: value))
    }
    return parameters
  }

  static func decode(_ encoded: ArraySlice<UInt8>, at place: Place) throws(Failure) -> String {
    let (bytes, isWellFormed) = PercentCoding.decode(bytes: encoded)
    guard isWellFormed else {
      throw place.failure(
        "a % must be followed by two hexadecimal digits; write %25 for a literal %")
    }
    guard let text = String(validating: bytes, as: UTF8.self) else {
      throw place.failure("the text is not valid UTF-8")
    }
    return text
  }

  /// Returns the URL of the same request for another page.
  func link(toPage token: String) -> String {
    let kept = parameters.filter { $0.name != "pageToken" && $0.name != "page_token" }
    let query = (kept + [Parameter(name: "pageToken", value: token)]).map {
      PercentCoding.encode($0.name.utf8) + "=" + PercentCoding.encode($0.value.utf8)
    }
    return PercentCoding.encode(path, keeping: "/:%") + "?" + query.joined(separator: "&")
  }
}

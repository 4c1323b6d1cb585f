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
    var (rest, bytes) = (encoded, Bytes())
    bytes.reserveCapacity(encoded.count)
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "%") else {
        bytes.append(byte)
        continue
      }
      guard let high = hexDigit(rest.popFirst()), let low = hexDigit(rest.popFirst()) else {
        throw place.failure(
          "a % must be followed by two hexadecimal digits; write %25 for a literal %")
      }
      bytes.append(high << 4 | low)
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
      RequestTarget.encode($0.name.utf8) + "=" + RequestTarget.encode($0.value.utf8)
    }
    return RequestTarget.encode(path, keeping: "/:%") + "?" + query.joined(separator: "&")
  }

  package static func encode(_ bytes: some Sequence<UInt8>, keeping kept: String = "") -> String {
    var text = ""
    for byte in bytes {
      let isAlphanumeric = (byte | 0x20) &- UInt8(ascii: "a") < 26 || byte &- UInt8(ascii: "0") < 10
      if isAlphanumeric || "-._~".utf8.contains(byte) || kept.utf8.contains(byte) {
        text.unicodeScalars.append(Unicode.Scalar(byte))
      } else {
        text += (byte < 16 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
      }
    }
    return text
  }

  private static func hexDigit(_ byte: UInt8?) -> UInt8? {
    byte.flatMap { Character(Unicode.Scalar($0)).hexDigitValue }.map { UInt8($0) }
  }
}

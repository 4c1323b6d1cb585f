import Messages
import Units

extension Failure {
  static func rejected(_ why: String) -> Failure {
    Failure(.unauthenticated, .unauthenticated, why)
  }

  /// The code is not UNAVAILABLE, which clients would report as an outage of the cluster.
  static func provider(_ issuer: Issuer, _ why: String) -> Failure {
    Failure(.failedPrecondition, .notReady, "issuer '\(issuer.name)' cannot be used: \(why)")
  }
}

extension String {
  /// Shortens a text from a token or a provider, and removes the characters that control a terminal or
  /// the direction of writing.
  var printable: String {
    let hidden: [Unicode.GeneralCategory] = [
      .control, .format, .lineSeparator, .paragraphSeparator,
    ]
    return String(
      prefix(bytes: 200).unicodeScalars.filter { !hidden.contains($0.properties.generalCategory) })
  }

  var quoted: String { "'\(printable)'" }

  /// Encodes the text for a query or a form.
  var percentEncoded: String { PercentCoding.encode(utf8) }
}

extension JSON? {
  /// The elements of a list. Providers often write a list with one element as that element alone.
  var elements: [JSON] {
    switch self {
    case .array(let elements)?: elements
    case let value?: [value]
    case nil: []
    }
  }
}

import Gateway
import Messages
import Units

/// The parameters of a query or a posted form, in order.
struct Parameters: Hashable, Sendable {
  struct Pair: Hashable, Sendable {
    var name: String
    var value: String

    /// Compares bytes, as `merge` does. `==` alone would accept other Unicode normalization forms,
    /// but it rejects the other names of a large form much faster.
    func isNamed(_ other: String) -> Bool { name == other && name.utf8.elementsEqual(other.utf8) }
  }

  static let maxNameBytes = 256
  /// The maximum number of fields in a posted form, which is enough for a job with 100 steps.
  static let maxPosted = 3_072

  private(set) var pairs: [Pair] = []

  var isEmpty: Bool { pairs.isEmpty }

  init() {}

  /// Normalizes line endings, because browsers send every line break as CR LF.
  init(_ parameters: [RequestTarget.Parameter]) throws(Failure) {
    for parameter in parameters {
      guard parameter.name.utf8.count <= Parameters.maxNameBytes else {
        throw .field(
          "query", .fieldInvalid, "a parameter name is longer than \(Parameters.maxNameBytes) bytes"
        )
      }
    }
    merge(parameters.map { Pair(name: $0.name, value: $0.value.withPlainLineEnds) })
  }

  /// Sets many parameters in linear time. The last value of a name wins.
  mutating func merge(_ others: [Pair]) {
    var seen = Set<Bytes>()
    pairs = (pairs + others).reversed().filter { seen.insert(Bytes($0.name.utf8)).inserted }
    pairs.reverse()
  }

  mutating func removeAll(where isRemoved: (Pair) -> Bool) { pairs.removeAll(where: isRemoved) }

  func value(_ name: String) -> String? {
    pairs.first { $0.isNamed(name) }?.value
  }

  /// Returns an empty string if the parameter is absent.
  subscript(name: String) -> String { value(name) ?? "" }

  mutating func set(_ name: String, _ value: String?) {
    pairs.removeAll { $0.isNamed(name) }
    if let value { pairs.append(Pair(name: name, value: value)) }
  }

  var encoded: String {
    pairs.map { PercentCoding.encode($0.name.utf8) + "=" + PercentCoding.encode($0.value.utf8) }
      .joined(separator: "&")
  }
}

extension String {
  var withPlainLineEnds: String {
    guard utf8.contains(13) else { return self }
    var (bytes, last) = (Bytes(), UInt8(0))
    for byte in utf8 {
      if byte != 10 || last != 13 { bytes.append(byte == 13 ? 10 : byte) }
      last = byte
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// The string without leading and trailing whitespace, which pasted text often has.
  var trimmed: String {
    var rest = drop(while: \.isWhitespace)
    while rest.last?.isWhitespace == true { rest.removeLast() }
    return String(rest)
  }
}

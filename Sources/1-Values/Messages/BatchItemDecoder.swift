internal import Units

/// Decodes the requests of a batch one at a time. Labels dominate the decoding time, and
/// consecutive requests usually have the same labels, so identical label bytes are decoded only
/// once.
public struct BatchItemDecoder {
  /// The field number of `EnqueueRequest.labels`.
  private static let field: UInt64 = 16

  private var encoded: ArraySlice<UInt8> = []
  private var labels: [Label] = []
  /// Whether the last request had exactly the same label bytes as the request before it.
  public private(set) var repeatsLabels = false

  public init() {}

  public mutating func decode(_ bytes: ArraySlice<UInt8>) throws(Failure) -> EnqueueRequest {
    repeatsLabels = false
    guard let range = BatchItemDecoder.labels(in: bytes) else {
      encoded = []
      return try EnqueueRequest(decoding: bytes)
    }
    guard bytes[range] == encoded else {
      let request = try EnqueueRequest(decoding: bytes)
      encoded = bytes[range]
      labels = request.labels
      return request
    }
    repeatsLabels = true
    var request = try EnqueueRequest(
      decoding: bytes[..<range.lowerBound] + bytes[range.upperBound...])
    request.labels = labels
    return request
  }

  /// Returns the range that holds all labels, or nil if there are none or other fields lie between
  /// them.
  private static func labels(in bytes: ArraySlice<UInt8>) -> Range<Int>? {
    var cursor = FieldCursor(0..<bytes.count)
    var found: Range<Int>?
    while cursor.next(in: bytes.span) {
      guard cursor.number == field else { continue }
      if let found, found.upperBound != cursor.start { return nil }
      found = (found?.lowerBound ?? cursor.start)..<cursor.position
    }
    guard let found, !cursor.isMalformed else { return nil }
    return bytes.startIndex + found.lowerBound..<bytes.startIndex + found.upperBound
  }
}

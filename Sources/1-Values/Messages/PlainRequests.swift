package import Units

// These types read the two most frequent requests without building their large messages. They accept
// only bytes that the full decoder accepts with the same values. For all other bytes they return nil,
// and the caller uses the full decoder, which also reports the errors.

/// An `EnqueueRequest` that has only a job and a JSON payload.
package struct PlainEnqueue {
  package let job: String
  package let payload: ArraySlice<UInt8>

  package init?(_ request: ArraySlice<UInt8>) {
    var fields = FieldCursor(0..<request.count)
    guard fields.take(1, .bytes, in: request.span) else { return nil }
    let name = fields.contents
    let content = fields.take(2, .bytes, in: request.span) ? fields.contents : 0..<0
    guard fields.position == fields.end, let job = request.ascii(at: name) else { return nil }
    self.job = job
    payload = request[offsets: content]
  }
}

/// A `Complete` that has only its lease, a JSON result and a report without outputs.
package struct PlainCompletion {
  package let execution: RecordID
  package let token: RecordID
  package let result: Bytes
  package private(set) var report: AttemptReport?

  /// Reads a `CompleteExecutionRequest` that has only the field `complete`.
  package init?(_ request: ArraySlice<UInt8>) {
    var outer = FieldCursor(0..<request.count)
    guard outer.take(3, .bytes, in: request.span), outer.position == outer.end else { return nil }
    var fields = FieldCursor(outer.contents)
    guard fields.take(1, .bytes, in: request.span), let text = request.ascii(at: fields.contents),
      let execution = RecordID(text: text), fields.take(2, .fixed64, in: request.span),
      fields.value != 0
    else { return nil }
    self.execution = execution
    token = RecordID(fields.value)
    let content = fields.take(3, .bytes, in: request.span) ? fields.contents : 0..<0
    let hasReport = fields.take(7, .bytes, in: request.span)
    guard fields.position == fields.end else { return nil }
    result = content.isEmpty ? [] : Bytes(request[offsets: content])
    guard hasReport else { return }
    report = try? AttemptReport(decoding: request[offsets: fields.contents])
    guard report?.outputs.isEmpty == true else { return nil }
  }

  /// Splits a small `WorkRequest` into its sequence number and its remaining fields after `last_grant`.
  /// The field `complete` has the same number there as in a `CompleteExecutionRequest`.
  package static func split(
    workRequest bytes: Bytes
  ) -> (sequence: UInt64, request: ArraySlice<UInt8>)? {
    var fields = FieldCursor(0..<bytes.count)
    guard bytes.count <= FieldCount.smallBytes, fields.take(1, .varint, in: bytes.span) else {
      return nil
    }
    let sequence = fields.value
    _ = fields.take(2, .varint, in: bytes.span)
    return (sequence, bytes[fields.position...])
  }
}

extension FieldCursor {
  /// Moves to the next field only if it is the given one. Its length may take up to three bytes, which
  /// is within the limits of protobuf-c and of `Codec`.
  @inline(__always)
  fileprivate mutating func take(_ number: UInt8, _ wire: Wire, in bytes: Span<UInt8>) -> Bool {
    guard position < end, bytes[position] == number << 3 | wire.rawValue else { return false }
    var moved = self
    guard moved.next(in: bytes), wire != .bytes || moved.content - position <= 4 else {
      return false
    }
    self = moved
    return true
  }
}

extension ArraySlice<UInt8> {
  fileprivate subscript(offsets range: Range<Int>) -> ArraySlice<UInt8> {
    self[startIndex + range.lowerBound..<startIndex + range.upperBound]
  }

  /// Returns nil unless the bytes are ASCII without NUL.
  fileprivate func ascii(at range: Range<Int>) -> String? {
    // Without optimization, an iterator would allocate for each byte.
    var offset = range.lowerBound
    while offset < range.upperBound {
      guard Int8(bitPattern: self[startIndex + offset]) > 0 else { return nil }
      offset += 1
    }
    return String(decoding: self[offsets: range], as: UTF8.self)
  }
}

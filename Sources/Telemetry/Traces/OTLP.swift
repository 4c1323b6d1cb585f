import Units

/// The process that spans come from.
public struct TraceResource: Sendable {
  let attributes: [String: TraceSpan.Value]

  public init(service: String, instance: String, version: String) {
    attributes = [
      "service.name": .text(service), "service.instance.id": .text(instance),
      "service.version": .text(version),
    ]
  }
}

/// The two messages of opentelemetry/proto/collector/trace/v1, in binary protobuf.
enum OTLP {
  /// An `ExportTraceServiceRequest`.
  static func request(_ spans: ArraySlice<TraceSpan>, of resource: TraceResource) -> Bytes {
    var request = Writer()
    request.message(1) { resourceSpans in
      resourceSpans.message(1) { $0.attributes(1, resource.attributes) }
      resourceSpans.message(2) { scopeSpans in
        scopeSpans.message(1) { $0.text(1, "carillon") }
        for span in spans { scopeSpans.message(2) { $0.span(span) } }
      }
    }
    return request.bytes
  }

  /// `partial_success.rejected_spans` of an `ExportTraceServiceResponse`; 0 if it cannot be read.
  static func rejectedSpans(in response: Bytes) -> Int {
    // Encoders write fields in the order of their numbers, and both have the number 1.
    var rest = response[...]
    func number() -> UInt64? {
      var value: UInt64 = 0
      for shift in stride(from: 0, to: 64, by: 7) {
        guard let byte = rest.popFirst() else { return nil }
        value |= UInt64(byte & 0x7F) << shift
        if byte < 0x80 { return value }
      }
      return nil
    }
    guard number() == 0x0A, let length = number(), length > 0, number() == 0x08,
      let count = number()
    else { return 0 }
    return Int(exactly: count) ?? 0
  }

  private struct Writer {
    var bytes = Bytes()

    mutating func span(_ span: TraceSpan) {
      ids(span.context)
      if let parent = span.parent { id(4, [parent.span]) }
      text(5, span.name)
      number(6, span.kind.rawValue)
      time(7, span.start)
      time(8, span.end)
      attributes(9, span.attributes)
      if let link = span.link { message(13) { $0.ids(link) } }
      if span.isFailed { message(15) { $0.number(3, 2) } }
      varint(16 << 3 | 5)
      bytes.append(littleEndian: UInt32(span.context.flags))
    }

    mutating func attributes(_ field: UInt64, _ attributes: [String: TraceSpan.Value]) {
      for (key, value) in attributes.sorted(by: { $0.key < $1.key }) {
        message(field) { pair in
          pair.text(1, key)
          pair.message(2) { any in
            switch value {
            case .text(let text): any.text(1, text)
            case .number(let number): any.number(3, UInt64(bitPattern: number))
            }
          }
        }
      }
    }

    mutating func message(_ field: UInt64, _ body: (inout Writer) -> Void) {
      var inner = Writer()
      body(&inner)
      head(field, length: inner.bytes.count)
      bytes += inner.bytes
    }

    mutating func text(_ field: UInt64, _ text: String) {
      head(field, length: text.utf8.count)
      bytes += text.utf8
    }

    private mutating func ids(_ context: SpanContext) {
      id(1, [context.trace.high, context.trace.low])
      id(2, [context.span])
    }

    private mutating func id(_ field: UInt64, _ words: [UInt64]) {
      head(field, length: 8 * words.count)
      for word in words { bytes.append(bigEndian: word) }
    }

    private mutating func time(_ field: UInt64, _ time: Instant) {
      varint(field << 3 | 1)
      bytes.append(littleEndian: min(UInt64(clamping: time.microseconds), .max / 1_000) * 1_000)
    }

    private mutating func number(_ field: UInt64, _ value: UInt64) {
      varint(field << 3)
      varint(value)
    }

    private mutating func head(_ field: UInt64, length: Int) {
      varint(field << 3 | 2)
      varint(UInt64(length))
    }

    private mutating func varint(_ value: UInt64) {
      var rest = value
      while rest >= 0x80 {
        bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
        rest >>= 7
      }
      bytes.append(UInt8(rest))
    }
  }
}

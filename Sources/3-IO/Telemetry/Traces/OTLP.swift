package import Units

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

/// Encodes and decodes the two messages of opentelemetry/proto/collector/trace/v1 as binary protobuf.
package enum OTLP {
  /// Encodes an `ExportTraceServiceRequest`.
  package static func request(_ spans: ArraySlice<TraceSpan>, of resource: TraceResource) -> Bytes {
    var request = Bytes()
    request.appendMessage(1) { resourceSpans in
      resourceSpans.appendMessage(1) { $0.appendAttributes(1, resource.attributes) }
      resourceSpans.appendMessage(2) { scopeSpans in
        scopeSpans.appendMessage(1) { $0.appendField(1, content: "carillon".utf8) }
        for span in spans { scopeSpans.appendMessage(2) { $0.appendSpan(span) } }
      }
    }
    return request
  }

  /// Returns `partial_success.rejected_spans` of an `ExportTraceServiceResponse`, or 0 if the
  /// response does not contain it.
  package static func rejectedSpans(in response: Bytes) -> Int {
    WireView(response).messages(1).last.flatMap { Int(exactly: $0.number(1)) } ?? 0
  }
}

extension Bytes {
  fileprivate mutating func appendSpan(_ span: TraceSpan) {
    appendIDs(span.context)
    if let parent = span.parent { appendID(4, [parent.span]) }
    appendField(5, content: span.name.utf8)
    appendField(6, varint: span.kind.rawValue)
    appendTime(7, span.start)
    appendTime(8, span.end)
    appendAttributes(9, span.attributes)
    if let link = span.link { appendMessage(13) { $0.appendIDs(link) } }
    if span.isFailed { appendMessage(15) { $0.appendField(3, varint: 2) } }
    appendField(16, fixed32: UInt32(span.context.flags))
  }

  fileprivate mutating func appendAttributes(_ field: Int, _ attributes: [String: TraceSpan.Value])
  {
    for (key, value) in attributes.sorted(by: { $0.key < $1.key }) {
      appendMessage(field) { pair in
        pair.appendField(1, content: key.utf8)
        pair.appendMessage(2) { any in
          switch value {
          case .text(let text): any.appendField(1, content: text.utf8)
          case .number(let number): any.appendField(3, varint: UInt64(bitPattern: number))
          }
        }
      }
    }
  }

  private mutating func appendIDs(_ context: SpanContext) {
    appendID(1, [context.trace.high, context.trace.low])
    appendID(2, [context.span])
  }

  private mutating func appendID(_ field: Int, _ words: [UInt64]) {
    appendFieldHeader(field, length: 8 * words.count)
    for word in words { append(bigEndian: word) }
  }

  private mutating func appendTime(_ field: Int, _ time: Instant) {
    appendField(
      field, fixed64: Swift.min(UInt64(clamping: time.microseconds), .max / 1_000) * 1_000)
  }
}

public import Logging
import Units

/// Identifies a span and says whether its trace is sampled, like a `traceparent` header (W3C Trace
/// Context, section 3.2).
public struct SpanContext: Hashable, Sendable {
  public let trace: TraceID
  /// Never zero.
  let span: UInt64
  let flags: UInt8

  /// The metadata key with which a worker tells the leader that its attempts have spans, which can
  /// then be the parents of the work that they cause.
  public static let attemptSpansKey = "carillon-attempt-spans"

  private static let sampledFlag: UInt8 = 1
  /// The "sampled" flag, and the "random" flag of Level 2. Other flags must not be propagated.
  private static let knownFlags: UInt8 = 3
  private static let length = 55

  private init(trace: TraceID, span: UInt64, flags: UInt8) {
    self.trace = trace
    self.span = max(1, span)
    self.flags = flags
  }

  /// The first span of a trace.
  public init(rootOf trace: TraceID, isSampled: Bool) {
    self.init(trace: trace, span: RandomID.next(), flags: isSampled ? SpanContext.sampledFlag : 0)
  }

  /// The first span of a trace, derived from `words` so that every process gets the same IDs.
  init(rootFrom words: [UInt64], _ sampler: TraceSampler) {
    let hash = SpanContext.hash(words)
    let trace = TraceID(high: hash.high, low: hash.low)
    self.init(
      trace: trace, span: SpanContext.hash([hash.high, hash.low]).low,
      flags: sampler.samples(trace) ? SpanContext.sampledFlag : 0)
  }

  /// Returns nil if the text is not a valid `traceparent`. For a later version, only the fields of
  /// version 00 are read.
  public init?(traceparent: String) {
    guard traceparent.utf8.count >= SpanContext.length else { return nil }
    let bytes = Bytes(traceparent.utf8.prefix(SpanContext.length + 1))
    let dash = UInt8(ascii: "-")
    guard bytes[2] == dash, bytes[35] == dash, bytes[52] == dash,
      let version = Hex.read(bytes[0..<2]), version != 0xFF,
      bytes.count == SpanContext.length || (version > 0 && bytes[SpanContext.length] == dash),
      let trace = TraceID(digits: bytes[3..<35]), let span = Hex.read(bytes[36..<52]), span != 0,
      let flags = Hex.read(bytes[53..<55])
    else { return nil }
    self.init(trace: trace, span: span, flags: UInt8(flags) & SpanContext.knownFlags)
  }

  public var traceparent: String {
    "00-\(trace)-\(spanText)-\(Hex.text(UInt64(flags), digits: 2))"
  }
  public var isSampled: Bool { flags & SpanContext.sampledFlag != 0 }

  /// The fields that correlate a log line with its trace.
  public var logFields: Logger.Metadata { ["trace_id": "\(trace)", "span_id": "\(spanText)"] }

  private var spanText: String { Hex.text(span, digits: 16) }

  /// A new span of the same trace.
  public func child() -> SpanContext {
    SpanContext(trace: trace, span: RandomID.next(), flags: flags)
  }

  /// Derives a child span from this span and a lease's token. The leader and the worker use this to
  /// identify the same span without exchanging a message, even across releases, so the derivation
  /// must not change.
  public func child(forLease token: UInt64) -> SpanContext {
    SpanContext(
      trace: trace, span: SpanContext.hash([trace.high, trace.low, span, token]).low, flags: flags)
  }

  private static func hash(_ words: [UInt64]) -> Hash128 {
    var bytes = Bytes()
    bytes.reserveCapacity(8 * words.count)
    for word in words { bytes.append(littleEndian: word) }
    return Hash128(of: bytes)
  }
}

public import Units

/// A finished unit of work. It holds names, IDs and codes, but never a payload, a credential or an
/// error message, which may quote either.
public struct TraceSpan: Sendable {
  /// The raw values are those of OTLP.
  public enum Kind: UInt64, Sendable {
    case local = 1
    case server = 2
    case producer = 4
    case consumer = 5
  }

  public enum Value: Hashable, Sendable {
    case text(String)
    case number(Int64)
  }

  /// The maximum length of a name or value, in bytes. Longer ones are truncated.
  static let maxText = 256

  public let name: String
  public let kind: Kind
  public let context: SpanContext
  public let parent: SpanContext?
  public let start: Instant
  public let end: Instant
  /// A span in another trace that caused this one.
  public var link: SpanContext?
  public private(set) var attributes: [String: Value] = [:]
  public private(set) var isFailed = false

  /// If `end` is before `start`, which a clock step can cause, it is set to `start`.
  public init(
    _ name: String, _ kind: Kind, _ context: SpanContext, parent: SpanContext?,
    from start: Instant, to end: Instant
  ) {
    self.name = name.prefix(bytes: TraceSpan.maxText)
    self.kind = kind
    self.context = context
    self.parent = parent
    self.start = start
    self.end = max(start, end)
  }

  /// Does nothing if `text` is empty. Keys are literals, which bounds their number.
  public mutating func set(_ key: StaticString, _ text: String) {
    guard !text.isEmpty else { return }
    attributes[key.description] = .text(text.prefix(bytes: TraceSpan.maxText))
  }

  public mutating func set(_ key: StaticString, number: some BinaryInteger) {
    attributes[key.description] = .number(Int64(clamping: number))
  }

  /// - Parameter type: a code, such as `UNAVAILABLE`.
  public mutating func fail(_ type: String) {
    isFailed = true
    set("error.type", type)
  }
}

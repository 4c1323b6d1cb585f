public import Units

/// Masks secrets in a stream. The output does not depend on how the input is split into chunks, and
/// is never longer than the input. Line breaks are preserved.
///
/// Each scanner reads the original bytes and only marks ranges, so that one match cannot prevent
/// another. A byte is released once all scanners have passed it.
public struct MaskedStream: Sendable {
  /// The maximum number of bytes that are held back while waiting for more input.
  public static let maxHeldBytes = RuleScanner.window + MarkerWriter.maxTokenBytes
  /// The number of bytes that a scanner may look back.
  private static let context = 512

  private let masker: Masker
  private var text = MarkedText()
  private var released = 0
  private var secretPosition = 0
  private var credentials = CredentialScanner()
  private var commands = CommandLineScanner()
  private var keys = PrivateKeyScanner()
  private var rules = RuleScanner()
  private var writer = MarkerWriter()
  /// The number of bytes by which the output is shorter than the corresponding input.
  public private(set) var removedBytes: UInt64 = 0

  /// The number of lines that were hidden entirely because the rules could not be applied to them.
  public var uncheckedLines: Int { rules.uncheckedLines }

  public init(_ masker: Masker) { self.masker = masker }

  /// Appends input, and returns the masked output that no later input can change.
  public mutating func append(_ bytes: ArraySlice<UInt8>) -> Bytes {
    text.bytes += bytes
    return advance()
  }

  /// Ends the stream and returns the remaining output.
  /// - Parameter isCut: Whether output was lost. If so, a partial secret at the end is hidden too.
  public mutating func close(isCut: Bool = false) -> Bytes {
    text.ending = isCut ? .cut : .complete
    return advance()
  }

  private mutating func advance() -> Bytes {
    secretPosition = masker.secrets.scan(&text, from: secretPosition)
    var end = secretPosition
    if masker.usesDefaults {
      credentials.scan(&text)
      commands.scan(&text)
      keys.scan(&text)
      end = min(end, credentials.position, commands.position, keys.position)
    }
    if !masker.rules.isEmpty {
      rules.scan(&text, masker.rules)
      end = min(end, rules.position)
    }
    let shown = release(upTo: end)
    if released > 2 * MaskedStream.context { forget(released - MaskedStream.context) }
    return shown
  }

  private mutating func release(upTo end: Int) -> Bytes {
    guard end > released || text.ending != .open else { return [] }
    var shown = Bytes()
    let count = max(0, end - released) + writer.token.count
    shown.reserveCapacity(count)
    text.hidden.sort { $0.lowerBound < $1.lowerBound }
    for range in text.hidden where range.lowerBound < end {
      show(upTo: range.lowerBound, &shown)
      hide(upTo: min(end, range.upperBound), &shown)
    }
    show(upTo: end, &shown)
    text.hidden.removeAll { $0.upperBound <= end }
    if text.ending != .open { writer.endToken(&shown) }
    removedBytes += UInt64(count - shown.count - writer.token.count)
    return shown
  }

  private mutating func show(upTo end: Int, _ shown: inout Bytes) {
    guard end > released else { return }
    writer.show(text.bytes[released..<end], &shown)
    released = end
  }

  private mutating func hide(upTo end: Int, _ shown: inout Bytes) {
    while released < end {
      writer.add(text.bytes[released], isHidden: true, &shown)
      released += 1
    }
  }

  private mutating func forget(_ count: Int) {
    text.bytes.removeFirst(count)
    text.hidden = text.hidden.map { $0.lowerBound - count..<$0.upperBound - count }
    released -= count
    secretPosition -= count
    credentials.position -= count
    commands.position -= count
    keys.position -= count
    rules.position -= count
  }
}

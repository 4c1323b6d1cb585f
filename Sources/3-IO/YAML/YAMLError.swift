/// A position in a YAML text. Lines and columns count from 1, and columns count Unicode scalars.
public struct YAMLPosition: Hashable, Sendable, CustomStringConvertible {
  public var line: Int
  public var column: Int

  public var description: String { "line \(line), column \(column)" }
}

/// The reason why a YAML text cannot be read, and how to fix it.
public struct YAMLError: Error, Hashable, Sendable, CustomStringConvertible {
  public var position: YAMLPosition
  public var what: String
  public var hint: String?

  init(_ what: String, at position: YAMLPosition, hint: String? = nil) {
    (self.what, self.position, self.hint) = (what, position, hint)
  }

  /// The error and its hint, without the position.
  public var sentence: String { hint.map { "\(what); \($0)" } ?? what }

  public var description: String { "\(position): \(sentence)" }
}

public import Units

/// A value of a YAML document, with its aliases and merge keys resolved. Scalars have no type until
/// `json(as:)` gives them one.
public struct YAMLNode: Sendable {
  enum Content: Sendable {
    /// A plain scalar is one that is neither quoted nor a block.
    case scalar(String, isPlain: Bool)
    case list([YAMLNode])
    case mapping([Member])
  }

  struct Member: Sendable {
    var key: String
    var isKeyPlain: Bool
    var value: YAMLNode
  }

  /// Limits for a whole text. An alias counts as a copy of the value that it refers to.
  public struct Limits: Sendable {
    var values: Int
    var bytes: Int

    public init(values: Int, bytes: Int) { (self.values, self.bytes) = (values, bytes) }
  }

  var content: Content
  /// Where the value begins or, for a member of a mapping, where its key begins.
  public internal(set) var position: YAMLPosition
  var surprise: Surprise?

  /// Reads the documents of a UTF-8 text, and omits the empty ones.
  public static func documents(in text: Bytes, limits: Limits) throws(YAMLError) -> [YAMLNode] {
    var builder = TreeBuilder(limits: limits)
    try YAMLEvent.read(text) { event throws(YAMLError) in try builder.add(event) }
    return builder.documents.filter { !$0.isNull }
  }

  /// Whether a text of unknown format should be read as JSON, because it is blank or begins with a
  /// bracket.
  public static func looksLikeJSON(_ text: Bytes) -> Bool {
    JSONComments.blanked(text).first { $0 > 0x20 }.map { "{[/".utf8.contains($0) } ?? true
  }

  /// The mapping without the keys that begin with `x-`, under which a file defines its anchors.
  public var withoutExtensions: YAMLNode {
    guard case .mapping(let members) = content else { return self }
    return YAMLNode(
      content: .mapping(members.filter { !$0.key.hasPrefix("x-") }), position: position)
  }

  /// Returns the member with this key, or the element with this index.
  public subscript(step: String) -> YAMLNode? {
    switch content {
    case .scalar: nil
    case .list(let items): Int(step).flatMap { items.indices.contains($0) ? items[$0] : nil }
    case .mapping(let members): members.first { $0.key == step }?.value
    }
  }

  /// Returns the value at `path` or, if there is none, the innermost value on the way to it.
  public func nearest(to path: [String]) -> YAMLNode {
    var found = self
    for step in path {
      guard let next = found[step] else { break }
      found = next
    }
    return found
  }

  var isNull: Bool {
    guard case .scalar(let text, isPlain: true) = content else { return false }
    return ["", "~", "null", "Null", "NULL"].contains(text)
  }
}

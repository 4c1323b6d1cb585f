internal import Messages
internal import Units

/// Builds documents from the parser's events. An alias shares the storage of its anchor but counts
/// in full, so a text that would expand beyond the limits is refused without being expanded.
struct TreeBuilder {
  private struct Size {
    var values = 1
    var bytes = 0
    var depth = 0
  }

  /// A collection whose end has not been read. The children of a mapping alternate between keys
  /// and values.
  private struct OpenCollection {
    var start: YAMLEvent
    var children: [YAMLNode] = []
    var size = Size(depth: 1)
  }

  private(set) var documents: [YAMLNode] = []
  private let limits: YAMLNode.Limits
  private var open: [OpenCollection] = []
  private var anchors: [String: (content: YAMLNode.Content, size: Size)] = [:]
  private var total = Size(values: 0)

  init(limits: YAMLNode.Limits) { self.limits = limits }

  mutating func add(_ event: YAMLEvent) throws(YAMLError) {
    guard !event.hasTag else {
      throw YAMLError(
        "tags are not supported", at: event.position,
        hint: "remove the tag, or put a value that begins with ! in quotes")
    }
    switch event.kind {
    case .scalar(let text, let isPlain):
      let size = Size(bytes: text.utf8.count)
      try count(size, at: event.position)
      finish(.scalar(text, isPlain: isPlain), size, start: event)
    case .alias(let name):
      guard let (content, size) = anchors[name] else {
        throw YAMLError(
          "the alias *\(name.prefix(80)) has no anchor that ends earlier in this document",
          at: event.position, hint: "define the anchor, or put a value that begins with * in quotes"
        )
      }
      try count(size, at: event.position)
      finish(content, size, start: event)
    case .listStart, .mappingStart:
      try count(Size(depth: 1), at: event.position)
      if let name = event.anchor { anchors[name] = nil }
      open.append(OpenCollection(start: event))
    case .collectionEnd:
      guard let ended = open.popLast() else { return }
      var content = YAMLNode.Content.list(ended.children)
      if case .mappingStart = ended.start.kind { content = .mapping(try members(ended.children)) }
      finish(content, ended.size, start: ended.start)
    case .documentEnd: anchors = [:]
    }
  }

  private mutating func count(_ size: Size, at position: YAMLPosition) throws(YAMLError) {
    total.values += size.values
    total.bytes += size.bytes
    guard open.count + size.depth <= JSON.depthLimit else {
      throw YAMLError("values are nested more than \(JSON.depthLimit) levels deep", at: position)
    }
    guard total.values > limits.values || total.bytes > limits.bytes else { return }
    let limit =
      total.values > limits.values
      ? "\(limits.values) keys and values" : "\(ByteCount(limits.bytes)) of text"
    throw YAMLError(
      "the file has more than \(limit), counting each alias as a copy", at: position,
      hint: "use fewer aliases, or split the file")
  }

  private mutating func finish(_ content: YAMLNode.Content, _ size: Size, start: YAMLEvent) {
    if let name = start.anchor { anchors[name] = (content, size) }
    let node = YAMLNode(content: content, position: start.position, surprise: start.surprise)
    guard let last = open.indices.last else { return documents.append(node) }
    open[last].children.append(node)
    open[last].size.values += size.values
    open[last].size.bytes += size.bytes
    open[last].size.depth = max(open[last].size.depth, size.depth + 1)
  }

  /// Pairs keys with values. A mapping's own keys override merged ones, and an earlier merged
  /// mapping overrides a later one (https://yaml.org/type/merge.html).
  private func members(_ children: [YAMLNode]) throws(YAMLError) -> [YAMLNode.Member] {
    var (own, merged) = ([YAMLNode.Member](), [YAMLNode.Member]())
    var lines: [String: Int] = [:]
    for index in stride(from: 0, to: children.count - 1, by: 2) {
      let position = children[index].position
      let (key, isPlain) = try key(children[index])
      let isMerge = isPlain && key == "<<"
      if let first = lines.updateValue(position.line, forKey: key) {
        throw YAMLError(
          "the key \(JSON.string(String(key.prefix(80))).encoded) is already set on line \(first)",
          at: position,
          hint: isMerge
            ? "to merge several mappings, write <<: [*first, *second]"
            : "remove one of the two, or begin a new list item with '- '")
      }
      var value = children[index + 1]
      value.position = position
      if isMerge {
        merged = try mergedMembers(value)
      } else {
        own.append(YAMLNode.Member(key: key, isKeyPlain: isPlain, value: value))
      }
    }
    return merged.filter { lines.updateValue(0, forKey: $0.key) == nil } + own
  }

  private func key(_ node: YAMLNode) throws(YAMLError) -> (text: String, isPlain: Bool) {
    guard case .scalar(let text, let isPlain) = node.content else {
      throw YAMLError(
        "a key must be text, not a list or a mapping", at: node.position,
        hint: "put a value that begins with {{ in quotes")
    }
    // Text from a web page may look indented, while its keys belong to an outer mapping.
    if isPlain, let first = text.unicodeScalars.first,
      first.properties.isWhitespace || first.properties.generalCategory == .format
    {
      throw YAMLError(
        "the key begins with the invisible character U+\(first.hexDigits)", at: node.position,
        hint: "delete the character, and indent with ordinary spaces")
    }
    return (text, isPlain)
  }

  private func mergedMembers(_ value: YAMLNode) throws(YAMLError) -> [YAMLNode.Member] {
    var (sources, all) = ([value], [YAMLNode.Member]())
    if case .list(let items) = value.content { sources = items }
    for source in sources {
      guard case .mapping(let members) = source.content else {
        throw YAMLError(
          "<< can merge only mappings", at: source.position,
          hint: "give it the alias of a mapping, such as <<: *defaults")
      }
      all += members
    }
    return all
  }
}

/// Finds the patterns that match a name, as `EventPattern.matches` does, without comparing every
/// pattern.
public struct PatternIndex<Item: Hashable & Sendable>: Sendable {
  /// The subtrees, keyed by the next part of the name or by `*`. A part that follows a colon
  /// includes that colon.
  private var parts: [String: PatternIndex] = [:]
  /// Items whose pattern ends here.
  private var items: [Item] = []
  /// Items whose pattern ends here with `**`.
  private var open: [Item] = []

  /// The maximum length of a pattern. Longer patterns are ignored, because no name is that long.
  static var longest: Int { 1_024 }

  public init() {}

  public var isEmpty: Bool { parts.isEmpty && items.isEmpty && open.isEmpty }

  public mutating func insert(_ item: Item, under pattern: String) {
    guard pattern.utf8.count <= PatternIndex.longest else { return }
    insert(item, PatternIndex.split(pattern)[...])
  }

  /// Removes an item that was inserted under the same pattern.
  public mutating func remove(_ item: Item, under pattern: String) {
    guard pattern.utf8.count <= PatternIndex.longest else { return }
    remove(item, PatternIndex.split(pattern)[...])
  }

  /// Returns the items whose patterns match a name, in no particular order. An item appears once
  /// for each matching pattern.
  public func items(for name: String) -> [Item] {
    guard !isEmpty, name.utf8.count <= PatternIndex.longest else { return [] }
    var found: [Item] = []
    find(PatternIndex.split(name)[...], &found)
    return found
  }

  private static func split(_ text: String) -> [String] {
    let dotted = text.utf8.contains(UInt8(ascii: ":")) ? text.replacing(":", with: ".:") : text
    return dotted.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
  }

  private mutating func insert(_ item: Item, _ pattern: ArraySlice<String>) {
    guard let part = pattern.first else { return items.append(item) }
    if part == "**" {
      // `**` is a wildcard only at the end of a pattern.
      if pattern.count == 1 { open.append(item) }
      return
    }
    parts[part, default: PatternIndex()].insert(item, pattern.dropFirst())
  }

  private mutating func remove(_ item: Item, _ pattern: ArraySlice<String>) {
    guard let part = pattern.first else {
      PatternIndex.remove(item, from: &items)
      return
    }
    if part == "**" {
      if pattern.count == 1 { PatternIndex.remove(item, from: &open) }
      return
    }
    parts[part]?.remove(item, pattern.dropFirst())
    if parts[part]?.isEmpty == true { parts[part] = nil }
  }

  /// Searches from the front, because the subscribers of a closed connection are removed in the
  /// order in which they arrived.
  private static func remove(_ item: Item, from items: inout [Item]) {
    if let index = items.firstIndex(of: item) { items.remove(at: index) }
  }

  private func find(_ name: ArraySlice<String>, _ found: inout [Item]) {
    guard let part = name.first else {
      found += items
      return
    }
    let followsColon = part.utf8.first == UInt8(ascii: ":")
    found += followsColon ? parts[":**"]?.items ?? [] : open
    parts[part]?.find(name.dropFirst(), &found)
    let any = followsColon ? ":*" : "*"
    if part != any { parts[any]?.find(name.dropFirst(), &found) }
  }
}

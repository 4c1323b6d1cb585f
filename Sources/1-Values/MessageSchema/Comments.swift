/// Provides the comments of `proto/`, which the embedded descriptors do not contain.
package enum Comments {
  private static let bytes = Array(text.utf8)
  private static let newline = UInt8(ascii: "\n")

  /// Returns the paragraphs of the comment on a declaration, such as `carillon.v1.Job.queue`.
  ///
  /// It uses a binary search over the sorted lines, because `clusterctl` needs only a few of the
  /// thousands of comments and should not index all of them at startup.
  package static func paragraphs(on name: String) -> [String] {
    let key = Array("\(name) ".utf8)
    var (low, high) = (0, bytes.count)
    while low < high {
      let middle = (low + high) / 2
      let start = bytes[low..<middle].lastIndex(of: newline).map { $0 + 1 } ?? low
      let end = bytes[middle..<high].firstIndex(of: newline) ?? high
      let line = bytes[start..<end]
      if line.starts(with: key) {
        let paragraphs = line.dropFirst(key.count).split(separator: UInt8(ascii: "\t"))
        return paragraphs.map { String(decoding: $0, as: UTF8.self) }
      }
      if line.lexicographicallyPrecedes(key) { low = end + 1 } else { high = start }
    }
    return []
  }
}

extension RandomAccessCollection where Index == Int {
  /// Returns the index of the first element for which `isBefore` is false. All elements for which
  /// it is true must come first.
  @inline(__always)
  package func lowerBound(where isBefore: (Element) -> Bool) -> Int {
    var low = startIndex
    var high = endIndex
    while low < high {
      let middle = low + (high - low) / 2
      if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

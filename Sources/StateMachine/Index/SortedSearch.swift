extension RandomAccessCollection where Index == Int {
  /// The index of the first element for which `isBefore` is false; the elements are sorted by it.
  @inline(__always)
  func lowerBound(where isBefore: (Element) -> Bool) -> Int {
    var low = startIndex
    var high = endIndex
    while low < high {
      let middle = low + (high - low) / 2
      if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

/// A queue of 64-bit fingerprints that can be searched in O(1). It takes 13 bytes per fingerprint.
///
/// The queue itself is the storage of a chained hash table: each element links to the previous element
/// of its bucket, and a chain ends where it leaves the front of the queue. The table grows and shrinks
/// by one bucket at a time (linear hashing), so it is never copied or rehashed as a whole.
struct FingerprintQueue: Sendable {
  /// The fingerprint is split in two, so that an element has no padding.
  private struct Element: Sendable {
    let high: UInt32
    let low: UInt32
    /// The distance to the previous element of the bucket, or 0 if there is none.
    var link: UInt32 = 0

    var fingerprint: UInt64 { UInt64(high) << 32 | UInt64(low) }
    func previous(from index: Int) -> Int { link == 0 ? -1 : index - Int(link) }
  }

  /// The bounds on the average number of elements per bucket.
  private static let minLoad = 3
  private static let maxLoad = 4
  private static let occupied: UInt32 = 1 << 31

  private var elements = ChunkedDeque<Element>()
  /// The serial number of each bucket's newest element with the bit `occupied`, or 0 if it has none.
  private var buckets = ChunkedDeque<UInt32>()
  /// The serial number of the first element. Serial numbers wrap around, and only 31 bits are compared.
  private var floor: UInt32
  /// The indexes of the elements that are changing buckets. It is a property to save allocations.
  private var moving: [Int] = []

  init(firstSerial: UInt32 = 0) { floor = firstSerial }

  var count: Int { elements.endIndex }
  var bucketCount: Int { buckets.endIndex }

  subscript(index: Int) -> UInt64 { elements[index].fingerprint }

  /// - Parameter hash: The fingerprint's `hashValue`. If this method computed it or allocated memory, a
  ///   caller would first copy the queue out of its array (decision 0014).
  @inline(__always)
  func contains(_ fingerprint: UInt64, hash: Int) -> Bool {
    var index = count > 0 ? newest(in: bucket(ofHash: hash)) : -1
    while index >= 0 {
      let element = elements[index]
      if element.fingerprint == fingerprint { return true }
      index = element.previous(from: index)
    }
    return false
  }

  /// Returns the indexes of all elements that equal `fingerprint`, newest first.
  func indexes(of fingerprint: UInt64) -> [Int] {
    guard count > 0 else { return [] }
    var found: [Int] = []
    var index = newest(in: bucket(of: fingerprint))
    while index >= 0 {
      let element = elements[index]
      if element.fingerprint == fingerprint { found.append(index) }
      index = element.previous(from: index)
    }
    return found
  }

  mutating func append(_ fingerprint: UInt64) {
    if count >= Self.maxLoad * bucketCount {
      if bucketCount > 0 { empty(Self.parent(of: bucketCount)) }
      buckets.append(0)
      linkMoving()
    }
    load(fingerprint)
    link(count - 1)
  }

  mutating func removeFirst() {
    // A stale serial number would refer to another element once the numbers have wrapped around.
    let bucket = bucket(of: self[0])
    if newest(in: bucket) == 0 { buckets[bucket] = 0 }
    elements.removeFirst()
    floor &+= 1
    guard bucketCount > 1, count < Self.minLoad * (bucketCount - 1) else { return }
    empty(bucketCount - 1)
    empty(Self.parent(of: bucketCount - 1))
    _ = buckets.removeLast()
    linkMoving()
  }

  // MARK: Loading

  /// Appends a fingerprint without adding it to a bucket. `finishLoading` must follow.
  mutating func load(_ fingerprint: UInt64) {
    elements.append(
      Element(high: UInt32(fingerprint >> 32), low: UInt32(truncatingIfNeeded: fingerprint)))
  }

  /// Builds the table at its final size, which is faster than growing it.
  mutating func finishLoading() {
    while count > Self.maxLoad * bucketCount { buckets.append(0) }
    for index in 0..<count { link(index) }
  }

  // MARK: Buckets

  /// Uses the process's randomly seeded hash, so that clients cannot choose keys that fill one bucket.
  private func bucket(of fingerprint: UInt64) -> Int { bucket(ofHash: fingerprint.hashValue) }

  private func bucket(ofHash hash: Int) -> Int {
    let bucket = hash & (2 * Self.highestBit(of: bucketCount) - 1)
    return bucket < bucketCount ? bucket : Self.parent(of: bucket)
  }

  /// Returns the bucket that holds the elements of `bucket` while that bucket does not exist.
  private static func parent(of bucket: Int) -> Int { bucket - highestBit(of: bucket) }

  private static func highestBit(of number: Int) -> Int {
    1 << (Int.bitWidth - 1 - number.leadingZeroBitCount)
  }

  /// Returns the index of a bucket's newest element, or -1 if the bucket is empty.
  private func newest(in bucket: Int) -> Int {
    let serial = buckets[bucket]
    return serial == 0 ? -1 : Int((serial &- floor) & ~Self.occupied)
  }

  /// Adds an element to its bucket, which must contain only older elements.
  private mutating func link(_ index: Int) {
    var element = elements[index]
    let bucket = bucket(of: element.fingerprint)
    let previous = newest(in: bucket)
    element.link = previous < 0 ? 0 : UInt32(index - previous)
    elements[index] = element
    buckets[bucket] = (floor &+ UInt32(index)) | Self.occupied
  }

  /// Transfers a bucket's elements to `moving`.
  private mutating func empty(_ bucket: Int) {
    var index = newest(in: bucket)
    while index >= 0 {
      moving.append(index)
      index = elements[index].previous(from: index)
    }
    buckets[bucket] = 0
  }

  private mutating func linkMoving() {
    moving.sort(by: >)
    while let index = moving.popLast() { link(index) }
  }
}

import Messages
import Testing
import Units

/// Text maps in requests: how they are sorted, and how many entries they may have.
struct MapTests {
  /// Entries are sorted by the bytes of their keys. Of equal keys the last one wins, as in a
  /// dictionary.
  @Test(arguments: 0..<200 as Range<UInt64>)
  func mapEntriesAreSorted(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let parts = ["", "a", "b", "zone", "carillon.dev/", "carillon.dev/a", "é", "0", "\u{10FFFF}"]
    let labels = (0..<random.below(40)).map { number in
      let key = (0..<random.below(4)).map { _ in parts[Int(random.below(UInt64(parts.count)))] }
      return Label(key.joined(), "\(number)")
    }
    var wanted: [String: String] = [:]
    for label in labels { wanted[label.key] = label.value }
    let request = try EnqueueRequest(decoding: EnqueueRequest(labels: labels).encoded())
    let sorted = wanted.sorted { Array($0.key.utf8).lexicographicallyPrecedes(Array($1.key.utf8)) }
    #expect(request.labels == sorted.map { Label($0.key, $0.value) })
  }

  @Test func firstOversizedMapIsReported() {
    func labels(_ count: Int) -> [Label] { (0..<count).map { Label("l\($0)", "") } }
    let one = EnqueueRequest.rules
    #expect(one.oversizedMap(EnqueueRequest(labels: labels(64)).encoded(), maximum: 64) == nil)
    #expect(
      one.oversizedMap(EnqueueRequest(labels: labels(65)).encoded(), maximum: 64)
        == OversizedMap(path: "labels", count: 65))
    let batch = EnqueueBatchRequest(
      requests: [
        EnqueueRequest(job: "a", labels: labels(64)), EnqueueRequest(job: "b", labels: labels(64)),
        EnqueueRequest(job: "c", labels: labels(9_000)), EnqueueRequest(labels: labels(70)),
      ]
    ).encoded()
    #expect(
      EnqueueBatchRequest.rules.oversizedMap(batch, maximum: 64)
        == OversizedMap(path: "requests[2].labels", count: 9_000))
    // If the bytes are cut off, the check finds nothing or the same field.
    for end in stride(from: 0, to: batch.count, by: 997) {
      let found = EnqueueBatchRequest.rules.oversizedMap(Bytes(batch.prefix(end)), maximum: 64)
      #expect(found == nil || found?.path == "requests[2].labels")
    }
  }
}

import Messages
import Testing
import Units

struct BatchItemTests {
  /// One decoder for a whole batch finds in each request what a decoder of its own would find.
  @Test(arguments: 0..<200 as Range<UInt64>)
  func requestsDoNotChangeEachOther(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    var decoder = BatchItemDecoder()
    var labels: [Label] = []
    for number in 0..<30 {
      // The same text in two normal forms: equal strings, but other bytes.
      let texts = ["a", "\u{E9}", "e\u{301}"]
      if number == 0 || random.below(2) == 0 {
        labels = (0..<1 + random.below(2)).map { Label("l\($0)", texts[Int(random.below(3))]) }
      }
      var bytes = EnqueueRequest(job: "job \(number)", payload: [UInt8(number)], labels: labels)
        .encoded()
      // Fields may come in any order and repeat: here a label behind the others, or before them.
      let more = EnqueueRequest(labels: [Label("l0", "b")]).encoded()
      switch random.below(6) {
      case 0: bytes += more
      case 1: bytes = more + bytes
      case 2: bytes += EnqueueRequest(correlation: "c").encoded() + more
      default: break
      }
      let found = try decoder.decode(bytes[...])
      let wanted = try EnqueueRequest(decoding: bytes)
      #expect(found.encoded() == wanted.encoded())
    }
    let plain = EnqueueRequest(job: "a", labels: [Label("a", "b")]).encoded()
    _ = try decoder.decode(plain[...])
    _ = try decoder.decode(plain[...])
    #expect(decoder.repeatsLabels)
  }

  @Test func damagedRequestIsRejectedAfterRepeatedLabels() throws {
    var decoder = BatchItemDecoder()
    let request = EnqueueRequest(job: "a", labels: [Label("a", "b")]).encoded()
    _ = try decoder.decode(request[...])
    for count in 1..<request.count where (try? EnqueueRequest(decoding: request[..<count])) == nil {
      #expect(throws: Failure.self) { try decoder.decode(request[..<count]) }
    }
    #expect(throws: Failure.self) { try decoder.decode((request + [0xFF])[...]) }
  }
}

import Testing

@testable import GRPC

/// The memory for a message that arrives in many frames.
struct MessageBufferTests {
  @Test(arguments: [1, 16_384, 100_000, 500 << 10, 4 << 20])
  func growsRarelyAndOnlyWithWhatHasArrived(size: Int) {
    var capacity = 0
    var growths = 0
    for received in stride(from: 16_384, to: size + 16_384, by: 16_384).map({ min($0, size) })
    where received > capacity {
      capacity = CallStream.capacity(for: received, of: size)
      growths += 1
      #expect(capacity >= received && capacity <= min(size, 8 * received))
    }
    #expect(capacity == size)
    #expect(growths <= 3)
  }
}

import TestKit
import Testing

@Suite struct SampleTests {
  @Test(arguments: [1, 2, 3, 8], [1, 2, 4, 9, 40])
  func consecutiveSamplesRunEveryCaseOnceAndNoneIsEmpty(size: Int, count: Int) {
    let cases = Array(0..<count)
    let samples = (0..<UInt64(min(size, count))).map {
      Sample.oneIn(size, of: cases, number: .max - $0)
    }
    #expect(samples.joined().sorted() == cases)
    #expect(samples.allSatisfy { (1...(count + size - 1) / size).contains($0.count) })
    #expect(Sample.oneIn(size, of: cases, number: nil) == cases)
  }
}

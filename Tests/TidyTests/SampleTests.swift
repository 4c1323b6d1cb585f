import TestKit
import Testing

@Suite struct SampleTests {
  @Test(arguments: [1, 2, 3, 8], [1, 2, 4, 9, 40])
  func samplesHaveEqualSizesAndTogetherRunEverySeed(size: Int, count: Int) {
    let cases = Array(0..<count)
    let samples = (0..<UInt64(min(size, count))).map {
      Sample.oneIn(size, of: cases, number: .max - $0)
    }
    #expect(Set(samples.joined()) == Set(cases))
    let groups = (count + size - 1) / size
    #expect(samples.allSatisfy { $0.count == groups && Set($0).count == groups })
    #expect(Sample.oneIn(size, of: cases, number: nil) == cases)
  }
}

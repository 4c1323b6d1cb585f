import TestKit
import Testing
import Units

@testable import StateMachine

@Suite struct ChunkedDequeTests {
  private static let size = ChunkedDeque<Int>.chunkSize

  /// It grows to several chunks and shrinks to nothing, with insertions at the chunks' borders.
  @Test(arguments: Sample.oneIn(3, of: 0..<UInt64(3)))
  func behavesAsAnArray(_ seed: UInt64) {
    let size = ChunkedDequeTests.size
    var generator = SeededGenerator(seed: seed)
    var (deque, array) = (ChunkedDeque<Int>(), [Int]())
    func draw(_ bound: Int) -> Int { Int(generator.below(UInt64(bound))) }
    for step in 0..<18 * size {
      let grows = step < 8 * size ? draw(5) > 0 : draw(10) == 0
      if grows || array.isEmpty {
        let border = deque.chunkCounts.prefix(draw(4)).reduce(0, +) + draw(3) - 1
        let wanted = [array.count, draw(array.count + 1), border, draw(3)][draw(4)]
        let index = min(max(0, wanted), array.count)
        deque.insert(step, at: index)
        array.insert(step, at: index)
      } else if draw(2) == 0 {
        deque.removeFirst()
        array.removeFirst()
      } else {
        let (last, expected) = (deque.removeLast(), array.removeLast())
        #expect(last == expected)
      }
      if !array.isEmpty {
        let index = draw(array.count)
        (deque[index], array[index]) = (-deque[index], -array[index])
      }
      if step % 997 == 0 { #expect(Array(deque) == array) }
    }
    #expect(Array(deque) == array)
  }

  @Test func noChunkGrowsWithTheWhole() {
    let size = ChunkedDequeTests.size
    var deque = ChunkedDeque<Int>()
    for number in 0..<5 * size {
      deque.append(number)
      deque.insert(number, at: 0)
    }
    #expect(deque.chunkCounts.allSatisfy { $0 < 2 * size })
    #expect(deque.chunkCounts.dropFirst().dropLast().allSatisfy { $0 == size })
    while deque.count > 1 { deque.removeFirst() }
    #expect(deque.chunkCounts == [1])
  }
}

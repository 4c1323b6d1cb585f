import Testing
import Units

@Suite struct ByteArenaTests {
  @Test(arguments: 0..<20 as Range<UInt64>) func copiesBehaveLikeArrays(_ seed: UInt64) {
    var generator = SeededGenerator(seed: seed)
    var pairs = [(arena: ByteArena(capacity: Int(seed)), array: Bytes())]
    for _ in 0..<300 {
      let (index, number) = (Int(generator.below(UInt64(pairs.count))), generator.next())
      switch generator.below(6) {
      case 0: pairs.append(pairs[index])
      case 1:
        pairs[index].arena.removeAll()
        pairs[index].array = []
      case 2:
        pairs[index].arena.append(bigEndian: number)
        pairs[index].array.append(bigEndian: number)
      case 3 where pairs[index].array.count < 1_000:
        let own = pairs[index]
        pairs[index].arena.append(own.arena)
        pairs[index].array += own.array
      default:
        let text = String(repeating: "ä", count: Int(number % 20))
        pairs[index].arena.append(utf8: text)
        pairs[index].array += text.utf8
      }
    }
    #expect(pairs.allSatisfy { $0.arena.bytes == $0.array && $0.arena.trimmed().bytes == $0.array })
  }

  @Test(
    arguments: [
      (0, [0]), (127, [127]), (300, [0xAC, 2]), (.max, Bytes(repeating: 0xFF, count: 9) + [1]),
    ]
      as [(UInt64, Bytes)])
  func varints(_ value: UInt64, _ bytes: Bytes) {
    var arena = ByteArena(capacity: 0)
    arena.append(varint: value)
    #expect(arena.bytes == bytes)
  }

  @Test func rangesCompareAsTheirBytesDo() {
    let bytes = Bytes(repeating: 0, count: 10) + [0xFF, 1] + Bytes(repeating: 0, count: 8)
    let arena = ByteArena(bytes)
    let ranges = [0, 1, 2, 10, 12].flatMap { start in (start...bytes.count).map { start..<$0 } }
    for left in ranges {
      for right in ranges {
        let wanted =
          bytes[left] == bytes[right]
          ? 0 : bytes[left].lexicographicallyPrecedes(bytes[right]) ? -1 : 1
        #expect(arena.compare(left, with: arena, right).signum() == wanted)
      }
    }
  }
}

import Messages
import Units

/// Makes inputs from earlier ones. The sequence depends only on the seed and on the verdicts.
struct Mutator {
  private static let maxInputBytes = 32 << 10
  private static let maxCorpus = 5_000
  private static let numbers = tokens(
    """
    0 1 -1 2 7 12 24 29 31 32 59 60 255 256 1000 65536 2147483647 2147483648 4294967295 4294967296
    9223372036854 9223372036854775 9223372036854775807 -9223372036854775808 18446744073709551615
    18446744073709551616 0.5 -0 1e400 1e-400 1e1000000000 1e9223372036854775807 0.1e-9223372036854775808
    """)
  private static let characters = [
    " ", "\n", "\r\n", "\t", "\0", "\u{301}", "é", "İ", "٣", "😀", "\u{FEFF}",
  ]

  private let target: FuzzTarget
  private var random: SeededGenerator
  private var shapes: Set<Verdict> = []
  private var accepted: [Bytes]
  private(set) var corpus: [Bytes]

  init(_ target: FuzzTarget, seed: UInt64) {
    self.target = target
    random = SeededGenerator(seed: seed)
    (corpus, accepted) = (target.seeds, target.seeds)
  }

  mutating func learn(_ verdict: Verdict, of input: Bytes) {
    guard input.count <= 4_096, shapes.count < 100 * Self.maxCorpus,
      shapes.insert(verdict.shape).inserted
    else { return }
    let index = below(Self.maxCorpus)
    func add(to list: inout [Bytes]) {
      if list.count < Self.maxCorpus { list.append(input) } else { list[index] = input }
    }
    add(to: &corpus)
    if verdict.isAccepted { add(to: &accepted) }
  }

  mutating func next() -> Bytes {
    var input = pick(pick([target.seeds, accepted, corpus]))
    let count = 1 + below(1 << below(4))
    if target.isJSON, below(4) > 0, var tree = try? JSON(parsing: input) {
      for _ in 0..<count { tree = changed(tree) }
      input = Bytes(tree.encoded.utf8)
    } else {
      for _ in 0..<count { change(&input) }
    }
    input = Bytes(input.prefix(Self.maxInputBytes))
    if below(8) > 0 { target.repair(&input) }
    return input
  }

  private mutating func below(_ bound: Int) -> Int { Int(random.below(UInt64(max(1, bound)))) }

  private mutating func pick<Element>(_ all: [Element]) -> Element { all[below(all.count)] }

  private mutating func range(in input: Bytes) -> Range<Int> {
    let start = below(input.count + 1)
    return start..<min(input.count, start + below(2 << below(7)))
  }

  private mutating func change(_ input: inout Bytes) {
    let range = range(in: input)
    let index = range.lowerBound
    switch below(12) {
    case 0: if index < input.count { input[index] ^= 1 << below(8) }
    case 1: input.removeSubrange(below(4) == 0 ? index..<input.count : range)
    case 2:
      let copies = repeatElement(input[range], count: 1 << below(1 + below(13)))
      input.insert(contentsOf: Bytes(copies.joined().prefix(Self.maxInputBytes)), at: index)
    case 3:
      let other = pick(corpus)
      input.replaceSubrange(range, with: other[self.range(in: other)])
    default:
      if target.words.isEmpty {
        changeNumber(&input, at: index)
      } else {
        changeWord(&input, at: index)
      }
    }
  }

  private mutating func changeNumber(_ input: inout Bytes, at index: Int) {
    let value: UInt64 = pick([0, 0, 4, 8, 1 << below(64)]) &+ UInt64(below(5)) &- 2
    switch below(4) {
    case 0: input.put(value, at: index & ~7)
    case 1: input.put(value, at: index)
    case 2: input.put(UInt32(truncatingIfNeeded: value), at: index)
    default: input.put(UInt8(truncatingIfNeeded: value), at: index)
    }
  }

  /// Inserts a token, or puts it in the place of a number or a word.
  private mutating func changeWord(_ input: inout Bytes, at index: Int) {
    let kind = below(3)
    guard kind > 0 else {
      let word = pick(below(4) == 0 ? Self.characters : target.words)
      return input.insert(contentsOf: word.utf8, at: index)
    }
    let isPart = { (byte: UInt8) in
      kind == 1 ? (48...57).contains(byte) : (97...122).contains(byte | 32) || byte == 42
    }
    let found = input[index...].firstIndex(where: isPart) ?? index
    let start = input[..<found].lastIndex { !isPart($0) }.map { $0 + 1 } ?? 0
    let end = input[found...].firstIndex { !isPart($0) } ?? input.count
    input.replaceSubrange(start..<end, with: pick(kind == 1 ? Self.numbers : target.words).utf8)
  }

  private mutating func changed(_ tree: JSON) -> JSON {
    guard below(12) > 0 else { return value(around: tree) }
    switch tree {
    case .object(var members):
      let index = below(members.count)
      switch members.isEmpty ? 0 : below(10) {
      case 0: members.append(JSON.Member(pick(target.words), value(around: tree)))
      case 1: members[index].key = pick(target.words)
      case 2: members.remove(at: index)
      default: members[index].value = changed(members[index].value)
      }
      return .object(members)
    case .array(var items) where !items.isEmpty:
      let index = below(items.count)
      if below(4) == 0 { items.append(items[index]) }
      items[index] = changed(items[index])
      return .array(items)
    case .string(let text):
      var bytes = Bytes(text.utf8)
      change(&bytes)
      return .string(bytes.text)
    case .number: return .number(pick(Self.numbers))
    default: return value(around: tree)
    }
  }

  private mutating func value(around tree: JSON) -> JSON {
    switch below(6) {
    case 0, 1: .number(pick(Self.numbers))
    case 2: .string(pick(target.words))
    case 3: .object([JSON.Member(pick(target.words), value(around: tree))])
    case 4: .array([value(around: tree)])
    default: pick([.null, .bool(true), .bool(false), .array([]), .object([]), tree])
    }
  }
}

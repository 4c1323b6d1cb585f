import Glibc
import Units

/// A parser, with what is needed to make inputs for it.
struct FuzzTarget {
  /// Valid inputs, from which all others descend.
  var seeds: [Bytes]
  /// The tokens of its language. Without any, the input is binary.
  var words: [String] = []
  /// Whether whole JSON values are exchanged too, which keeps the text well-formed.
  var isJSON = false
  /// Makes lengths and checksums right again, so that a mutation gets past them.
  var repair: (inout Bytes) -> Void = { _ in }
  /// Parses the input and checks its properties.
  var run: (Bytes) throws -> Verdict
}

/// What a parser made of an input. An input with a text that is new is mutated further.
enum Verdict: Hashable {
  case accepted(String)
  case refused(String)

  var isAccepted: Bool { if case .accepted = self { true } else { false } }

  /// Without the numbers and quotations of a message, which differ with every input.
  var shape: Verdict {
    guard case .refused(let message) = self else { return self }
    let words = Bytes(message.utf8).split(separator: 32).filter { word in
      word.allSatisfy { $0 >= 97 && $0 <= 122 }
    }
    return .refused(words.prefix(8).map { Bytes($0).text }.joined(separator: " "))
  }
}

/// Unlike `precondition`, it prints its text in a release build too.
func require(_ holds: Bool, _ property: @autoclosure () -> String) {
  guard !holds else { return }
  print("this does not hold: \(property())")
  exit(1)
}

func tokens(_ text: String) -> [String] {
  text.split(whereSeparator: \.isWhitespace).map(String.init)
}

func utf8(_ texts: String...) -> [Bytes] { texts.map { Bytes($0.utf8) } }

extension Bytes {
  var text: String { String(decoding: self, as: UTF8.self) }

  /// Little-endian; zero beyond the end.
  func number<Value: FixedWidthInteger>(_ type: Value.Type, at index: Int) -> Value {
    var reader = ByteReader(dropFirst(index))
    return reader.littleEndian(type) ?? 0
  }

  /// Little-endian; what lies beyond the end is left out.
  mutating func put(_ value: some FixedWidthInteger, at index: Int) {
    for byte in 0..<value.bitWidth / 8 where index + byte < count {
      self[index + byte] = UInt8(truncatingIfNeeded: value >> (8 * byte))
    }
  }

  func checksum(from start: Int, count: Int, continuing value: UInt32 = 0) -> UInt32 {
    var checksum = CRC32C(continuing: value)
    checksum.update(dropFirst(start).prefix(count))
    return checksum.value
  }

  /// Pieces whose sizes depend only on the bytes, so that a replay cuts them alike.
  var pieces: [Bytes] {
    var random = SeededGenerator(seed: Hash128(of: self).low)
    var (pieces, rest) = ([Bytes](), self[...])
    while !rest.isEmpty {
      let size = 1 + Int(random.below(1 << random.below(12)))
      pieces.append(Bytes(rest.prefix(size)))
      rest = rest.dropFirst(size)
    }
    return pieces
  }
}

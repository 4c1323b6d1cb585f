import Messages
import Testing
import Units
import YAML

@Suite struct WritingTests {
  static let pieces: [String] =
    "\n\n\n\n   \t\r\"'\\#:-?*&!|>%@`[]{},~=\0\u{7F}\u{85}\u{A0}\u{301}\u{2028}\u{FEFF}\u{FFFF}é😀"
    .unicodeScalars.map { String($0) }
    + ["a", "a", "on", "null", "1.10", "22:00", "<<", "---", "...", "%TAG"]
  static let keys = [
    "type", "enum", "title", "required", "items", String(repeating: "k", count: 1_100),
  ]

  func text(_ random: inout SeededGenerator) -> String {
    (0..<random.below(6)).compactMap { _ in Self.pieces.randomElement(using: &random) }.joined()
  }

  func value(_ random: inout SeededGenerator, depth: Int) -> JSON {
    switch random.below(depth == 0 ? 3 : 6) {
    case 0: return [.null, .bool(true), .number("1.10"), .string("string")][Int(random.below(4))]
    case 1, 2: return .string(text(&random))
    case 3: return .array((0..<random.below(3)).map { _ in value(&random, depth: depth - 1) })
    default:
      let keys = Self.keys.filter { _ in random.below(4) == 0 } + [text(&random)]
      return .object(keys.map { JSON.Member($0, value(&random, depth: depth - 1)) })
    }
  }

  @Test func whatIsWrittenIsReadBackUnchanged() throws {
    var random = SeededGenerator(seed: 1)
    for _ in 0..<2_000 {
      let tree = JSON.array([value(&random, depth: 3)])
      let (file, output) = (YAMLText.file(tree), YAMLText.lines(tree).joined(separator: "\n"))
      for (text, shape) in [(file, YAMLShape.any), (file, .schema), (output, .any)] {
        try #require((try? read(text, as: shape)) == tree.encoded, "\(text)")
      }
    }
  }

  @Test func scriptsAreBlocks() throws {
    let tree = try JSON(parsing: #"[{"a":"set -e\n\nls\n","b":"ls -l","c":"echo \"$x\""}]"#)
    #expect(YAMLText.file(tree) == "- a: |\n    set -e\n\n    ls\n  b: ls -l\n  c: 'echo \"$x\"'\n")
  }
}

import Messages
import Testing
import Units
import YAML

func read(_ text: String, as shape: YAMLShape = .any) throws -> String {
  try YAMLNode.documents(in: Bytes(text.utf8), limits: .init(values: 10_000, bytes: 100_000))
    .map { $0.json(as: shape).encoded }.joined(separator: " ")
}

@Suite struct ReadingTests {
  static let readable: [(String, YAMLShape, String)] = [
    ("on: [no, 22:00, 1.10, 0755, True]", .text, #"{"on":["no","22:00","1.10","0755","True"]}"#),
    ("[no, 22:00, 1.10, 0755, True, ~, '1']", .any, #"["no","22:00",1.10,"0755",true,null,"1"]"#),
    ("[.inf, 0x1F, 2027-01-05, -1e3]", .any, #"[".inf","0x1F","2027-01-05",-1e3]"#),
    ("[yes, Off, 'yes', maybe]", .flag, #"[true,false,"yes","maybe"]"#),
    ("{enum: [1.10], type: string}", .schema, #"{"enum":["1.10"],"type":"string"}"#),
    (#"{"enum": [1.10], type: string}"#, .schema, #"{"enum":[1.10],"type":"string"}"#),
    ("{type: [boolean, null], const: no}", .schema, #"{"type":["boolean","null"],"const":false}"#),
    (
      "properties: {title: {title: 1, minimum: 1}}", .schema,
      #"{"properties":{"title":{"title":"1","minimum":1}}}"#
    ),
    ("\u{FEFF}a: |\r\n  x\r\n  \ty\r\nb:\t1\r\n", .any, #"{"a":"x\n\ty\n","b":1}"#),
    ("%YAML 1.2\n---\na: 1\n---\n# none\n---\nb: 2\n...\n", .any, #"{"a":1} {"b":2}"#),
    (
      "[&a {x: 1, y: 1}, &b {x: 2, z: 2}, {y: 3, <<: [*a, *b]}]", .any,
      #"[{"x":1,"y":1},{"x":2,"z":2},{"x":1,"z":2,"y":3}]"#
    ),
    ("'<<': 1", .any, #"{"<<":1}"#), ("", .any, ""),
  ]

  @Test func theShapeDecidesTheTypes() throws {
    for (text, shape, expected) in Self.readable { #expect(try read(text, as: shape) == expected) }
  }

  static func bomb(_ first: String, _ wrap: (String) -> String) -> String {
    (1...80).reduce("- &a0 \(first)\n") { $0 + "- &a\($1) \(wrap("*a\($1 - 1)"))\n" }
  }

  static let refused: [(String, Int, String)] = [
    ("a:\n\tb: 1", 2, "indent with spaces"), ("a:\n  b: 1\n\tc: 1", 3, "indent with spaces"),
    ("a: 1\r\nb: */5 * * * *", 2, "begins with * in quotes"),
    ("b: * * * * *", 1, "begins with * in quotes"), ("b: @daily", 1, "begins with @ in quotes"),
    ("a: echo b: c", 1, "contains ': '"), ("a: 'x\nb: 1", 2, "begins on line 1"),
    (#"a: "\d""#, 1, "backslash"), ("a: [ -f x ] && y", 1, "in quotes"),
    ("a: 1\nb: 2\n'a': 3", 3, "already set on line 1"), ("a: {{ x }}", 1, "a key must be text"),
    ("a: ! grep x", 1, "tags"), ("a: !!set {}", 1, "tags"), ("%TAG ! x\n---\na", 1, "tags"),
    ("a: &x [*x]", 1, "no anchor"), ("a: &x 1\n---\nb: *x", 3, "no anchor"),
    ("a:\u{A0}1\nb: 2", 2, "after the colon on line 1"), ("```yaml\na: 1", 1, "Markdown"),
    ("<<: 1", 1, "only mappings"), ("a:\n\u{A0}\u{A0}b: 1", 2, "U+00A0"),
    ("a: é\rb: \u{1B}", 2, "control characters"), ("a:\n  x\u{85}  y", 2, "U+0085"),
    (String(repeating: "[", count: 100_000), 1, "64 levels"),
    (bomb("x") { "[\($0)]" }, 65, "64 levels"),
    (bomb("x") { "[\($0), \($0)]" }, 13, "10000 keys and values"),
    (bomb("{}") { "{<<: [\($0), \($0)]}" }, 12, "10000 keys and values"),
    (bomb(String(repeating: "x", count: 30_000)) { "[\($0)]" }, 4, "of text"),
  ]

  @Test func mistakesAreRefusedWithTheirLine() {
    for (text, line, words) in Self.refused {
      let error = #expect(throws: YAMLError.self, "\(words)") { try read(text) }
      #expect(error?.position.line == line, "\(words)")
      #expect(error?.description.contains(words) == true, "\(words): \(error?.description ?? "")")
    }
  }
}

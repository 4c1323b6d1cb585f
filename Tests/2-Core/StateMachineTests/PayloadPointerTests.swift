import Messages
import Testing
import Units

@testable import StateMachine

@Suite struct PayloadPointerTests {
  static let payload = #"""
    { "skip": {"vm": "no", "s": "}\"],"}, "vm" : "a\u00e9\n", "n": -1.50e3, "on": true, "none": null,
      "list": [[1, 2], {"x": "y"}, 3], "a/b~": "odd", "": {"": "empty"}, "\u006b": "escaped", "vm": "second",
      "\ud83d\ude00\/\u00e9\t": 1, "nul": "a\u0000" }
    """#

  @Test(
    arguments: [
      ("/vm", "aé\n"), ("/n", "-1.50e3"), ("/on", "true"), ("/none", nil), ("/skip", nil),
      ("/list/2", "3"),
      ("/list/1/x", "y"), ("/list/3", nil), ("/list/02", nil), ("/list/-", nil), ("/a~1b~0", "odd"),
      ("//", "empty"), ("/k", "escaped"), ("/😀~1é\t", "1"), ("/vm/x", nil), ("/absent", nil),
      ("/nul", nil),
    ] as [(String, String?)])
  func scalarsBecomeLabels(pointer: String, label: String?) {
    #expect(PayloadPointer(pointer).label(in: Bytes(Self.payload.utf8)) == label)
  }

  @Test(arguments: [256, 257])
  func valueThatIsTooLongIsNoLabel(length: Int) {
    let payload = Bytes("[\"\(String(repeating: "x", count: length))\"]".utf8)
    #expect((PayloadPointer("/0").label(in: payload) != nil) == (length == 256))
  }

  @Test func damagedPayloadsAgreeWithTheParserOrAreNoJSON() {
    var random = SeededGenerator(seed: 3)
    let marks = Bytes("{}[]\",:\\ 1".utf8)
    for _ in 0..<3_000 {
      var bytes = Bytes(Self.payload.utf8)
      bytes[Int(random.below(UInt64(bytes.count)))] = marks[Int(random.below(UInt64(marks.count)))]
      if random.below(4) == 0 { bytes.removeLast(Int(random.below(UInt64(bytes.count)))) }
      let found = PayloadPointer("/list/1/x").label(in: bytes)
      if let json = try? JSON(parsing: bytes) {
        #expect(found == json.value(at: "/list/1/x")?.text)
      }
    }
  }
}

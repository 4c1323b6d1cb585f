import Messages
import Testing
import Units

@Suite struct ManifestTextTests {
  private func strict(_ text: String, name: String = "") -> String {
    String(decoding: ManifestText.strict(Bytes(text.utf8), name: name), as: UTF8.self)
  }

  @Test(arguments: [
    ("{}", #"{"name":"m"}"#), (#"{"a":[1,],/*}*/}"#, #"{"a":[1 ]      ,"name":"m"}"#),
    (#"{"name":"own"}"#, #"{"name":"own"}"#),
    ("{\n\"a\":1 // }\n}\n", "{\n\"a\":1     \n,\"name\":\"m\"}\n"),
    ("[]", "[]"), ("{", "{"),
  ])
  func nameIsAddedAfterEverythingElse(_ text: String, _ expected: String) {
    #expect(strict(text, name: "m") == expected)
  }

  @Test(arguments: ["{,}", "[,]", "[1,,]", #"{"a":,}"#, "{} /* open", "{} /*/", "[1] ,"])
  func otherMistakesStay(_ text: String) {
    #expect(throws: JSON.SyntaxError.self) { try JSON(parsing: strict(text)) }
  }

  @Test(arguments: [
    ("vmware", "vmware"), ("VM Tools (old)", "vm-tools-old"), (".v1_2", "v1_2"), ("日本", ""),
  ])
  func moduleIsNamedAfterItsFolder(_ folder: String, _ name: String) {
    #expect(ManifestText.moduleName(ofFolder: folder) == name)
  }

  /// Writes random values twice: plainly, and with comments and last commas.
  @Test func commentsAndLastCommasChangeNoValue() throws {
    var random = SeededGenerator(seed: 40)
    func pick(_ all: [String]) -> String { all[Int(random.below(UInt64(all.count)))] }
    func gap() -> String { pick(["", " ", "//\",]\n", "/*\n\"*,}*/", "/**/", "// /*\r\n"]) }
    func value(_ depth: Int) -> (plain: String, loose: String) {
      guard depth < 3, random.below(3) > 0 else {
        let text = pick(["1", "null", #""//""#, #""/*,]""#, #""\\""#, #""\",}ü""#])
        return (text, gap() + text + gap())
      }
      let isObject = random.below(2) == 0
      let items = (0..<random.below(4)).map {
        (key: isObject ? "\"\($0)\":" : "", value: value(depth + 1))
      }
      let (open, close) = isObject ? ("{", "}") : ("[", "]")
      let last = items.isEmpty ? "" : pick(["", ","])
      return (
        open + items.map { $0.key + $0.value.plain }.joined(separator: ",") + close,
        open + items.map { $0.key + $0.value.loose }.joined(separator: ",") + last + gap() + close
      )
    }
    for _ in 0..<500 {
      let (plain, loose) = value(0)
      #expect(try JSON(parsing: strict(loose)) == JSON(parsing: plain), "\(loose)")
      #expect(strict(plain) == plain && strict(loose).utf8.count == loose.utf8.count)
    }
  }
}

import Messages
import Testing
import Units

@testable import Worker

@Suite struct ResultFilesTests {
  @Test func aResultThatIsNoJSONCannotBreakTheFiles() throws {
    let children = [
      ChildResult(result: Bytes("1".utf8), contentType: "text/plain", step: "text"),
      ChildResult(result: Bytes(#"1,"b":2"#.utf8), step: "wrong"), ChildResult(step: "each"),
      ChildResult(result: Bytes("[7]".utf8), step: "each", host: "a\"b"),
      ChildResult(result: Bytes("8".utf8)),
    ]
    let results = String(decoding: ResultFiles.results(children), as: UTF8.self)
    #expect(results == #"{"each":{"a\"b":[7]},"text":null,"wrong":null}"#)
    let list = try JSON(parsing: ResultFiles.children(children))
    #expect(list.value(at: "/0/result_base64")?.text == "MQ==")
    #expect(list.value(at: "/4/result")?.integer == 8)
  }

  @Test func resultsAreNestedByHostAndThenListedByItem() {
    func entry(_ step: String, _ host: String, _ item: UInt32, _ result: String) -> ChildResult {
      ChildResult(result: Bytes(result.utf8), step: step, host: host, itemNumber: item)
    }
    let children = [
      entry("both", "", 0, ""), entry("both", "b", 0, ""), entry("both", "b", 1, "1"),
      entry("both", "a", 0, "[]"), entry("list", "", 0, ""), entry("list", "", 1, "1"),
      entry("list", "", 3, "3"),
    ]
    let results = String(decoding: ResultFiles.results(children), as: UTF8.self)
    #expect(results == #"{"both":{"b":[1],"a":[]},"list":[1,null,3]}"#)
  }
}

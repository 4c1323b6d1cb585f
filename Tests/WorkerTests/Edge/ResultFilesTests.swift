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
}

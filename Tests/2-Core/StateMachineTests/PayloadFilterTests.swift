import Messages
import Testing
import Units

@testable import Definitions
@testable import Leader
@testable import Queries
@testable import StateMachine

@Suite struct PayloadFilterTests {
  static let payload = #"""
    {"size": 10, "neg": -0.50, "big": 9007199254740993, "huge": 1e99999999999999999999, "zero": -0e7,
     "ok": true, "none": null, "text": "a\"b\n\u00e9\ud83d\ude00", "ten": "10", "empty": "",
     "tags": ["xy", 2.0, false, ["deep"], {"k": 1}], "vm": {"a.b": 1, "\u0063pu": {"n": 4}},
     "twice": {"a": 1}, "twice": {"b": 2}}
    """#

  static func run(_ predicate: String, _ payload: String = payload, type: String = "") throws
    -> (matches: Bool, work: Int)
  {
    var event = EventRecord()
    (event.name, event.source, event.key, event.offset) = ("vm.made", "scanner", "\u{e9}", 7)
    (event.payload, event.contentType) = (Bytes(payload.utf8), type)
    event.headers = [Label("zone", "eu-1")]
    var work = 0
    let matcher = try EventMatcher(parsing: EventFilter(predicate: predicate), field: "filter")
    return (matcher.matches(event, work: &work), work)
  }

  @Test(arguments: [
    "payload.size = 10", "payload.size=1e1", "payload.size > 9.99999999999999999999",
    "payload.size:10", "payload.neg = -5E-1", "payload.neg<-0.49", "payload.zero = 0",
    "payload.big > 9007199254740992", "payload.huge > 1e1000000000", "payload.ok = true",
    "payload.none = null", "payload.none:*", "payload.empty:*", "payload:*", "payload.vm != null",
    #"payload.text = "a\"b\né😀""#, #"payload.text:'\u00E9'"#, "payload.ten = '10'",
    "payload.ten != 10", "payload.ten < '9'", "payload.tags:xy", "payload.tags:2",
    "payload.tags:false", "payload.tags[3][0] = deep", "payload.tags[4].k = 1", "payload:vm",
    #"payload.vm."a.b" = 1"#, "payload['vm']['a.b'] = 1", "payload.vm.cpu.n >= 4", "payload.vm:cpu",
    "payload.twice.b = 2", "NOT payload.nothing = 1", "-(payload.size < 3 OR payload.ok = false)",
    "name:vm AND source = scanner AND offset = 7 AND system = false AND key:*",
    "headers.zone:eu AND labels.zone > eu AND time < '2000-01-01T00:00:00Z'", " ",
  ])
  func holds(predicate: String) throws { #expect(try Self.run(predicate).matches) }

  @Test(arguments: [
    "payload.size > 10", "payload.size = '10'", "payload.ten = 10", "payload.ten > 1",
    "payload.big = 9007199254740992", "payload.zero < 0", "payload.nothing != 1",
    "payload.nothing = null", "payload.nothing:*", "payload.text:'*'", "payload.tags:x",
    "payload.tags:deep", "payload.tags:k", "payload.tags = xy", "payload.tags[5]:*",
    "payload.tags.0:*", "payload.vm[0]:*", "payload.vm.a.b:*", "payload.vm:n", "payload.size.x:*",
    "payload.twice.a:*", "payload.twice:a", "payload.ok = 'true'", "headers.rack != a",
    "key = 'e\u{301}'", "payload.text:'e\u{301}'", "offset > 7",
  ])
  func doesNotHold(predicate: String) throws { #expect(try !Self.run(predicate).matches) }

  @Test(arguments: [
    ("payloads = 1", "character 1: cannot filter by 'payloads'"),
    ("payload. = 1", "character 9: expected a key"),
    ("payload.*.a = 1", "a key"), ("payload[-1] = 1", "an array index"),
    ("payload[1 = 1", "bracket"),
    ("payload[99999999999999999999]:*", "an array index"), ("payload.a", "expected an operator"),
    ("payload.a =", "a value"), ("payload.a > 10MB", "character 13: expected a number"),
    ("payload.a < null", "only be compared with = or !="),
    ("payload.a = [1]", "one of its members"),
    ("payload.a = 1e1000000001", "exponent"), (#"payload.a = "\u12""#, "four hexadecimal"),
    (#"payload."a\"#, "missing closing quote"),
    ("payload\(String(repeating: ".a", count: 17)):*", "the limit is 16 keys"),
    (
      repeatElement("payload:*", count: 65).joined(separator: " OR "),
      "too many terms: the limit is 64"
    ),
    ("payload:\(String(repeating: "a", count: 4_096))", "the limit is 4096"),
  ])
  func isRefused(predicate: String, words: String) {
    let filter = EventFilter(predicate: predicate)
    let failure = #expect(throws: Failure.self) { try EventMatcher.check(filter, field: "f") }
    #expect(failure?.reason == .filterSyntax && failure?.violations.first?.field == "f.predicate")
    #expect(failure?.message.contains(words) == true, "\(failure?.message ?? "")")
    #expect(throws: Refusal.badFilter("f.predicate")) { try EventMatcher(filter, field: "f") }
  }

  @Test func onlyJSONMatches() throws {
    let cut = (0..<Self.payload.count).map { String(Self.payload.prefix($0)) }
    let wrong = ["[1,]", "01", "1.", "1e", "-", "{}{}", "nul", "{a:1}", #""\x""#, "\"\n\"", "1\0"]
    for text in cut + wrong + [String(repeating: "[", count: 100_000)] {
      #expect(try !Self.run("payload:* OR payload.size = 10", text).matches, "\(text.prefix(80))")
    }
    #expect(try !Self.run("payload:*", type: "text/plain").matches)
    let depth = JSON.depthLimit
    let deepest = String(repeating: "[", count: depth) + String(repeating: "]", count: depth)
    #expect(try Self.run("payload:*", deepest, type: "application/json").matches)
  }

  @Test func workDependsOnThePayloadAndHardlyOnTheTerms() throws {
    let payloads = [
      "{\"a\":\"\(String(repeating: "1", count: 50_000))\"}",
      "{\"a\":\(String(repeating: "1", count: 50_000))}",
      "{\"a\":[\(String(repeating: "1,", count: 5_000))1]}",
      "{\(String(repeating: "\"a\":1,", count: 5_000))\"a\":1}",
    ]
    let many = (0..<64).map { "payload.a:1112\($0)" }.joined(separator: " OR ")
    for payload in payloads {
      let one = try Self.run("payload.a:1112", payload).work
      #expect(one > payload.utf8.count / 16)
      #expect(try Self.run(many, payload).work < one + 200)
      #expect(try Self.run("name = other AND payload.a:1", payload).work < 10)
    }
    #expect(try Self.run(many, "{\"a\":[111263]}").matches)
    // Apply refuses by this number.
    #expect(try Self.run("payload.tags:xy AND payload.text:b").work == 46)
  }
}

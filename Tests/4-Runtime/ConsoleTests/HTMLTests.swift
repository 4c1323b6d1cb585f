import Messages
import Testing
import Units

@testable import Console

extension HTML {
  var string: String { String(decoding: bytes, as: UTF8.self) }
}

/// Texts of the characters that mean something in markup, addresses, filters, shells and terminals.
func awkwardTexts(seed: UInt64, count: Int = 500) -> [String] {
  let pieces = [
    "<", ">", "&", "\"", "'", "\u{301}", "\u{202E}", "\r", "\n", "\u{1B}", "[", "31", "m", ";", " ",
    "\\", "/", "%", "+", "=", "#", "?", "(", ")", " AND ", "a", "é", "🔔", "\u{7}",
  ]
  var random = SeededGenerator(seed: seed)
  return (0..<count).map { _ in
    (0...random.next() % 12).map { _ in pieces[Int(random.next() % UInt64(pieces.count))] }.joined()
  }
}

@Suite struct HTMLTests {
  @Test(arguments: [
    ("<b>&", "&lt;b&gt;&amp;"), ("\"\u{301}", "&quot;\u{301}"), ("it's", "it&#39;s"),
    ("a\u{202E}b", "a⟨U+202E⟩b"), ("\u{7}\r", "␇␍"), ("\u{85}", "⟨U+0085⟩"),
    ("שלום\t🔔\n", "שלום\t🔔\n"),
  ])
  func textStaysText(_ text: String, _ expected: String) {
    #expect(HTML.text(text).bytes == Bytes(expected.utf8))
  }

  @Test func noTextEndsAnAttributeOrBeginsAnElement() {
    for text in awkwardTexts(seed: 1) {
      let html: HTML = "\(text)\(value: text)\(Link("jobs", text).with(text, text))"
      #expect(!html.bytes.contains { "<>\"'\r".utf8.contains($0) }, "\(text.debugDescription)")
    }
  }

  @Test func aFieldKeepsWhatAPageMakesVisible() {
    #expect(("\(value: "a\u{202E}")" as HTML).string == "a\u{202E}")
  }

  @Test func aLinkComesBackAsItWas() throws {
    for text in awkwardTexts(seed: 2) {
      let link = Link("jobs", text).with("filter", text.withPlainLineEnds)
      #expect(try Link(target: link.text) == link)
    }
  }

  @Test(arguments: [
    "//evil.example", "/\\evil.example", "https://evil.example/", "javascript:alert(1)", "/\t/evil",
    "/%2F/evil.example", "%", "/sign-in?next=/sign-in",
  ])
  func theWayBackStaysOnThisSite(_ next: String) {
    var input = Parameters()
    input.set("next", next)
    let text = Bytes(SignIn.next(input).text.utf8)
    #expect(text.first == UInt8(ascii: "/"))
    #expect(!text.starts(with: "//".utf8) && !text.starts(with: "/sign-in".utf8))
    #expect(!text.contains { $0 <= 0x20 || $0 == UInt8(ascii: "\\") })
  }

  @Test func aStreamsMarkupCannotBeginAnotherField() {
    let piece = LiveStream.Piece(markup: "<b>\("a\n\nevent: end\r")</b>\n", position: "7")
    #expect(
      String(decoding: LiveStream.events([piece]), as: UTF8.self)
        == "id: 7\ndata: <b>a\ndata: \ndata: event: end␍</b>\ndata: \n\n")
  }

  @Test func aDifferenceNamesWhatWentAndWhatCame() {
    #expect(
      Payload.difference(from: "a\nb\nc", to: "a\n<\nc\nd").string
        == "<pre class=\"document\">  a\n<del>- b\n</del><ins>+ &lt;\n</ins>  c\n<ins>+ d\n</ins></pre>"
    )
  }

  @Test func aPayloadKeepsItsDigitsAndIsNoTextIfItIsNone() {
    let indented = "{\n  \"a\": [\n    1.10\n  ],\n  \"b\": {}\n}"
    #expect(Payload(Bytes(#"{"a":[1.10],"b":{}}"#.utf8)).text == indented)
    #expect(Payload(Bytes("{not json".utf8)).text == "{not json")
    #expect(Payload([0xFF, 0x41]).text == nil)
  }

  @Test func aTraceWhoseStepsNameEachOtherEnds() {
    let nodes = [("a", "b"), ("b", "a"), ("c", "c")].map {
      TraceEventResponse.Node(id: $0, parent: $1)
    }
    #expect(Trace.tree(nodes, around: "a").string.split(separator: "<li>").count == 4)
  }
}

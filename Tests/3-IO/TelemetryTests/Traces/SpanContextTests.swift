import TestKit
import Testing
import Units

@testable import Telemetry

@Suite struct SpanContextTests {
  static let trace = "4bf92f3577b34da6a3ce929d0e0e4736"
  static let span = "00f067aa0ba902b7"
  static let ids = "\(trace)-\(span)"

  static let valid: [(String, String)] = [
    ("00-\(ids)-01", "01"), ("00-\(ids)-00", "00"), ("00-\(ids)-03", "03"), ("00-\(ids)-fd", "01"),
    ("01-\(ids)-01", "01"), ("cc-\(ids)-01-what-the-future-adds", "01"),
  ]

  @Test("a valid traceparent is written as version 00, with the known flags", arguments: valid)
  func reads(text: String, flags: String) throws {
    let context = try #require(SpanContext(traceparent: text))
    #expect(context.traceparent == "00-\(SpanContextTests.ids)-\(flags)")
    #expect(context.isSampled == (flags != "00"))
  }

  static let invalid: [String] = [
    "", "00-\(ids)", "00-\(ids)-1", "00-\(ids)-01-", "00-\(ids)-011", "ff-\(ids)-01",
    "cc-\(ids)-01.more", "0g-\(ids)-01", "00-\(ids)-0x", "00-\(ids.uppercased())-01",
    "00-\(String(repeating: "0", count: 32))-\(span)-01", "00-\(trace)-0000000000000000-01",
    "00_\(ids)-01", "00-\(trace)_\(span)-01", "00-\(ids)_01", "00-\(ids)-é",
    "00-+\(trace.dropFirst())-\(span)-01", "00-\(ids)-01,00-\(ids)-01",
  ]

  @Test(arguments: invalid)
  func refuses(text: String) { #expect(SpanContext(traceparent: text) == nil) }

  @Test("a damaged traceparent is read exactly if it has the form of the specification")
  func damaged() {
    let form = /(?!ff)([0-9a-f]{2})-((?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16})-[0-9a-f]{2}(-.*)?/
    let seed = Seed.chosen ?? 1
    var random = SeededGenerator(seed: seed)
    let alphabet = Bytes("00ff19a-- Fg/:`".utf8) + [0, 0xFF]
    var accepted = 0
    for _ in 0..<2_000 {
      var bytes = Bytes("00-\(SpanContextTests.ids)-01".utf8)
      for _ in 0...random.below(3) {
        let index = Int(random.below(UInt64(bytes.count)))
        let byte = alphabet[Int(random.below(UInt64(alphabet.count)))]
        switch random.below(6) {
        case 0: bytes.remove(at: index)
        case 1: bytes.insert(byte, at: index + 1)
        default: bytes[index] = byte
        }
      }
      let text = String(decoding: bytes, as: UTF8.self)
      var expected: String?
      if let match = text.wholeMatch(of: form), match.1 != "00" || match.3 == nil {
        expected = String(match.2)
        accepted += 1
      }
      let ids = SpanContext(traceparent: text).map {
        String($0.traceparent.dropFirst(3).prefix(49))
      }
      #expect(ids == expected, "seed \(seed): \(text)")
    }
    #expect((100..<1_900).contains(accepted))
  }

  @Test("releases agree on the spans that they derive")
  func derivation() throws {
    let context = try #require(SpanContext(traceparent: "00-\(SpanContextTests.ids)-01"))
    #expect(
      context.child(forLease: 7).traceparent
        == "00-4bf92f3577b34da6a3ce929d0e0e4736-eb7057ddbe52b9ad-01")
    #expect(context.child(forLease: 8) != context.child(forLease: 7))
    #expect(
      Tracer(ratio: 1).root(from: [1, 2, 3]).traceparent
        == "00-d0d66ae2837a0117026f21f9c50dcf1f-5ab34902dcea88af-01")
  }
}

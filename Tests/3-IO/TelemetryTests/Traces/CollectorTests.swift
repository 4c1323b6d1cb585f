import Curl
import Testing
import Units

@testable import TraceExport

@Suite struct CollectorTests {
  @Test(arguments: [
    ("http://127.0.0.1:4318", "http://127.0.0.1:4318/v1/traces"),
    ("http://otel/", "http://otel/v1/traces"),
    ("https://otel.test/otlp/v1/traces", "https://otel.test/otlp/v1/traces"),
    ("http://[::1]:9?key=secret", "http://[::1]:9/v1/traces?key=secret"),
  ])
  func readsURLs(url: String, expected: String) throws {
    let collector = try Collector(url: url)
    #expect(collector.url.text == expected)
    #expect(!collector.description.contains("secret"))
  }

  @Test(arguments: [
    "otel:4318", "grpc://otel", "http://", "http://:1", "http://otel/#secret", "http://otel:0",
    "http://otel:65536", "http://otel:+1", "http://[::1", "http://[::1]x", "http://::1",
    "http://ann:secret@otel", "http://otel/a secret", "http://otel/\r\nsecret: 1",
  ])
  func refusesURLs(url: String) {
    let problem = #expect(throws: Collector.Problem.self) { try Collector(url: url) }
    #expect(problem?.description.contains("secret") == false)
  }

  @Test func readsHeaders() throws {
    var collector = try Collector(url: "http://otel")
    try collector.addHeaders(Bytes("# why\r\n\r\nAuthorization:  Basic a:b= \r\nX-Org: 7".utf8))
    #expect(collector.headers.suffix(2) == ["Authorization: Basic a:b=", "X-Org: 7"])
  }

  @Test(arguments: [
    "secret", "Key=secret", ": secret", "Key:", "A key: secret", "Key: secret\rMore: 1",
    "Key: secreté", "Content-Length: secret", "Key: " + String(repeating: "secret", count: 3_000),
  ])
  func refusesHeaders(text: String) throws {
    var collector = try Collector(url: "http://otel")
    let problem = #expect(throws: Collector.Problem.self) {
      try collector.addHeaders(Bytes(text.utf8))
    }
    #expect(problem?.description.contains("secret") == false)
  }

  @Test(arguments: ["http://otel", "https://otel"], ["", "no certificate"])
  func refusesAuthorities(url: String, text: String) throws {
    var collector = try Collector(url: url)
    #expect(throws: Collector.Problem.self) { try collector.trust(Bytes(text.utf8)) }
  }
}

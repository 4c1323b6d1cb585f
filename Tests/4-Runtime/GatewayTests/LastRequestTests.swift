import Testing

@testable import Gateway

@Suite struct LastRequestTests {
  private static let get = "GET /api/v1/jobs/a HTTP/1.1\r\nHost: localhost\r\n"

  @Test(arguments: [
    get + "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk\r\n",
    get + "Connection: TE, Close\r\n", "GET /api/v1/jobs/a HTTP/1.0\r\n",
    "GET /api/v1/jobs/a HTTP/1.0\r\nConnection: keep-alive\r\n",
  ])
  func lastAnswerSaysSoAndEndsTheConnection(_ last: String) async throws {
    try await ServerTests.run { _ in
    } _: { gateway, _ in
      let socket = try await Socket(gateway.address, sending: Self.get + "\r\n" + last + "\r\n")
      try await socket.waitForClose()
      let answers = socket.text.split(separator: "HTTP/1.")
      #expect(answers.map { $0.contains("from a client") } == [true, true])
      #expect(answers.map { $0.contains("Connection: close") } == [false, true])
    }
  }

  @Test func streamOverHTTP10HasNoChunks() async throws {
    try await ServerTests.run { _ in
    } _: { gateway, _ in
      let socket = try await Socket(
        gateway.address, sending: "GET /api/v1/events:subscribe HTTP/1.0\r\n\r\n")
      let text = try await socket.wait(for: "\"live\":true")
      #expect(text.contains("\r\n\r\n{") && !text.lowercased().contains("chunked"))
    }
  }
}

import Certificates
import GRPC
import Testing
import Units

@testable import Client

@Suite struct TokenTests {
  let token: AccessToken

  init() {
    var generator = SeededGenerator(seed: 19)
    token = AccessToken(using: &generator)
  }

  @Test func everyMissingOrMistypedCharacterIsNoticed() throws {
    #expect(try AccessToken(checking: token.secret) == token)
    for index in 0..<AccessToken.length {
      for typed in ["", "0", "z", "o", "A", "é", "00"] {
        let text = "\(token.secret.prefix(index))\(typed)\(token.secret.dropFirst(index + 1))"
        #expect(text == token.secret || (try? AccessToken(checking: text)) == nil, "\(text)")
      }
    }
  }

  @Test func tokenIsReadAsPeopleSaveIt() throws {
    let secret = token.secret
    let utf16: Bytes = [0xFF, 0xFE] + "\(secret)\r\n".utf8.flatMap { [$0, 0] }
    for bytes in ["\(secret)\n", "\u{FEFF}\(secret)\r\n", " \"\(secret)\" "].map({ Bytes($0.utf8) })
      + [utf16]
    {
      #expect(try AccessToken(saved: bytes, in: "file") == token)
    }
    #expect(
      try AccessToken.reading(file: nil, variable: "1441793") == nil, "a handler's fencing token")
  }

  @Test func secretIsInNoMessage() throws {
    let secret = token.secret
    var options = ClientOptions()
    options.token = token
    var shown = "\(options) \(String(reflecting: token))"
    dump(options, to: &shown)
    for (file, variable) in [(secret, nil), (nil, "\(secret)x"), (nil, "Bearer \(secret)")]
      as [(String?, String?)]
    {
      let problem = try #require(throws: CertificateProblem.self) {
        try AccessToken.reading(file: file, variable: variable)
      }
      shown += problem.description
    }
    #expect(!shown.contains(secret.suffix(20)))
  }

  @Test(arguments: [
    ("127.0.0.5", true), ("::1", true), ("192.0.2.1", false), ("127.example.org", false),
  ])
  func plainTextCarriesATokenOnLoopbackOnly(host: String, isSent: Bool) {
    var options = ClientOptions()
    try? options.setToken(token, for: [Address(host: host, port: 7_600)])
    #expect((options.token != nil) == isSent)
  }
}

import Messages
import Synchronization
import Testing

@testable import OpenID

@Suite struct VerificationTests {
  @Test func claimsDecideWhoIsAccepted() async throws {
    let cases: [(String, String)] = [
      ("", "accepted 'user:company/u1'"),
      (#""email":"a\u001b\u202e@example.org""#, "accepted 'a@example.org' ('user:company/u1')"),
      (#""aud":["other","carillon"],"azp":"carillon""#, "accepted"),
      (#""aud":["other","carillon"],"azp":"other""#, "audience 'other'"),
      (#""aud":"other""#, "audience 'other'"), (#""aud":"""#, "audience ''"),
      (#""aud":null"#, "audience ''"),
      (#""iss":"https://id.invalid/""#, "not the expected issuer"),
      (#""exp":1800000000"#, "has expired"), (#""exp":1800000000.5"#, "accepted"),
      (#""exp":null"#, "no expiry"), (#""exp":1e999"#, "not a valid time"),
      (#""exp":"soon""#, "not a valid time"),
      (#""iat":1800000300,"nbf":1800000300"#, "accepted"),
      (#""iat":1800000301"#, "not valid yet"), (#""nbf":1800000301"#, "not valid yet"),
      (#""nonce":"m""#, "another sign-in"), (#""nonce":null"#, "another sign-in"),
      (#""org":{"repo":"fork/ops/jobs"}"#, "is 'fork/ops/jobs'"), (#""org":null"#, "is missing"),
      (#""sub":null"#, "subject must"), (#""sub":"\u212a""#, "subject must"),
      (#""sub":"\#(String(repeating: "x", count: 217))""#, "subject must"),
      (
        #""groups":["/IT/Help Desk","a\nb",{},7]"#,
        "groups: 'group:company//IT/Help Desk', 'group:company/7'"
      ),
      (#""groups":"it's $(x)""#, #"grant 'group:company/it'\''s $(x)' viewer"#),
      (#""roles":["dba"]"#, "its claims are 'roles', 'iss'"),
      (#""_claim_names":{"groups":"src1"}"#, "in too many"),
    ]
    let directory = FakeProvider().directory()
    for (claims, expected) in cases {
      let verdict = await directory.verdict(try FakeProvider.token(claims))
      #expect(verdict.contains(expected), "\(claims)")
    }
  }

  @Test func tokenNeedsTheSignatureOfAPublishedKey() async throws {
    let good = try FakeProvider.token()
    let unsigned = try FakeProvider.token(
      #""sub":"u2""#, key: "", header: #"{"alg":"ES256","kid":"a"}"#)
    let cases: [(String, String)] = try [
      (FakeProvider.token(header: #"{"alg":"ES256"}"#), "accepted"),
      (FakeProvider.token(key: "", header: #"{"alg":"none"}"#), "algorithm is 'none'"),
      (FakeProvider.token(header: #"{"alg":"HS256"}"#), "algorithm is 'HS256'"),
      (FakeProvider.token(header: #"{"alg":"RS256"}"#), "does not match"),
      (FakeProvider.token(header: #"{"alg":"ES256","crit":["x"]}"#), "'crit'"),
      (FakeProvider.token(header: #"{"alg":"ES256","alg":"none"}"#), "not a JSON Web Token"),
      (FakeProvider.token(key: "b", header: #"{"alg":"ES256","kid":"a"}"#), "does not match"),
      (unsigned, "does not match"), ("\(unsigned)\(good.suffix(86))", "does not match"),
      ("\(good).", "not a JSON Web Token"), ("..", "not a JSON Web Token"),
      ("", "not a JSON Web Token"),
      (String(repeating: "e", count: 40_000), "larger than"),
    ]
    let directory = FakeProvider().directory()
    for (token, expected) in cases {
      let verdict = await directory.verdict(token)
      #expect(verdict.contains(expected))
    }
  }

  @Test func keysAreCachedForAMinuteAndFetchedAtALimitedRate() async throws {
    // The provider is down if it publishes no keys. The count of requests is cumulative.
    let steps: [(second: Int64, published: [String], key: String, verdict: String, requests: Int)] =
      [
        (0, ["a"], "a", "accepted", 2), (4, ["a", "b"], "b", "does not match", 2),
        (5, ["a", "b"], "b", "accepted", 4), (64, ["b"], "a", "accepted", 4),
        (65, ["b"], "a", "does not match", 6), (70, [], "a", "status 503", 7),
        (71, [], "b", "accepted", 7), (125, [], "b", "status 503", 8),
        (129, ["b"], "b", "status 503", 8), (130, ["b"], "b", "accepted", 10),
      ]
    let provider = FakeProvider()
    let directory = provider.directory()
    for step in steps {
      provider.state.withLock {
        ($0.published, $0.isDown) = (step.published, step.published.isEmpty)
      }
      let token = try FakeProvider.token(key: step.key)
      for task in (0..<10).map({ _ in Task { await directory.verdict(token, after: step.second) } })
      {
        let verdict = await task.value
        #expect(verdict.contains(step.verdict), "\(step)")
      }
      let requests = provider.state.withLock { $0.requests }
      #expect(requests == step.requests, "\(step)")
    }
  }

  @Test func remoteProviderMustUseHTTPS() async throws {
    for url in ["http://id.invalid/keys", "http://localhost/keys", "file:///keys", ""] {
      let provider = FakeProvider()
      provider.state.withLock { $0.keysURL = url }
      let verdict = await provider.directory().verdict(try FakeProvider.token())
      #expect(verdict.contains("no valid HTTPS URL"))
    }
    for url in [
      "id.invalid", "http://id.invalid", "https://a:b@id.invalid", "https://id.invalid?a",
      "https://id.invalid/.well-known/openid-configuration",
    ] {
      #expect(throws: Failure.self) { try Provider.check(url: url) }
    }
    for url in ["https://id.invalid/realms/a/", "http://localhost:9400"] {
      try Provider.check(url: url)
    }
  }
}

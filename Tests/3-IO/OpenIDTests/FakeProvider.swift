import Crypto
import Curl
import FoundationEssentials
import Messages
import Synchronization
import Units

@testable import OpenID

/// A provider in memory, with a directory that asks it.
final class FakeProvider: Sendable {
  struct State {
    var published = ["a"]
    var keysURL = "https://id.invalid/keys"
    var isDown = false
    var requests = 0
  }

  static let issuer = Issuer(
    name: "company", url: "https://id.invalid", clientId: "carillon",
    boundClaims: [Label("/org/repo", "ops/*")])
  static let start: Int64 = 1_800_000_000
  private static let keys = ["a": P256.Signing.PrivateKey(), "b": P256.Signing.PrivateKey()]

  let state = Mutex(State())

  /// - Parameter changes: JSON members that replace the usual claims. Null removes a claim.
  static func token(_ changes: String = "", key: String = "a", header: String? = nil) throws
    -> String
  {
    let usual =
      #""iss":"https://id.invalid","aud":"carillon","sub":"u1","exp":1800003600,"nonce":"n""#
    var members: [JSON.Member] = []
    for text in [changes, usual, #""org":{"repo":"ops/jobs"}"#] {
      guard case .object(let more) = try JSON(parsing: "{\(text)}") else { continue }
      members += more.filter { member in !members.contains { $0.key == member.key } }
    }
    let claims = JSON.object(members.filter { $0.value != .null }).encoded
    let signed = [header ?? #"{"alg":"ES256","kid":"\#(key)"}"#, claims]
      .map { Base64.urlText(Bytes($0.utf8)) }.joined(separator: ".")
    let signature = try keys[key].map {
      Bytes(try $0.signature(for: Bytes(signed.utf8)).rawRepresentation)
    }
    return signed + "." + Base64.urlText(signature ?? [])
  }

  func directory() -> ProviderDirectory { ProviderDirectory { self.respond(to: $0.url.path) } }

  private func respond(to path: String) -> Result<ProviderRequest.Response, Failure> {
    let now = state.withLock { state in
      state.requests += 1
      return state
    }
    let keys = Self.keys.filter { now.published.contains($0.key) }.map { name, key -> String in
      let point = Bytes(key.publicKey.rawRepresentation)
      let (x, y) = (Base64.urlText(Bytes(point[..<32])), Base64.urlText(Bytes(point[32...])))
      return #"{"kty":"EC","crv":"P-256","kid":"\#(name)","x":"\#(x)","y":"\#(y)"}"#
    }
    let body =
      path == "/keys"
      ? #"{"keys":[{"kty":"RSA"},{"kty":"EC","crv":"P-256"},\#(keys.joined(separator: ","))]}"#
      : #"{"issuer":"https://id.invalid","jwks_uri":"\#(now.keysURL)"}"#
    return .success((now.isDown ? 503 : 200, Bytes(body.utf8)))
  }
}

extension ProviderDirectory {
  /// Returns the error's message, or `accepted` and the message for a missing binding.
  func verdict(_ token: String, after seconds: Int64 = 0) async -> String {
    do throws(Failure) {
      let now: Time = (
        Instant(seconds: FakeProvider.start + seconds), Monotonic.zero + .seconds(seconds)
      )
      let users = try await verify(
        SignedToken(token), among: [FakeProvider.issuer], nonce: "n", at: now)
      return "accepted \(users[0].missingBinding.message) \(users[0].missingBinding.hint ?? "")"
    } catch {
      return error.message
    }
  }
}

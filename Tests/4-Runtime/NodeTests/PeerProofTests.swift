import Messages
import Testing
import Units

@testable import Node

/// What a connection proves, by values alone.
struct PeerProofTests {
  static let encrypted = PeerProof(isEncrypted: true, node: "n2", isLoopback: false)
  static let client = PeerProof(isEncrypted: true, node: nil, isLoopback: true)
  static let plain = PeerProof(isEncrypted: false, node: nil, isLoopback: false)
  static let local = PeerProof(isEncrypted: false, node: nil, isLoopback: true)

  @Test(
    "a certificate proves the one name in it, and plain text is not asked for any",
    arguments: [
      (encrypted, "n2", nil), (encrypted, nil, nil),
      (encrypted, "n1", "the certificate of n2 is not valid for node n1"),
      (client, "n1", "n1 did not present a node certificate"),
      (client, nil, "the caller did not present a node certificate"),
      (plain, "n1", nil), (local, nil, nil),
    ] as [(PeerProof, String?, String?)])
  func speaking(proof: PeerProof, name: String?, words: String?) {
    check(proof.refusal(as: name), words)
  }

  static let newcomer = Internal.JoinRequest(name: "n2", address: "10.0.0.2:7600")
  static let member = Internal.JoinRequest(name: "n2", address: "10.0.0.2:7600", node: 2)
  static let founder = Internal.JoinRequest(onlyAsks: true)
  static let unprintable = Internal.JoinRequest(name: "n2\n", address: "10.0.0.2:7600")

  @Test(
    "a node with certificates lets nobody join in plain text from another machine",
    arguments: [
      (encrypted, newcomer, nil), (encrypted, member, nil), (encrypted, founder, nil),
      (client, newcomer, "join-command n2"), (client, member, "join-command n2"),
      (client, founder, "join-command NAME"),
      (plain, newcomer, "join-command n2"), (plain, unprintable, "join-command NAME"),
      (plain, member, nil), (plain, founder, nil), (local, newcomer, nil),
    ] as [(PeerProof, Internal.JoinRequest, String?)])
  func joining(proof: PeerProof, request: Internal.JoinRequest, words: String?) {
    check(proof.refusal(of: request), words)
  }

  private func check(_ failure: Failure?, _ words: String?) {
    guard let words else {
      #expect(failure == nil)
      return
    }
    #expect(failure?.code == .permissionDenied)
    #expect(failure?.message.contains(words) == true, "\(failure?.message ?? "not refused")")
  }
}

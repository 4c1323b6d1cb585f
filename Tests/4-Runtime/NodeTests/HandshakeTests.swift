import GRPC
import Testing
import Units

@testable import Node

struct HandshakeTests {
  static let cluster = ClusterID(high: 1, low: 2)

  static func handshake(
    cluster: ClusterID = cluster, from: UInt64 = 2, incarnation: UInt64 = 20, to: UInt64 = 1
  ) -> Handshake {
    Handshake(
      cluster: cluster, from: NodeID(from), incarnation: Incarnation(incarnation), to: NodeID(to),
      address: "127.0.0.1:7602")
  }

  @Test func metadataCarriesTheWholeHandshake() {
    let handshake = HandshakeTests.handshake(incarnation: .max)
    #expect(Handshake(handshake.metadata) == handshake)
  }

  @Test(arguments: [
    "carillon-peer-version", "carillon-cluster", "carillon-from", "carillon-incarnation",
    "carillon-to", "carillon-address",
  ])
  func handshakeWithoutAFieldIsRejected(field: String) {
    #expect(Handshake(HandshakeTests.handshake().metadata.removing([field])) == nil)
  }

  @Test(
    arguments: [
      (handshake(), Incarnation(20), nil),
      (handshake(), nil, nil),
      (handshake(cluster: ClusterID(high: 9, low: 9)), nil, "give the nodes of each cluster"),
      (handshake(to: 3), nil, "meant for node #3"),
      (handshake(from: 1), nil, "the same ID as this node"),
      (handshake(), Incarnation(21), "a wiped node must join again"),
    ] as [(Handshake, Incarnation?, String?)])
  func wrongPeerIsRefusedWithTheReason(handshake: Handshake, known: Incarnation?, words: String?) {
    let rejection = handshake.rejection(
      cluster: HandshakeTests.cluster, id: NodeID(1), known: known)
    if let words {
      #expect(rejection?.contains(words) == true, "\(rejection ?? "no objection")")
    } else {
      #expect(rejection == nil)
    }
  }
}

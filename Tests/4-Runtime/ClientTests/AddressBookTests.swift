import GRPC
import Messages
import Testing

@testable import Client

@Suite struct AddressBookTests {
  private var book = AddressBook(given: [Address(host: "given", port: 1)])

  private var usable: [String] {
    book.addresses.indices.filter(book.isUsable).map { book.addresses[$0].host }
  }
  private var learned: [String] { book.learned.map(\.host) }

  private mutating func respond(
    _ from: Int, _ hosts: [String] = ["a", "b"], cluster: String = "own", index: UInt64 = 5,
    healthy: Bool = true
  ) {
    let response = Endpoints(
      cluster: cluster, addresses: hosts.map { $0 + ":1" }, configurationIndex: index,
      healthy: healthy)
    book.record(response, from: from)
  }

  private mutating func restart() {
    book.remember(KnownMembers(cluster: "own", addresses: [Address(host: "a", port: 1)]))
  }

  @Test mutating func addressThatMayNotGetTheTokenIsIgnored() {
    book = AddressBook(given: book.addresses) { $0.host != "a" }
    respond(0)
    #expect(learned == ["b"])
  }

  @Test mutating func learnedAddressIsOnlyUsedWhileItResponds() {
    respond(0)
    #expect(learned == ["a", "b"] && usable == ["given"])
    respond(2)
    #expect(usable == ["given", "b"])
    book.record(.unavailable, from: 0)
    #expect(usable == ["b"])
    book.record(.deadlineExceeded, from: 2)
    #expect(usable == ["given"])
  }

  @Test mutating func unhealthyNodeIsOnlyLeftForAHealthyOne() {
    respond(0, healthy: false)
    respond(1, healthy: false)
    #expect(usable == ["given", "a"] && !book.shouldLeave(0))
    respond(2)
    #expect(usable == ["b"] && book.shouldLeave(0))
  }

  @Test mutating func onlyACurrentListOfAHealthyNodeRemovesMembers() {
    respond(0)
    respond(0, ["old"], index: 4)
    respond(0, ["a"], index: 9, healthy: false)
    #expect(learned == ["a", "b"])
    respond(0, ["b"], index: 6)
    #expect(learned == ["b"])
  }

  @Test mutating func listsAreLimitedButReplacementsAreNot() {
    respond(0, (0..<200).map { "many\($0)" })
    #expect(learned.count == 64 && book.add(Address(host: "more", port: 1)) == nil)
    for round: UInt64 in 6...200 { respond(0, ["n\(round)"], index: round) }
    #expect(learned == ["n200"] && usable == ["given"])
  }

  @Test mutating func remoteClientIgnoresLocalAndInvalidAddresses() {
    respond(0, ["127.0.0.1", "localhost", "[::1]", "0.0.0.0", "", "a"])
    #expect(learned == ["a"])
  }

  @Test mutating func rememberedAddressOfAnotherClusterIsNeverUsed() {
    restart()
    book.record(.unavailable, from: 0)
    respond(1, ["x"], cluster: "other")
    #expect(usable == ["given"] && learned == ["a"] && book.cluster == "own")
  }

  @Test mutating func givenAddressDecidesTheClusterAtAStart() {
    restart()
    respond(1)
    respond(0, ["x"], cluster: "other", index: 1)
    #expect(usable == ["given"] && learned == ["x"] && book.cluster == "other")
  }

  @Test mutating func runningClientStaysWithItsClusterWhileThatResponds() {
    respond(0)
    respond(1, healthy: false)
    respond(0, ["x"], cluster: "other")
    #expect(usable == ["a"])
    book.record(.unavailable, from: 1)
    book.record(.unavailable, from: 0)
    respond(0, ["x"], cluster: "other")
    #expect(usable == ["given"] && learned == ["a", "b"])
    respond(1)
    #expect(usable == ["a"] && book.shouldLeave(0))
  }

  @Test mutating func runningClientFollowsAClusterThatReplacesItsOwn() {
    respond(0)
    respond(0, ["x"], cluster: "restored", index: 1)
    #expect(usable == ["given"] && learned == ["x"])
  }

  @Test mutating func nothingIsLearnedFromAClusterWithoutAnID() {
    book.record(.unimplemented, from: 0)
    #expect(book.add(Address(host: "leader", port: 1)) == nil && usable == ["given"])
  }

  @Test mutating func onlyAKnownMemberGetsToRejectTheCredentials() {
    respond(0)
    respond(1)
    book.record(.unavailable, from: 0)
    for index in [1, 2] { book.record(.unauthenticated, from: index) }
    #expect(usable == ["given", "a"])
  }
}

import GRPC
import Messages
import Node
import Testing
import Units

@testable import Services

@Suite(.serialized) struct SignInCallTests {
  private typealias Method = Methods.AccessService

  private func request(_ secret: String, ticket: Bool = false) -> SignInRequest {
    SignInRequest(secretHash: ContentHash(of: Bytes(secret.utf8)).bytes, ticket: ticket)
  }

  @Test("a ticket allows one sign-in on any node, and signing out ends that sign-in's streams")
  func ticket() async throws {
    let cluster = try await ServiceCluster.start()
    let early = try await cluster.call(1, Method.signIn, request("early"))
    #expect(early.code == .failedPrecondition && early.text.contains("access control is off"))
    try await cluster.enableAccess()
    try await cluster.grant("ada", .viewer)
    let _: Token = try await cluster.ask(1, Method.signIn, request("t", ticket: true), by: "ada")
    func code(_ node: Int, _ method: Messages.Method, _ who: String) async throws -> Status.Code {
      try await cluster.call(node, method, Empty(), as: who).code
    }
    for node in 0..<3 {
      #expect(try await code(node, Method.whoAmI, "t") == .ok)
      #expect(try await code(node, Methods.JobService.listJobs, "t") == .unauthenticated)
    }
    let token: Token = try await cluster.ask(2, Method.signIn, request("s"), by: "t")
    #expect(try await cluster.ask(1, Method.signIn, request("s"), by: "t") == token)
    for node in 0..<3 {
      #expect(try await code(node, Method.whoAmI, "t") == .unauthenticated)
      #expect(try await code(node, Methods.JobService.listJobs, "s") == .ok)
      let second = try await cluster.call(node, Method.signIn, request("other"), as: "t")
      #expect(second.code == .unauthenticated && second.text.contains("already been used"))
    }
    let stream = try await cluster.subscribe(1, by: "s")
    #expect(try await code(2, Method.signOut, "ada") == .failedPrecondition)
    #expect(try await code(2, Method.signOut, "s") == .ok)
    #expect(try await stream.waitForEnd()?.code == .unauthenticated)
    #expect(try await code(0, Method.whoAmI, "ada") == .ok)
    try await cluster.stop()
  }
}

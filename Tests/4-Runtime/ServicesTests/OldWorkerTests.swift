import GRPC
import Messages
import Testing
import Units

@testable import Services

/// Carillon's own workers before 0.6.0 are refused, and nobody else's worker is.
@Suite(.serialized, .sharesClusters) struct OldWorkerTests {
  private static func thirdParty(_ version: String) -> Hello {
    Hello(name: "w", version: version, capacity: 1, anyHandler: true, host: "db1", process: 7)
  }

  private static func clusterd(_ version: String) -> Hello {
    var hello = thirdParty(version)
    hello.ttl = .seconds(10)
    return hello
  }

  private static func library(_ version: String) -> Hello {
    Hello(
      name: "db1-7", version: version, capacity: 1, labels: [Label("host", "db1")], host: "db1",
      process: 7)
  }

  @Test(
    arguments: [
      (clusterd("0.1.0"), "upgrade clusterd on db1"),
      (clusterd("0.5.0"), "upgrade clusterd on db1"),
      (library("0.3.0"), "upgrade the Carillon library"),
      (library("0.5.0"), "upgrade the Carillon library"),
      (clusterd("0.6.0"), nil), (clusterd(Release.version), nil), (library("0.6.0"), nil),
      (thirdParty("0.1.0"), nil), (thirdParty("0.5.0"), nil), (library("0.1.0"), nil),
      (clusterd("0.5.1"), nil), (clusterd("tickets 0.5.0"), nil), (clusterd(""), nil),
      (Hello(name: "w", version: "0.5.0", ttl: .seconds(10)), nil),
    ] as [(Hello, String?)])
  func onlyCarillonsOwnOldWorkersAreRecognized(hello: Hello, step: String?) {
    let message = hello.refusalOfOldRelease?.message
    #expect((message == nil) == (step == nil))
    guard let step else { return }
    #expect(message?.contains("runs release \(hello.version)") == true)
    #expect(message?.contains(step) == true)
  }

  @Test func anOldWorkerNeitherOpensNorResumesASession() async throws {
    let cluster = try await ServiceCluster.shared(1)
    let accepted = WorkRequest(sequence: 1, message: .hello(Self.thirdParty("0.5.0")))
    let (stream, welcome) = try await WorkStreamTests.open(cluster, 0, accepted)
    for session in ["", welcome.session] {
      var hello = Self.clusterd("0.5.0")
      hello.session = session
      let first = WorkRequest(sequence: 1, message: .hello(hello)).encoded()
      let refused = try await cluster.open(0, Methods.WorkerService.work, first)
      let end = try #require(try await refused.waitForEnd())
      #expect(end.code == .failedPrecondition && end.message.contains("runs release 0.5.0"))
      #expect(try await refused.received().messages.isEmpty)
    }
    try await stream.cancel()
    try await cluster.stop()
  }
}

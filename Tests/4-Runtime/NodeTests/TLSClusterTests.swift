import Certificates
import Foundation
import GRPC
import NIOCore
import NetworkTestKit
import NodeTestKit
import TestKit
import Testing
import Units

@testable import Node

/// Clusters of nodes with certificates, and the way from plain text to TLS.
@Suite(.serialized) struct TLSClusterTests {
  /// A node that was restarted is beside older neighbours in every combination: plain text, both,
  /// TLS.
  @Test("a cluster moves to TLS node by node, while a client writes")
  func move() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2", "n3"], clients: ["alice"])
    let cluster = try await NodeCluster.start(3)
    try cluster.client.show("alice", of: certificates)
    let writer = Writer(cluster)
    defer { writer.task.cancel() }
    for acceptsPlaintext in [true, false] {
      for index in 0..<3 {
        await cluster.stop(index)
        var tls = NodeTLS(files: certificates.files(cluster.options[index].name))
        tls.allowsPlaintext = acceptsPlaintext
        cluster.options[index].tls = tls
        try await cluster.start(index)
        try await cluster.waitUntilAllAreConnected()
        for other in 0..<3 { #expect(try await cluster.write(other).code == .ok) }
      }
    }
    let written = try await writer.stop()
    #expect(written.failures == [] && written.count > 0)
    for index in 0..<3 {
      #expect(try await cluster.status(index)?.transport == .tls)
      let areEncrypted = await cluster.onLoop(index) { node in
        node.peers.inbound.values.map(\.call.isEncrypted)
      }
      #expect(areEncrypted == [true, true])
    }
    cluster.client.options.security = .plaintext
    let refused = try await cluster.client.write(
      cluster.options[0].listen, timeout: .milliseconds(500))
    #expect(refused.code != .ok)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// As a build without certificates does after the others have left plain text behind.
  @Test("a node in plain text takes no part in a cluster with TLS, and everybody says why")
  func plainNode() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2", "n3"])
    let cluster = try await NodeCluster.start(3, with: certificates)
    try cluster.client.show("n1", of: certificates)
    await cluster.stop(2)
    cluster.options[2].tls = nil
    try await cluster.start(2)
    try await cluster.eventually("both logs and the status say why") {
      let member = try await cluster.status(0)?.members.first { $0.id == NodeID(3) }
      return member?.connectFailure?.contains("does not support TLS") == true
        && cluster.log.lines(of: 0).contains {
          $0.contains("cannot connect to a peer") && $0.contains("does not support TLS")
        }
        && cluster.log.lines(of: 2).contains {
          $0.contains("cannot connect to a peer") && $0.contains("--tls-directory")
        }
    }
    #expect(try await cluster.status(2)?.leader == nil)
    #expect(try await cluster.write(0).code == .ok)
    await cluster.stop(2)
    cluster.options[2].tls = NodeTLS(files: certificates.files("n3"))
    try await cluster.start(2)
    try await cluster.waitUntilAllAreConnected()
    let member = try await cluster.status(0)?.members.first { $0.id == NodeID(3) }
    #expect(member?.isConnected == true && member?.connectFailure == nil)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// It would otherwise wait for ever, with "the peer closed the connection" in its log.
  @Test("a node without certificates that joins a cluster with TLS is told so, and both log it")
  func plainNewcomer() async throws {
    let certificates = try TestCertificates(nodes: ["n1"])
    let cluster = try await NodeCluster.start(1, with: certificates)
    cluster.add { $0.tls = nil }
    try await cluster.start(1)
    try await cluster.eventually("both logs say why") {
      cluster.log.lines(of: 0).contains {
        $0.hasPrefix("warning rejected a caller")
          && $0.contains("another node connected without TLS")
      }
        && cluster.log.lines(of: 1).contains {
          $0.hasPrefix("warning cannot join the cluster yet") && $0.contains("only accepts TLS")
            && $0.contains("--tls-directory")
        }
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test("a renewed certificate is shown to new clients, a bad one is not, and no connection ends")
  func renewal() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2", "n3"], clients: ["alice"])
    let cluster = try await NodeCluster.start(3, with: certificates)
    try cluster.client.show("alice", of: certificates)
    try await cluster.waitUntilAllAreConnected()
    let streams = await cluster.peerConnections()
    let writer = Writer(cluster)
    defer { writer.task.cancel() }

    let old = try certificates.set("n1").own
    #expect(try await cluster.shownCertificate(0) == old)
    let now = try #require(await cluster.onLoop(0) { $0.wallClock })
    let files = certificates.files("n1")
    // `PKI/n1/authority.pem`.
    let pki = URL(filePath: files.authority).deletingLastPathComponent().deletingLastPathComponent()
    _ = try CertificateDirectory(path: pki.path).renew(["n1"], days: nil, at: now)
    let renewed = try certificates.set("n1").own
    #expect(renewed != old)
    try await cluster.eventually("the renewed certificate") {
      try await cluster.shownCertificate(0) == renewed
    }
    #expect(try await cluster.status(0)?.certificateEnd == renewed?.end)

    let path = try #require(files.certificate)
    let good = try Data(contentsOf: URL(filePath: path))
    try Data("half a file".utf8).write(to: URL(filePath: path))
    try await cluster.eventually("the status says that the new files are not used") {
      try await cluster.status(0)?.certificateProblem?.contains(path) == true
    }
    #expect(try await cluster.shownCertificate(0) == renewed)
    let lines = cluster.log.lines(of: 0)
    #expect(lines.count { $0.contains("cannot use the changed certificate files") } == 1)
    try good.write(to: URL(filePath: path))
    try await cluster.eventually("the mistake is taken back") {
      try await cluster.status(0)?.certificateProblem == nil
    }

    let written = try await writer.stop()
    #expect(written.failures == [] && written.count > 0)
    #expect(await cluster.peerConnections() == streams)
    await cluster.stop(1)
    try await cluster.start(1)
    try await cluster.waitForPulseStreams([2, 2, 2])
    #expect(
      await cluster.onLoop(1) { $0.peers.inboundPulses[NodeID(1)]?.certificate == renewed } == true)
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  /// Each file is right, and together they are too. But the other nodes would refuse this one.
  @Test("a running node does not take the certificates of another authority")
  func foreignAuthority() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2", "n3"])
    let foreign = try TestCertificates(nodes: ["n1"])
    let cluster = try await NodeCluster.start(3, with: certificates)
    let old = try await cluster.shownCertificate(0)
    let (own, others) = (certificates.files("n1"), foreign.files("n1"))
    let paths = [
      (own.authority, others.authority), (own.certificate ?? "", others.certificate ?? ""),
      (own.key ?? "", others.key ?? ""),
    ]
    let before = try paths.map { try Data(contentsOf: URL(filePath: $0.0)) }
    for (path, other) in paths {
      try Data(contentsOf: URL(filePath: other)).write(to: URL(filePath: path))
    }
    try await cluster.eventually("the status says why the files are not used") {
      let problem = try await cluster.status(0)?.certificateProblem ?? ""
      return problem.contains("(CA) that issued the certificate of n")
    }
    #expect(try await cluster.shownCertificate(0) == old)
    for (path, bytes) in zip(paths, before) { try bytes.write(to: URL(filePath: path.0)) }
    try await cluster.eventually("the mistake is taken back") {
      try await cluster.status(0)?.certificateProblem == nil
    }
    #expect(try await cluster.shownCertificate(0) == old)
    await cluster.stopAll()
    try await cluster.shutDown()
    // Its files are deleted with it.
    withExtendedLifetime(foreign) {}
  }

  @Test("a node with an empty disk takes its place again, whichever member it asks")
  func wipedNode() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2", "n3"])
    let cluster = try await NodeCluster.start(3, with: certificates)
    let leader = try await cluster.leader()
    let (follower, wiped) = ((leader + 1) % 3, (leader + 2) % 3)
    await cluster.stop(wiped)
    cluster.wipe(wiped)
    cluster.options[wiped].founds = false
    cluster.options[wiped].join = [cluster.options[follower].listen]
    try await cluster.start(wiped)
    let name = cluster.options[wiped].name
    try await cluster.eventually("\(name) votes as another member") {
      let members = try await cluster.status(follower)?.members.filter { $0.name == name } ?? []
      return members.map(\.role) == [.voter] && members[0].id != NodeID(UInt64(wiped + 1))
    }
    await cluster.stopAll()
    try await cluster.shutDown()
  }

  @Test("a node warns of a certificate that is not for its own address, and not of one that is")
  func missingHost() async throws {
    let certificates = try TestCertificates(nodes: ["n1"])
    for isCovered in [false, true] {
      let cluster = try await NodeCluster.start(1) {
        $0.tls = NodeTLS(files: certificates.files("n1"))
        // Each cluster of these tests has an address of its own, which no certificate names.
        if isCovered { $0.listen = Address(host: "127.0.0.1", port: 0) }
      }
      let warnings = try #require(try await cluster.status(0)).certificateWarnings
      #expect(warnings.count == (isCovered ? 0 : 1))
      let host = cluster.options[0].listen.host
      #expect(warnings.allSatisfy { $0.contains("the certificate of n1 is not valid for \(host)") })
      let lines = cluster.log.lines(of: 0).filter {
        $0.hasPrefix("warning problem with the certificate")
      }
      #expect(lines.count == warnings.count)
      await cluster.stopAll()
      try await cluster.shutDown()
    }
  }

  @Test("a node does not start with the certificate of another")
  func foreignFiles() async throws {
    let certificates = try TestCertificates(nodes: ["n1", "n2"])
    let host = try NodeHost(threads: 1, services: ClusterTests.serve)
    var options = host.options("n1", founds: true)
    options.tls = NodeTLS(files: certificates.files("n2"))
    let refusal = await host.refusal(of: options)
    #expect(refusal?.code == .configuration)
    #expect(refusal?.description.contains("'n2'") == true, "\(refusal as Any)")
    #expect(Directory.names(options.dataDirectory) == [], "nothing was begun")
    try await host.shutDown()
    // Their files are deleted with them.
    withExtendedLifetime(certificates) {}
  }
}

/// Writes at one node after the other until it is stopped.
private struct Writer {
  struct Written: Sendable {
    var count = 0
    var failures: [String] = []
  }

  let task: Task<Written, any Error>

  init(_ cluster: NodeCluster) {
    let (client, addresses) = (cluster.client, cluster.options.map(\.listen))
    task = Task {
      var written = Written()
      while !Task.isCancelled {
        let first = written.count % addresses.count
        let reply = try await client.write(
          atAnyOf: Array(addresses[first...] + addresses[..<first]))
        if reply.code == .ok {
          written.count += 1
        } else {
          written.failures.append("\(reply.code): \(reply.message)")
        }
      }
      return written
    }
  }

  func stop() async throws -> Written {
    task.cancel()
    return try await task.value
  }
}

extension NodeCluster {
  /// Starts nodes that speak TLS alone.
  static func start(
    _ count: Int, with certificates: TestCertificates
  ) async throws -> NodeCluster {
    try await start(count) {
      steady(&$0)
      $0.tls = NodeTLS(files: certificates.files($0.name))
    }
  }

  fileprivate func waitUntilAllAreConnected() async throws {
    try await eventually("every node is connected to every other") {
      for index in nodes.indices {
        guard let status = try await status(index), status.members.allSatisfy(\.isConnected) else {
          return false
        }
      }
      return true
    }
  }

  /// At each node, the number of the connection on which each other node sends its messages.
  fileprivate func peerConnections() async -> [[NodeID: UInt64]?] {
    var all: [[NodeID: UInt64]?] = []
    for index in nodes.indices {
      all.append(await onLoop(index) { $0.peers.inbound.mapValues(\.call.connection) })
    }
    return all
  }

  /// The certificate that a node shows on a new connection.
  fileprivate func shownCertificate(_ index: Int) async throws -> ParsedCertificate? {
    try await TLSProbe.certificates(
      of: options[index].listen, on: client.loop, within: .minutes(2)
    ).get().first
  }
}

extension TestClient {
  /// From now on shows the certificate of `name`, or none if that is nil. Speaks plain text where
  /// nobody speaks TLS.
  mutating func show(_ name: String?, of certificates: TestCertificates) throws {
    let set: CertificateSet
    if let name {
      set = try certificates.set(name)
    } else {
      let authority = certificates.files("n1").authority
      set = try CertificateSet(
        reading: CertificateFiles(authority: authority),
        at: Instant(seconds: Int64(Date().timeIntervalSince1970)), node: nil)
    }
    options.security = .tls(try TLSCredentials(set), expects: .node(nil), orPlaintext: true)
  }
}

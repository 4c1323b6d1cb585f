import Foundation
import Messages
import Sandbox
import TestKit
import Testing
import Units

@testable import Worker

/// What a worker leaves on its host, and for how long.
@Suite struct HousekeepingTests {
  /// Gives the cluster a bundle with this `h.sh`, and returns its hash.
  private func deploy(_ script: String, to cluster: FakeCluster) async throws -> String {
    let folder = try TemporaryDirectory()
    try HostFiles.makeDirectories(folder.path + "/lib")
    try HostFiles.write(Bytes(script.utf8), to: folder.path + "/h.sh", mode: 0o644)
    try HostFiles.write([], to: folder.path + "/lib/file", mode: 0o644)
    let bundle = try withExtendedLifetime(folder) { try LoopTests.tar(folder.path) }
    let hash = ContentHash(of: bundle).description
    try await cluster.on { $0.bundles[hash] = bundle }
    return hash
  }

  private func awaitBundles(_ hashes: [String], in cluster: FakeCluster) async throws {
    let wanted = Set(hashes.flatMap { [$0, $0 + ".seal"] } + ["incoming"])
    _ = try await cluster.await { _ in
      Set(HostFiles.names(in: cluster.directory + "/worker/bundles")) == wanted ? true : nil
    }
  }

  @Test(arguments: [true, false])
  func removesTheBundleOfADeletedModule(_ restarts: Bool) async throws {
    var limits = BundleLedger.Limits()
    if !restarts {
      (limits.checkInterval, limits.sweepInterval) = (.milliseconds(50), .milliseconds(20))
    }
    try await FakeCluster.run(bundleLimits: limits) { cluster in
      let (kept, deleted) = (
        try await deploy("true", to: cluster), try await deploy(":", to: cluster)
      )
      for hash in [kept, deleted] {
        _ = try await cluster.completion(try await cluster.lease("h.sh") { $0.bundle = hash })
      }
      // This stands for a compiled handler.
      try HostFiles.makeDirectories("\(cluster.directory)/worker/bundles/\(deleted).0123")
      try await cluster.on { $0.bundles[deleted] = nil }
      if restarts { try await cluster.restartWorker() }
      try await awaitBundles([kept], in: cluster)
    }
  }

  /// The worker keeps no unused bundle here, so removals and starts race all the time.
  @Test func removesNoBundleUnderAnAttempt() async throws {
    let limits = BundleLedger.Limits(maxCount: 0, sweepInterval: .milliseconds(1))
    try await FakeCluster.run(bundleLimits: limits) { cluster in
      let check = "test -e \"$CARILLON_BUNDLE/lib/file\""
      let go = cluster.directory + "/go"
      let slow = try await deploy("until [ -e \(go) ]; do sleep 0.05; done; \(check)", to: cluster)
      let quick = try await deploy(check, to: cluster)
      var tokens = [try await cluster.lease("h.sh") { $0.bundle = slow }]
      for count in 1...10 {
        tokens.append(try await cluster.lease("h.sh") { $0.bundle = quick })
        _ = try await cluster.await { $0.completed.count + $0.failed.count == count ? true : nil }
      }
      try await awaitBundles([slow], in: cluster)
      try HostFiles.write([], to: go, mode: 0o644)
      _ = try await cluster.completion(tokens[0])
      try await awaitBundles([], in: cluster)
      #expect(try await cluster.on { $0.completed.map(\.token).sorted() } == tokens)
    }
  }

  @Test func socketsFitIntoTMPDIRWhereverTheWorkerLies() async throws {
    let script = """
      python3 -c 'import os, socket; socket.socket(socket.AF_UNIX).bind(os.environ["TMPDIR"] + "/" + "s" * 46)'
      test -S s* && echo "${TMPDIR%/*}"
      """
    let folder = "/" + String(repeating: "d", count: 100)
    try await FakeCluster.run(["binds": script], in: folder) { cluster in
      _ = try await cluster.completion(try await cluster.lease("binds"))
      let link = try #require(try await cluster.on { $0.lines.first?.text })
      _ = try await cluster.await { _ in HostFiles.isLink(link) ? nil : true }
      // A worker that was killed has left one.
      let left = ShortPaths().path(to: "work", in: cluster.directory + "/worker/scratch/5")
      try #require(HostFiles.isLink(String(left.dropLast(5))))
      try await cluster.restartWorker()
      _ = try await cluster.await { _ in HostFiles.isLink(String(left.dropLast(5))) ? nil : true }
    }
  }
}

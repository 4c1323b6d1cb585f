import Client
import Foundation
import GRPC
import Glibc
import Messages
import NIOPosix
import NetworkTestKit
import TestKit
import Testing
import Units

/// Flips a byte in the directory of a stopped node, in every class of file, while the two others
/// serve. The node then returns and answers correctly, or exits and names the damaged place.
/// `tools/flips` tries thousands of offsets within one process.
extension ProcessTests {
  @Suite(.tags(.fullOnly)) struct FlipTests {
    static let environment = ProcessInfo.processInfo.environment
    static let seed = Seed.chosen ?? 1
    /// By default each class of file once.
    static let rounds = environment["CARILLON_FLIPS"].flatMap { Int($0) } ?? kinds.count

    @Test func survivesAFlippedByteInEveryClassOfFile() async throws {
      var random = SeededGenerator(seed: FlipTests.seed)
      // The logs reach back to the first entry, so that a node can rebuild a damaged state from
      // them.
      let settings = "\"disk\": {\"segment\": 9437184, \"flushMilliseconds\": 300},"
      try await LiveCluster.run(settings: settings) { cluster in
        try await cluster.makeJob("load", queue: "nobody")
        var markers: [UInt64] = []
        func enqueue(_ count: Int) async throws {
          for _ in 0..<count {
            markers.append(UInt64(markers.count + 1))
            let _: EnqueueResponse = try await cluster.write(
              Methods.ExecutionService.enqueue,
              EnqueueRequest(
                job: "load", payload: Marker.bytes(UInt64(markers.count), padding: 900)))
          }
        }
        try await enqueue(150)
        var outcomes: [String] = []
        var flipped: Set<String> = []
        for number in 0..<FlipTests.rounds {
          let kind = FlipTests.kinds[number % FlipTests.kinds.count]
          // The next pass takes the same class from another node.
          let node = (number + number / FlipTests.kinds.count) % 3
          try await cluster.killAndWait(node)
          let data = cluster.data[node]
          guard let place = try FlipTests.flip(kind, in: data, &random) else {
            try cluster.start(node)
            try await cluster.waitForAllVoters()
            continue
          }
          flipped.insert(kind)
          let logSize = cluster.log(node).utf8.count
          try cluster.start(node)
          // The other nodes accept writes meanwhile.
          try await enqueue(5)
          var status = try await waitUntilBack(node, cluster)
          if status == nil {
            let found = try await readMarkers(from: node, cluster)
            // A read may find the damage later, and then the node exits too.
            if found == nil { status = try await cluster.exitStatus(of: node, within: .seconds(5)) }
            #expect(found?.sorted() == (status == nil ? markers : nil), "\(place)")
          }
          if let status {
            let sentence = cluster.log(node).split(separator: "\n").last.map(String.init) ?? ""
            #expect(status == 65, "\(place): ended with \(status): \(sentence)")
            #expect(sentence.contains(data), "\(place): no place in: \(sentence)")
            // Recovers the node as an operator does: it starts with an empty directory, as another
            // incarnation, and copies everything from the others.
            try FileManager.default.removeItem(atPath: data)
            try cluster.start(node)
            try await eventually("it is back", within: .seconds(60)) {
              await isBack(node, cluster)
            }
            #expect(try await readMarkers(from: node, cluster)?.sorted() == markers, "\(place)")
          }
          let end = status.map { "ended with \($0)" } ?? "serves"
          outcomes.append(
            "\(place): \(end)\(FlipTests.recoverySteps(cluster.log(node).utf8.dropFirst(logSize)))")
        }
        #expect(
          flipped == Set(FlipTests.kinds.prefix(FlipTests.rounds)), "a class of file was missing")
        print(
          "flips, seed \(FlipTests.seed): \(outcomes.count) at nodes of a cluster that serves, "
            + "\(markers.count) executions in the end\n  " + outcomes.joined(separator: "\n  "))
      }
    }

    /// The recovery steps that this part of the node's log mentions.
    private static func recoverySteps(_ log: Substring.UTF8View) -> String {
      let log = String(Substring(log))
      let steps = [
        "truncated an incomplete write", "repaired damaged log entries",
        "the state will be rebuilt from the log", "this node will rejoin the cluster",
      ]
      return steps.filter { log.contains($0) }.map { "; \($0)" }.joined()
    }

    /// The identity file has two copies. The identity is lost only if both are damaged.
    static let both = "identity, both copies"
    /// The case in which a node loses everything is the last, since its log begins with a snapshot
    /// then.
    static let kinds = [
      "identity", "log/0", "log/headers.ring", "/OPTIONS", "log/0", "state/current", "/MANIFEST",
      ".sst", both,
    ]

    /// Flips one bit of a byte that is not zero, in some file of the kind. Returns the place, or
    /// nil without such a file.
    static func flip(
      _ kind: String, in directory: String, _ random: inout SeededGenerator
    ) throws -> String? {
      if kind == both {
        var bytes = try Data(contentsOf: URL(filePath: directory + "/identity"))
        let offset = 16 + Int(random.below(32))
        for copy in [0, 4_096] { bytes[copy + offset] ^= 1 }
        try bytes.write(to: URL(filePath: directory + "/identity"))
        return "identity at \(offset), in both copies"
      }
      let all = (FileManager.default.subpaths(atPath: directory) ?? []).sorted()
      let files = all.filter {
        !$0.hasPrefix("damaged-")
          && ($0.hasSuffix(kind) || (kind.hasPrefix("/") || kind == "log/0") && $0.contains(kind))
      }
      guard !files.isEmpty else { return nil }
      let file = files[Int(random.below(UInt64(files.count)))]
      let path = directory + "/" + file
      var bytes = try Data(contentsOf: URL(filePath: path))
      guard !bytes.isEmpty else { return nil }
      var offset = 0
      for _ in 0..<1_000 {
        offset = Int(random.below(UInt64(bytes.count)))
        if bytes[offset] != 0 { break }
      }
      bytes[offset] ^= UInt8(1 << random.below(8))
      try bytes.write(to: URL(filePath: path))
      return "\(file) at \(offset)"
    }

    /// Nil once the node is up with the others; otherwise its exit status.
    private func waitUntilBack(_ node: Int, _ cluster: LiveCluster) async throws -> Int32? {
      let last = ContinuousClock.now + .seconds(30)
      while ContinuousClock.now < last {
        if let status = try await cluster.exitStatus(of: node, within: .milliseconds(20)) {
          return status
        }
        // Waits until no membership change is in progress. If the next node went down before that,
        // two of the three voters that decide would be missing, one of them for good.
        if await isBack(node, cluster) { return nil }
      }
      Issue.record("n\(node + 1) neither came back nor ended:\n\(cluster.log(node).suffix(800))")
      return nil
    }

    /// Whether the node itself reports three voters that are up, and no other member. The leader's
    /// report is not enough: it takes a node that began anew for the old one until it learns
    /// otherwise.
    private func isBack(_ node: Int, _ cluster: LiveCluster) async -> Bool {
      guard let client = try? await cluster.client(of: node) else { return false }
      let status: ClusterStatus? = try? await client.read(
        Methods.ClusterService.getStatus, GetStatusRequest())
      await client.close()
      return status?.isWhole == true && status?.node == "n\(node + 1)"
    }

    /// All markers, read from that node; nil if it does not answer.
    private func readMarkers(from node: Int, _ cluster: LiveCluster) async throws -> [UInt64]? {
      let client = try await cluster.client(of: node)
      var found: [UInt64]?
      // The node may refuse calls for a moment, until it knows the leader.
      for _ in 0..<50 where found == nil && cluster.isRunning(node) {
        found = try? await list(client)
        if found == nil { try await Task.sleep(for: .milliseconds(100)) }
      }
      // Closes the client before anything can throw.
      await client.close()
      return found
    }

    private func list(_ client: Client) async throws -> [UInt64] {
      var found: [UInt64] = []
      var request = ListExecutionsRequest(pageSize: 1_000, job: "load", includePayloads: true)
      repeat {
        let page: ListExecutionsResponse = try await client.read(
          Methods.ExecutionService.listExecutions, request)
        found += page.executions.compactMap { Marker.read($0.payload) }
        request.pageToken = page.nextPageToken
      } while !request.pageToken.isEmpty
      return found
    }
  }
}

extension ClusterStatus {
  fileprivate var isWhole: Bool {
    voters == 3 && votersUp == 3 && members.count == 3 && !changeInProgress && !leader.isEmpty
  }
}

extension LiveCluster {
  /// A client that connects to this node only.
  func client(of node: Int) async throws -> Client {
    try await Client.connect(
      to: [addresses[node]], on: MultiThreadedEventLoopGroup.singleton.any())
  }
}

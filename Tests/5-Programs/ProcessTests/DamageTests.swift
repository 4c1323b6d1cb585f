import Foundation
import GRPC
import Messages
import TestKit
import Testing
import Units

extension ProcessTests {
  /// Damages bytes on the disks of stopped nodes and checks that the cluster repairs them.
  @Suite struct DamageTests {
    @Test("damaged bodies at different entries of two logs are fetched from other nodes")
    func damagedBodiesAreFetchedFromOtherNodes() async throws {
      try await LiveCluster.run { cluster in
        try await cluster.makeJob("load", queue: "nobody")
        let ids = try await enqueue(60, at: cluster)
        cluster.killAll()
        for node in 0..<3 { try await cluster.waitForExit(of: node) }
        // Damages one entry on n1 and two others on n2, so that two nodes have each entry intact.
        try cluster.flipBody("needle-11.", at: 0)
        try cluster.flipBody("needle-23.", at: 1)
        try cluster.flipBody("needle-50.", at: 1)
        for node in 0..<3 { try cluster.start(node) }
        try await cluster.waitForAllVoters()
        for node in 0..<2 {
          try await eventually("n\(node + 1) has what it lost", within: .seconds(10)) {
            cluster.log(node).contains("repaired damaged log entries")
          }
          #expect(cluster.log(node).contains("warning found damaged log entries count="))
        }
        try await check(ids, at: cluster)
        // The repair is permanent: n1 and n2 serve without n3.
        cluster.killAll()
        for node in 0..<3 { try await cluster.waitForExit(of: node) }
        for node in 0..<2 { try cluster.start(node) }
        try await check(ids, at: cluster)
        for node in 0..<2 {
          let log = cluster.log(node)
          #expect(
            log.components(separatedBy: "warning found damaged log entries count=").count == 2,
            "n\(node + 1)"
          )
        }
      }
    }

    @Test func scrubReplacesANodeWithDamagedState() async throws {
      let settings = #""disk": {"flushMilliseconds": 300, "tail": 0, "tailEntries": 2},"#
      try await LiveCluster.run(settings: settings) { cluster in
        try await cluster.makeJob("load", queue: "nobody")
        // The executions are cancelled, so that no start reads them. Their payloads are random, so
        // that compression does not break them up.
        var ids: [String: Bytes] = [:]
        for _ in 0..<60 {
          let noise = Data((0..<4_000).map { _ in UInt8.random(in: 0...255) })
          let payload = Bytes("\"\(noise.base64EncodedString())\"".utf8)
          let answer: EnqueueResponse = try await cluster.write(
            Methods.ExecutionService.enqueue, EnqueueRequest(job: "load", payload: payload))
          let _: Execution = try await cluster.write(
            Methods.ExecutionService.cancelExecution,
            CancelExecutionRequest(execution: answer.execution))
          ids[answer.execution] = payload
        }
        let needles = ids.values.map { Data($0[20..<44]) }
        /// The offsets of the payloads in a table.
        func places(in bytes: Data) -> [Int] {
          needles.compactMap { bytes.range(of: $0)?.lowerBound }.sorted()
        }
        /// The table with the most payloads. Each payload fills a block, and a start reads the
        /// first and the last blocks.
        func table() -> (url: URL, bytes: Data, places: [Int])? {
          let folder = URL(filePath: cluster.data[2] + "/state")
          let files = FileManager.default.enumerator(at: folder, includingPropertiesForKeys: nil)
          let tables = (files?.compactMap { $0 as? URL } ?? []).filter { $0.pathExtension == "sst" }
          return tables.map { url in
            // A compaction may have deleted the table.
            let bytes = (try? Data(contentsOf: url)) ?? Data()
            return (url, bytes, places(in: bytes))
          }.max { $0.places.count < $1.places.count }
        }
        try await eventually("n3 has them in its state", within: .seconds(10)) {
          (table()?.places.count ?? 0) >= 5
        }
        #expect(try await cluster.stop(2, within: .seconds(10)) == 0)
        let before = try await cluster.status().members.first { $0.name == "n3" }
        var damaged = try #require(table())
        damaged.bytes[damaged.places[damaged.places.count / 2]] ^= 1
        try damaged.bytes.write(to: damaged.url)
        try cluster.start(2)
        // No call reads that execution. The scrub finds the damage, and the node exits with
        // EX_DATAERR.
        #expect(try await cluster.exitStatus(of: 2, within: .seconds(20)) == 65)
        #expect(cluster.log(2).contains("cannot verify the state in"))
        try cluster.start(2)
        try await eventually("n3 is a voter again, as a new one", within: .seconds(20)) {
          let own = try await cluster.status().members.filter { $0.name == "n3" }
          return own.count == 1 && own[0].voter && own[0].incarnation != before?.incarnation
        }
        let found = try await cluster.executions(of: "load")
        #expect(found.count == ids.count)
        for execution in found { #expect(execution.payload == ids[execution.id]) }
      }
    }

    private func enqueue(_ count: Int, at cluster: LiveCluster) async throws -> [String] {
      var ids: [String] = []
      for number in 0..<count {
        let payload = Bytes("{\"mark\":\"needle-\(number).\"}".utf8)
        let answer: EnqueueResponse = try await cluster.write(
          Methods.ExecutionService.enqueue, EnqueueRequest(job: "load", payload: payload))
        ids.append(answer.execution)
      }
      return ids
    }

    private func check(_ ids: [String], at cluster: LiveCluster) async throws {
      try await eventually("an answer", within: .seconds(10)) {
        (try? await cluster.status().leader.isEmpty) == false
      }
      let found = try await cluster.executions(of: "load")
      #expect(Set(found.map(\.id)) == Set(ids))
      let payloads = found.map { String(decoding: $0.payload, as: UTF8.self) }.sorted()
      #expect(payloads == (0..<ids.count).map { "{\"mark\":\"needle-\($0).\"}" }.sorted())
    }
  }
}

import Checkers
import Foundation
import Glibc
import TestKit
import Testing
import Units

/// Cuts the power under load, of one node and of all three at once. Each node's data is on its own
/// ext4 file system in a file. The shutdown ioctl of ext4 drops what was not synced and fails every
/// later write and sync. Afterwards everything acknowledged exists exactly once.
///
/// Another test cuts the power at named failpoints, of the node that is stalled there or of all
/// nodes.
///
/// `tools/powercut` makes the file systems and says where they are; without it these tests are
/// skipped.
extension ProcessTests {
  @Suite(.tags(.powerCuts)) struct PowerCutTests {
    static let environment = ProcessInfo.processInfo.environment
    static let base = environment["CARILLON_POWERCUT_DIR"]
    static let rounds = environment["CARILLON_POWERCUT_ROUNDS"].flatMap { Int($0) } ?? 2
    static let seed = Seed.chosen ?? 1
    /// The number of failpoints to cut the power at, or `all`.
    static let points = environment["CARILLON_POWERCUT_POINTS"] ?? "6"
    static let only = environment["CARILLON_FAILPOINTS_ONLY"] ?? ""

    @Test(
      .enabled(if: PowerCutTests.base != nil, "no file systems to cut: tools/powercut makes them"))
    func losesNothingInAPowerCutAtAFailpoint() async throws {
      let base = try #require(PowerCutTests.base)
      let disks = (1...3).map { LoopDisk(base: base, name: "n\($0)") }
      let began = ContinuousClock.now
      let text = PowerCutTests.points
      let maximum = Int(text)
      guard maximum != 0 else { return }
      try #require(maximum != nil || text == "all", "'\(text)' is no number, nor all")
      let points = try await FailpointTests.names().filter { $0.hasPrefix(PowerCutTests.only) }
      var random = SeededGenerator(seed: PowerCutTests.seed)
      let cases = FailpointPlan.powerCuts(at: points, maximum: maximum, &random)
      // One after the other, since both use the same three disks.
      var coverage = try await FailpointCampaign(cases.filter { !$0.isUnderLoad }, disks: disks)
        .runSeparately()
      coverage.add(
        try await FailpointCampaign(cases.filter { $0.isUnderLoad }, disks: disks).runUnderLoad())
      let done = cases.filter { coverage.rows[$0.point]?.done["power"] != nil }
      print(
        "power cuts, seed \(PowerCutTests.seed): at \(done.count) of \(points.count) failpoints, of "
          + "all nodes at \(done.count { $0.isEverywhere }), in "
          + "\((ContinuousClock.now - began).inMilliseconds / 1_000) s")
      let undone = cases.filter { coverage.rows[$0.point]?.done["power"] == nil }
      #expect(undone.isEmpty, "not done: \(undone)")
    }

    @Test(
      .enabled(if: PowerCutTests.base != nil, "no file systems to cut: tools/powercut makes them"))
    func losesNothingInAPowerCut() async throws {
      let base = try #require(PowerCutTests.base)
      guard PowerCutTests.rounds > 0 else { return }
      let disks = (1...3).map { LoopDisk(base: base, name: "n\($0)") }
      var random = SeededGenerator(seed: PowerCutTests.seed)
      var exitReasons: [String] = []
      var kinds: [String: Int] = [:]
      try await LiveCluster.run(
        settings: FailpointCampaign.settings, disks: disks
      ) { cluster in
        try await cluster.makeJob("load", queue: "load")
        let run = LoadRun(cluster, "load", queue: "load")
        let history = try await run.during {
          var samples: [Load.Sample] = []
          for round in 0..<PowerCutTests.rounds {
            let first = UInt64(round + 1) * 100_000
            let load = Task {
              await Load(cluster: cluster, job: "load", padding: 1_024).run(
                rate: 150, for: .seconds(4), first: first)
            }
            try await Task.sleep(for: .milliseconds(800 + Int(random.below(900))))
            // Every second round cuts all nodes. The others cut one node, which is the leader every
            // other time.
            let leader = try await cluster.leader()
            let cut = round % 2 == 0 ? [round % 4 == 0 ? leader : (leader + 1) % 3] : [0, 1, 2]
            kinds[cut.count == 3 ? "all" : round % 4 == 0 ? "leader" : "follower", default: 0] += 1
            for node in cut { try disks[node].cut() }
            var reasons: [String] = []
            for node in cut {
              if let reason = try await exitReason(node, at: cluster) { reasons.append(reason) }
            }
            // The last of three nodes has no majority, so it may never have to write again.
            #expect(
              reasons.count >= min(cut.count, 2),
              "nodes run on failing disks: \(cut.map { crashLines($0, cluster) })")
            exitReasons += reasons
            for node in cut { try await disks[node].powerUp() }
            for node in cut { try cluster.start(node) }
            try await cluster.waitForAllVoters()
            samples += await load.value
          }
          return samples
        }
        print(
          "power cuts, seed \(PowerCutTests.seed): \(PowerCutTests.rounds) rounds, "
            + "\(FailpointCoverage.text(kinds)); \(run.samples.statistics)")
        print("  " + Set(exitReasons).sorted().joined(separator: "\n  "))
        run.check(history)
      }
    }

    private func crashLines(_ node: Int, _ cluster: LiveCluster) -> String {
      let lines = cluster.log(node).split(separator: "\n")
      // A crash prints its cause and its frames after the last record, and without a time.
      let last = lines.lastIndex { $0.contains(" node=") } ?? 0
      return lines.dropFirst(max(0, last - 5)).prefix(80).joined(separator: "\n")
    }

    /// A node that cannot write exits by itself, without a retry. Returns the reason that it
    /// reports, or nil if it had to be killed.
    private func exitReason(_ node: Int, at cluster: LiveCluster) async throws -> String? {
      guard let status = try await cluster.exitStatus(of: node, within: .seconds(10)) else {
        try await cluster.killAndWait(node)
        return nil
      }
      #expect(
        status == 74,
        "n\(node + 1) did not end as it should on a failing disk:\n\(crashLines(node, cluster))"
      )
      let log = cluster.log(node)
      // A compaction met the failed write first.
      if log.split(separator: "\n").last?.contains("RocksDB aborted") ?? false {
        return "RocksDB aborted with an assertion"
      }
      let last = log.split(separator: "\n").last { $0.contains("cannot ") } ?? ""
      #expect(last.contains("Input/output error"), "n\(node + 1): \(log.suffix(400))")
      let from = last.range(of: "cannot ")?.lowerBound ?? last.startIndex
      // Without the paths, which differ.
      return last[from...].split(separator: " ").filter { !$0.hasPrefix("/") }
        .joined(separator: " ")
    }
  }
}

/// A mounted ext4 file system in a file, whose power can be cut.
struct LoopDisk: Sendable {
  let image: String
  let mount: String

  init(base: String, name: String) {
    image = "\(base)/\(name).img"
    mount = "\(base)/\(name)"
  }

  /// EXT4_IOC_SHUTDOWN, _IOR('X', 125, __u32), and its flag for "without flushing the journal"
  /// (linux/fs/ext4/ext4.h).
  private static let shutdown: UInt = 0x8004_587D
  private static let withoutFlush: UInt32 = 2

  func cut() throws {
    let directory = unsafe open(mount, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    try #require(directory >= 0, "cannot open \(mount) (errno \(errno))")
    defer { close(directory) }
    var flag = LoopDisk.withoutFlush
    let result = unsafe ioctl(directory, LoopDisk.shutdown, &flag)
    try #require(result == 0, "cannot shut \(mount) down (errno \(errno))")
  }

  /// Mounts the file system again from the file, as a machine does once its power is back.
  func powerUp() async throws {
    try await LoopDisk.run("umount", [mount])
    try await LoopDisk.run("mount", ["-o", "loop", image, mount])
  }

  private static func run(_ command: String, _ arguments: [String]) async throws {
    let directory = try TemporaryDirectory()
    for attempt in 0..<100 {
      let program = try Program(
        "/usr/bin/env", [command] + arguments, log: directory.path + "/log\(attempt)")
      let status = try await program.exitStatus(within: .seconds(30))
      if status == 0 { return }
      // A process that was just killed may hold files for a moment.
      try #require(attempt < 99, "\(command) \(arguments): \(program.output)")
      try await Task.sleep(for: .milliseconds(50))
    }
  }
}

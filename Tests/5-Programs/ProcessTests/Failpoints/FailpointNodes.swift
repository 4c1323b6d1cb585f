import Foundation
import Glibc
import Messages
import TestKit
import Testing

/// Controls the nodes of a cluster in a failpoint run.
extension LiveCluster {
  /// Arms a failpoint at a running node.
  func arm(_ node: Int, _ setting: String) throws {
    let control = try #require(control)
    let path = "\(control)\(node + 1)/arm"
    try setting.write(toFile: path + ".tmp", atomically: false, encoding: .utf8)
    let result = unsafe rename(path + ".tmp", path)
    try #require(result == 0)
  }

  /// Disarms a failpoint that has not fired.
  func disarm(_ node: Int) throws { try arm(node, "none") }

  func hits(_ node: Int) -> String {
    guard let control else { return "" }
    return (try? String(contentsOfFile: "\(control)\(node + 1)/hits", encoding: .utf8)) ?? ""
  }

  var coverage: FailpointCoverage {
    var coverage = FailpointCoverage()
    for node in 0..<3 { coverage.add(hits(node)) }
    return coverage
  }

  /// Waits until the armed failpoint fires at the node and checks the effect: the exit with the
  /// right status and message, or the stall. Returns false if it does not fire within four times
  /// `limit`.
  ///
  /// Only for a node that was not armed before.
  func waitForFault(
    _ testCase: FailpointCase, at node: Int, within limit: Duration
  ) async throws -> Bool {
    let last = ContinuousClock.now + limit * 4
    while count(testCase, node) == 0 {
      guard ContinuousClock.now < last else { return false }
      try await Task.sleep(for: .milliseconds(5))
    }
    try await check(testCase, at: node)
    return true
  }

  /// How often the node recorded the action in its file of hits.
  func count(_ testCase: FailpointCase, _ node: Int) -> Int {
    hits(node).split(separator: "\n").count {
      $0.hasPrefix("\(testCase.recordedAction) \(testCase.point) ")
    }
  }

  func check(_ testCase: FailpointCase, at node: Int) async throws {
    switch testCase.action {
    case .stall:
      try await Task.sleep(for: .milliseconds(FailpointCase.stall))
      #expect(isRunning(node), "\(testCase): the node ended")
    case .kill:
      #expect(try await exitStatus(of: node, within: .seconds(5)) == 128 + SIGKILL, "\(testCase)")
    case .error:
      let sentence = "failpoint \(testCase.point) injected a failure"
      if FailpointPlan.survivable.contains(testCase.point) {
        try await eventually("\(testCase): the error is logged", within: .seconds(10)) {
          log(node).contains(sentence)
        }
        #expect(isRunning(node), "\(testCase): the node ended")
      } else {
        // A disk error is final: the process reports it and exits without a retry.
        #expect(try await exitStatus(of: node, within: .seconds(5)) == 74, "\(testCase)")
        #expect(log(node).contains(sentence), "\(testCase)")
      }
    case .power: try await cutPower(testCase, at: node)
    }
  }

  /// Cuts the power of the node, or of all nodes, while the node is stalled at the failpoint. Then
  /// the disks return with what was synced. Restarts the other nodes; the caller restarts this one.
  private func cutPower(_ testCase: FailpointCase, at node: Int) async throws {
    #expect(isRunning(node), "\(testCase): the node ended before its power went")
    let others = (0..<3).filter { testCase.isEverywhere && $0 != node && isRunning($0) }
    // Cuts the disks first: a killed process alone loses nothing, since the kernel still writes its
    // unsynced data.
    for index in [node] + others { try disks[index].cut() }
    for index in [node] + others { try await killAndWait(index) }
    for index in [node] + others { try await disks[index].powerUp() }
    try note("power \(testCase.point) 1", at: node)
    for index in others { try start(index) }
  }

  /// Adds a line to the node's file of hits, as if the node had written it.
  private func note(_ line: String, at node: Int) throws {
    let path = "\(try #require(control))\(node + 1)/hits"
    let file = try #require(FileHandle(forWritingAtPath: path))
    defer { try? file.close() }
    try file.seekToEnd()
    try file.write(contentsOf: Data("\(line)\n".utf8))
  }

  /// Sends SIGKILL and waits for the exit.
  func killAndWait(_ node: Int) async throws {
    kill(node)
    try await waitForExit(of: node)
  }

  /// Flips a bit in the newest occurrence of the text in the node's log.
  func flipBody(_ text: String, at node: Int) throws {
    let folder = "\(data[node])/log"
    for name in try FileManager.default.contentsOfDirectory(atPath: folder).sorted().reversed()
    where name.hasSuffix(".seg") && !name.hasPrefix("spare") {
      let file = try #require(FileHandle(forUpdatingAtPath: "\(folder)/\(name)"))
      defer { try? file.close() }
      let bytes = try #require(try file.readToEnd())
      guard let index = bytes.range(of: Data(text.utf8), options: .backwards) else { continue }
      try file.seek(toOffset: UInt64(index.lowerBound))
      try file.write(contentsOf: [bytes[index.lowerBound] ^ 1])
      return try file.synchronize()
    }
    Issue.record("\(text) is not in the log of n\(node + 1)")
  }

  /// Flips a bit in each block of a file of a node, so that no copy in it is whole.
  func flip(_ file: String, at node: Int) throws {
    let path = "\(data[node])/\(file)"
    var bytes = try Data(contentsOf: URL(filePath: path))
    try #require(!bytes.isEmpty, "\(path) is empty")
    for index in stride(from: min(20, bytes.count - 1), to: bytes.count, by: 4_096) {
      bytes[index] ^= 1
    }
    try bytes.write(to: URL(filePath: path))
  }

  /// Starts the node if it does not run, and waits until all three are up.
  func restartAndWait(_ node: Int) async throws {
    if !isRunning(node) { try start(node) }
    try await waitForAllVoters()
  }

  func transfer(to node: Int) async {
    do {
      let _: TransferLeadershipResponse = try await write(
        Methods.ClusterService.transferLeadership,
        TransferLeadershipRequest(member: "n\(node + 1)"))
    } catch { print("leadership to n\(node + 1): \(error)") }
  }
}

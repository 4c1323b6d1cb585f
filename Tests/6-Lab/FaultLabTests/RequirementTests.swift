import GRPC
import Glibc
import TestKit
import Testing
import Units

@testable import FaultLab

/// Checks that a run makes before it starts, and which exit statuses of its nodes it accepts.
@Suite(.tags(.waits)) struct RequirementTests {
  private let directory: TemporaryDirectory
  private var folder: String { directory.path }

  init() throws { directory = try TemporaryDirectory() }

  @Test func refusesAStockClientWithoutItsPrograms() throws {
    let scenario = try Scenario(
      parsing: "tries 1\nload enqueue 5/s\nload stock 5/s", path: "dir/some.scenario")
    var options = LabOptions()
    options.stockClient = "/bin/true"
    func refusal() -> String {
      do {
        try StockClient.check(scenario, options)
        return ""
      } catch { return error.code == .unavailable ? error.description : "\(error.code)" }
    }
    #expect(refusal().hasPrefix("dir/some.scenario, line 3: 'load stock' needs stock Python gRPC"))
    options.python = "/nowhere/python"
    #expect(refusal().hasSuffix("program /nowhere/python not found"))
    options.python = "/bin/true"
    #expect(refusal().isEmpty)
    options.stockClient = "/nowhere/stock-client"
    #expect(refusal().hasSuffix("/nowhere/stock-client not found"))
    options.python = nil
    let without = try Scenario(parsing: "load enqueue 5/s", path: "some.scenario")
    #expect(throws: Never.self) { try StockClient.check(without, options) }
  }

  @Test func reportsAHostThatCannotBeResolved() {
    #expect(System.resolveError(ofHost: "127.0.0.1") == nil)
    #expect(System.resolveError(ofHost: "::1") == nil)
    #expect(System.resolveError(ofHost: "nowhere.invalid") != nil)
  }

  private func node() throws -> LabNode {
    try System.write(
      "#!/bin/sh\nif [ $1 = kill ]; then kill -9 $$; fi\nif [ $1 = wait ]; then sleep 600; fi\n"
        + "if [ $1 = stall ]; then\n  echo stall log.synced 1 >>\"$CARILLON_FAILPOINT_CONTROL/hits\"\n"
        + "  exit 0\nfi\nexit $1\n", to: "\(folder)/program")
    try System.run(["chmod", "+x", "\(folder)/program"])
    let address = Address(host: "127.0.0.1", port: 1)
    return LabNode(
      name: "n1", listen: address, advertised: address,
      disk: try LabDisk(.plain, folder: "\(folder)/n1"), binary: "\(folder)/program",
      logPath: "\(folder)/log")
  }

  private func run(_ node: LabNode, _ how: String) throws {
    try node.start([], [how], environment: [:], network: -1, ledger: nil)
    for _ in 0..<60_000 where node.pid != nil && node.reap() == nil {
      System.pause(.milliseconds(1))
    }
  }

  @Test(arguments: [
    ("log.synced:2=kill", "kill", true), ("log.synced:2=kill", "74", false),
    ("log.synced:2=kill", "1", false), ("log.synced:2=kill", "0", false),
    ("log.synced=error", "74", true), ("log.synced=error", "kill", false),
    ("log.synced=stall:5", "stall", true), ("log.synced:3=stall:5", "stall", true),
    ("log.synced=stall:5", "0", false), ("log.written=stall:5", "stall", false),
  ])
  func failpointTookEffectIfTheNodeEndedOrStalled(
    _ arming: String, _ end: String, _ tookEffect: Bool
  ) throws {
    let node = try node()
    node.arm(failpoint: arming)
    try run(node, end)
    // A later start without a failpoint does not change the result.
    try run(node, "kill")
    let missed = ["failpoint \(arming) of n1 never fired, so the fault had no effect"]
    #expect(node.removeMissed() == (tookEffect ? [] : missed))
    #expect(node.removeMissed().isEmpty)
  }

  @Test func ownKillIsNoEffectOfAFailpoint() throws {
    let node = try node()
    node.arm(failpoint: "log.synced=kill")
    #expect(
      node.removeMissed() == [
        "failpoint log.synced=kill of n1 was never armed, because the node was not started afterwards"
      ])
    node.arm(failpoint: "log.synced=kill")
    try node.start([], ["wait"], environment: [:], network: -1, ledger: nil)
    node.kill()
    #expect(node.removeMissed().count == 1)
  }

  @Test func comparesProgramsThroughLinks() throws {
    let node = try node()
    try System.run(["ln", "-s", folder, "\(folder)/link"])
    try node.start([], ["wait"], environment: [:], network: -1, ledger: nil)
    defer { node.kill() }
    let shell = System.target(of: "/proc/\(node.pid ?? 0)/exe") ?? ""
    #expect(System.isSame("/proc/\(node.pid ?? 0)/exe", shell))
    #expect(System.isSame("\(folder)/link/program", "\(folder)/program"))
    #expect(!System.isSame("\(folder)/program", shell))
    #expect(!System.isSame("\(folder)/nowhere", "\(folder)/nowhere"))
  }

  @Test func excusesOnlyExitStatusesThatAFaultExplains() throws {
    let node = try node()
    func start(_ failpoint: String?, excused: Set<Int32> = []) throws {
      node.failpoint = failpoint
      try node.start([], ["0"], environment: [:], network: -1, ledger: nil, excused: excused)
      while node.pid != nil, node.reap() == nil { System.pause(.milliseconds(1)) }
    }
    for (failpoint, statuses) in [
      ("log.synced=kill", [137]), ("log.synced=error", [74]), ("log.synced=stall:5", []),
      (nil, []),
    ] as [(String?, [Int32])] {
      try start(failpoint)
      let all: [Int32] = [0, 1, 65, 67, 74, 137, 139]
      #expect(all.filter { node.isExcused($0) } == statuses, "\(failpoint ?? "none")")
    }
    node.mayEnd(with: [74])
    #expect(node.isExcused(74))
    try start(nil)
    #expect(!node.isExcused(74))
    try start(nil, excused: [74])
    #expect(node.isExcused(74))
    // Damaged files excuse these statuses at every later start, until the files are gone.
    node.markDamaged()
    try start(nil)
    #expect(node.isExcused(65) && node.isExcused(74) && !node.isExcused(139))
    node.markUndamaged()
    #expect(!node.isExcused(65))
  }

  @Test func keepsTheStatusOfANodeThatEndedBeforeItsKill() throws {
    let node = try node()
    try node.start([], ["9"], environment: [:], network: -1, ledger: nil)
    // Waits until the process is a zombie whose status nobody has read.
    while System.startTime(of: node.pid ?? 0) != nil { System.pause(.milliseconds(1)) }
    node.kill()
    #expect(node.pid == nil)
    #expect(node.removeEnds().map(\.status) == [9])
    #expect(node.removeEnds().isEmpty)
  }

  @Test func judgesAnEndByTheFaultsOfItsOwnStart() throws {
    let node = try node()
    for excused in [[74], [], [74]] as [Set<Int32>] {
      try node.start([], ["74"], environment: [:], network: -1, ledger: nil, excused: excused)
      while System.startTime(of: node.pid ?? 0) != nil { System.pause(.milliseconds(1)) }
      node.kill()
    }
    #expect(node.removeEnds().map(\.isExcused) == [true, false, true])
  }

  @Test func nodesKilledTogetherDidNotEndByThemselves() throws {
    let nodes = try (0..<3).map { _ in try node() }
    for node in nodes { try node.start([], ["wait"], environment: [:], network: -1, ledger: nil) }
    LabNode.kill(nodes)
    #expect(nodes.allSatisfy { $0.pid == nil })
    #expect(nodes.flatMap { $0.removeEnds() }.isEmpty)
  }

  @Test func emptiesADiskOrThrows() throws {
    defer { System.remove(folder) }
    let node = try node()
    try System.makeDirectory("\(node.data)/log")
    try System.write("x", to: "\(node.data)/log/1")
    try node.disk.empty()
    #expect(!System.exists(node.data))
    try node.disk.empty()
    // Linux accepts no path of 4,096 bytes, so not even root can remove the data in this folder.
    var deep = folder
    while deep.utf8.count < 4_091 {
      deep += "/" + String(repeating: "d", count: min(200, 4_094 - deep.utf8.count))
    }
    let disk = try LabDisk(.plain, folder: deep)
    let error = #expect(throws: LabError.self) { try disk.empty() }
    #expect(error?.code == .system)
  }

  @Test func checksThatAFileIsWritableWithoutChangingIt() throws {
    let error = #expect(throws: LabError.self) {
      try System.mustBeWritable("\(folder)/nowhere/page.html")
    }
    #expect(error?.code == .cannotCreate)
    try System.mustBeWritable("\(folder)/page.html")
    #expect(!System.exists("\(folder)/page.html"))
    try System.write("kept", to: "\(folder)/history")
    try System.mustBeWritable("\(folder)/history")
    #expect(System.text("\(folder)/history") == "kept")
  }
}

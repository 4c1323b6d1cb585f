import Foundation
import Glibc
import NetworkTestKit
import TestKit
import Testing

/// Saves a backup or restores it with `clusterctl`, which is killed, stalled, given an error or
/// left without power at each step. Afterwards the same command must work.
extension FailpointCampaign {
  func runBackup(_ testCase: FailpointCase) async throws -> FailpointCoverage {
    let directory = try TemporaryDirectory()
    let address = try #require(try await Ports.free(1).first)
    let node = try Program(
      Products.clusterd, ["--listen", "\(address)", "--data", directory.path + "/d", "--found"],
      log: directory.path + "/log")
    defer { node.kill(SIGKILL) }
    // The backup lies on the disk that loses power; the cluster's data does not.
    let index = disks.first.map { "\($0.mount)/backup" } ?? directory.path + "/b"
    try? FileManager.default.removeItem(atPath: index)
    try FileManager.default.createDirectory(atPath: index, withIntermediateDirectories: true)
    let file = index + "/b.carillon"
    let control = directory.path + "/control"
    try FileManager.default.createDirectory(atPath: control, withIntermediateDirectories: true)
    let save = ["snapshot", "save", file, "--endpoint", "\(address)"]
    let restore = [
      "snapshot", "restore", file, "--data", index + "/r", "--name", "r1", "--address",
      "\(address)",
    ]
    var (first, second) = (save, [String]())
    let run = BackupRun(directory: directory.path, control: control, disk: disks.first)
    if case .restore = FailpointPlan.triggers[testCase.point] {
      let saved = try await run.runToEnd(save)
      #expect(saved.status == 0, "\(testCase): \(saved.output)")
      (first, second) = (restore, restore)
    }
    let armed = try await run.runArmed(first, testCase)
    switch testCase.action {
    case .kill, .power: #expect(armed.status == 128 + SIGKILL, "\(testCase): \(armed.output)")
    case .error:
      #expect(armed.status == 74, "\(testCase): \(armed.output)")
      #expect(
        armed.output.contains("failpoint \(testCase.point) injected"),
        "\(testCase): \(armed.output)")
    case .stall: #expect(armed.status == 0, "\(testCase): \(armed.output)")
    }
    // Nobody synced the entry of this directory, so a power cut may have removed it.
    try FileManager.default.createDirectory(atPath: index, withIntermediateDirectories: true)
    if FileManager.default.fileExists(atPath: file) {
      // A file with the final name is complete: it is renamed only after all of it is synced.
      let whole = try await run.runToEnd(["snapshot", "inspect", file])
      #expect(whole.status == 0, "\(testCase): \(whole.output)")
    }
    if second.isEmpty {
      let again = index + "/again.carillon"
      let done = try await run.runToEnd(
        ["snapshot", "save", again, "--endpoint", "\(address)"])
      #expect(done.status == 0, "\(testCase): \(done.output)")
    } else if testCase.action != .stall {
      // The restore succeeds, or was complete already and is refused, since the directory has an
      // owner.
      let done = try await run.runToEnd(second)
      #expect(done.status == 0 || done.output.contains("owns"), "\(testCase): \(done.output)")
      // The directory is complete and holds no staged files.
      let files = try FileManager.default.contentsOfDirectory(atPath: index + "/r")
      #expect(
        Set(files).isSuperset(of: ["identity", "log", "origin", "state"]), "\(testCase): \(files)")
      #expect(!files.contains("staged"), "\(testCase)")
    }
    try? FileManager.default.removeItem(atPath: index)
    var coverage = FailpointCoverage()
    coverage.add(run.hits)
    return coverage
  }
}

/// Runs `clusterctl` with or without an armed failpoint.
private struct BackupRun {
  let directory: String
  let control: String
  let disk: LoopDisk?

  var hits: String { (try? String(contentsOfFile: control + "/hits", encoding: .utf8)) ?? "" }

  func runToEnd(_ arguments: [String]) async throws -> (status: Int32?, output: String) {
    let program = try start(arguments, nil)
    return (try await program.exitStatus(within: .seconds(20)), program.output)
  }

  func runArmed(
    _ arguments: [String], _ testCase: FailpointCase
  ) async throws -> (status: Int32?, output: String) {
    let program = try start(arguments, testCase)
    if testCase.action == .power {
      let disk = try #require(disk)
      try await eventually("\(testCase): reached", within: .seconds(10)) {
        hits.contains("\(testCase.recordedAction) \(testCase.point) ")
      }
      try disk.cut()
      program.kill(SIGKILL)
      let status = try await program.exitStatus(within: .seconds(5))
      try await disk.powerUp()
      try (hits + "power \(testCase.point) 1\n").write(
        toFile: control + "/hits", atomically: false, encoding: .utf8)
      return (status, program.output)
    }
    return (try await program.exitStatus(within: .seconds(20)), program.output)
  }

  private func start(_ arguments: [String], _ armed: FailpointCase?) throws -> Program {
    var environment = ["CARILLON_FAILPOINT_CONTROL": control]
    if let armed { environment["CARILLON_FAILPOINT"] = armed.setting }
    return try Program(
      Products.clusterctl, arguments, environment: environment,
      log: directory + "/out-\(UUID().uuidString.prefix(8))")
  }
}

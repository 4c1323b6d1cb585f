import Checkers
import Foundation
import Glibc
import Messages
import NetworkTestKit
import Synchronization
import TestKit
import Testing
import Units

/// Kills, stalls or gives an error to real processes at every failpoint. Afterwards everything
/// acknowledged exists exactly once.
///
/// `tools/failpoints` kills at each point (`CARILLON_FAILPOINTS=each`), or takes every action at
/// each (`all`). Without it a run reaches every point and takes actions at points that
/// `CARILLON_SEED` selects. A `sample` has fewer of those, and need not reach the other points.
extension ProcessTests {
  @Suite(.tags(.failpoints)) struct FailpointTests {
    static let environment = ProcessInfo.processInfo.environment
    static let extent = FailpointExtent(rawValue: environment["CARILLON_FAILPOINTS"] ?? "")
    /// Limits the run to points with this prefix.
    static let only = environment["CARILLON_FAILPOINTS_ONLY"] ?? ""
    static let seed = Seed.chosen ?? 1

    @Test func losesNothingAtAnyFailpoint() async throws {
      let began = ContinuousClock.now
      let points = try await FailpointTests.names()
      let unknown = points.filter {
        FailpointPlan.triggers[$0] == nil && !FailpointPlan.ofConversion.contains($0)
      }
      #expect(unknown.isEmpty, "in no plan: \(unknown.joined(separator: " "))")
      let only = FailpointTests.only
      let planned = points.filter { FailpointPlan.triggers[$0] != nil && $0.hasPrefix(only) }
      let extent = try #require(FailpointTests.extent, "CARILLON_FAILPOINTS: sample, each or all")
      var random = SeededGenerator(seed: FailpointTests.seed)
      let cases = FailpointPlan.cases(of: planned, extent, &random)
      // Both mostly wait, so two clusters run at a time.
      async let founded = FailpointCampaign(cases.filter { !$0.isUnderLoad }).runSeparately()
      let loaded = try await FailpointCampaign(cases.filter { $0.isUnderLoad }).runUnderLoad()
      var coverage = try await founded
      coverage.add(loaded)
      let wanted = extent == .sample ? cases.map(\.point) : only.isEmpty ? points : planned
      print(
        "failpoints, seed \(FailpointTests.seed): \(cases.count) cases in "
          + "\((ContinuousClock.now - began).inMilliseconds / 1_000) s, "
          + "\(FailpointCoverage.text(coverage.kinds)); hits at least, and what was done\n"
          + coverage.lines(wanted))
      let missed = wanted.filter { coverage.rows[$0] == nil }
      #expect(missed.isEmpty, "never reached: \(missed.joined(separator: " "))")
      let undone = cases.filter { coverage.rows[$0.point]?.done[$0.action.rawValue] == nil }
      #expect(undone.isEmpty, "not done: \(undone)")
      if only.isEmpty {
        let kinds = extent == .each ? [.kill] : FailpointCase.Action.anywhere
        for kind in kinds { #expect(coverage.kinds[kind.rawValue] != nil, "no \(kind)") }
      }
    }

    /// All failpoints, as the program itself lists them.
    static func names() async throws -> [String] {
      let directory = try TemporaryDirectory()
      let address = try #require(try await Ports.free(1).first)
      let program = try Program(
        Products.clusterd,
        ["--listen", "\(address)", "--data", directory.path + "/d", "--found"],
        environment: ["CARILLON_FAILPOINT": "all=names"], log: directory.path + "/log")
      #expect(try await program.exitStatus(within: .seconds(10)) == 64)
      let listStart = try #require(program.output.range(of: "the names are "))
      let names = program.output[listStart.upperBound...].prefix { !$0.isNewline }
      return names.split(separator: " ").map(String.init)
    }
  }
}

extension FailpointCase {
  /// Whether the case belongs to the one long run of a cluster under load.
  var isUnderLoad: Bool {
    switch FailpointPlan.triggers[point] {
    case .load, .vote, .transfer, .restart, .receiver, .sender: true
    default: false
    }
  }
}

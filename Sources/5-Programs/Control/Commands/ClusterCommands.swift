internal import ArgumentParser
internal import Messages
internal import Units

struct ClusterGroup: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "cluster", abstract: "Check the cluster's consistency, or confirm its time.",
    subcommands: [ClusterCheck.self, ClusterConfirmTime.self])
}

struct ClusterCheck: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "check", abstract: "Check that all nodes have the same state.",
    discussion: """
      Writes a marker to the replicated log. When a node reaches the marker, it reports a \
      digest of everything that it has applied and, with --full, of all its stored data. A node \
      that differs from the majority stops participating in the cluster.

      Exits with status 1 if a node differs or does not report.

      Examples:
        clusterctl cluster check
        clusterctl cluster check --full --timeout 30m
      """)

  @OptionGroup var global: GlobalOptions
  @Flag(help: "Also compare the stored data. Each node has to read its entire state.")
  var full = false

  func run(on cluster: Cluster) async throws {
    let timeout = full && cluster.limit == nil ? TimeSpan.minutes(10) : cluster.timeout
    let answer: CheckConsistencyResponse = try await cluster.change(
      Methods.ClusterService.checkConsistency, CheckConsistencyRequest(full: full),
      timeout: timeout)
    Printer(format: cluster.output).object(
      answer, name: answer.consistent ? "consistent" : "not consistent"
    ) {
      let summary =
        answer.consistent
        ? "all \(answer.digests.count) members have the same state at log entry"
        : "not all members reported the same state at log entry"
      return ["\(summary) \(NumberText.grouped(answer.index))"] + table(answer).lines
    }
    guard answer.consistent else {
      let names = answer.digests.filter { !$0.equal }.map { "\($0.node) \($0.note)" }
      throw Problem(names.joined(separator: ", "), status: .failed)
    }
  }

  private func table(_ answer: CheckConsistencyResponse) -> Table {
    var columns: [Table.Column] = [.init("NODE"), .init("EQUAL"), .init("DIGEST")]
    if full { columns.append(.init("CONTENTS")) }
    var table = Table(columns)
    for nodeDigest in answer.digests {
      var row = [
        nodeDigest.node, nodeDigest.equal ? "yes" : nodeDigest.note, Self.hex(nodeDigest.digest),
      ]
      if full { row.append(Self.hex(nodeDigest.contents)) }
      table.add(row)
    }
    return table
  }

  private static func hex(_ bytes: Bytes) -> String {
    guard !bytes.isEmpty else { return "–" }
    return bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }
}

struct ClusterConfirmTime: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "confirm-time", abstract: "Make the cluster follow the nodes' clocks at once.",
    discussion: """
      Run this after the clocks have jumped and are now correct. If the cluster's time moves \
      forward, timeouts and retention apply as after an outage. If it moves back, schedules and \
      timers continue from the corrected time, and scheduled times that have already run are skipped.

      Examples:
        clusterctl cluster confirm-time --dry-run
        clusterctl cluster confirm-time --yes
      """)

  @OptionGroup var global: GlobalOptions
  @OptionGroup var confirmation: Confirmation
  @Flag(help: "Show how the cluster's time would change, without changing it.")
  var dryRun = false

  func run(on cluster: Cluster) async throws {
    let method = Methods.ClusterService.confirmTime
    var answer: ConfirmTimeResponse = try await cluster.change(
      method, ConfirmTimeRequest(validateOnly: true))
    if !dryRun {
      try confirmation.ask(change(answer))
      answer = try await cluster.change(method, ConfirmTimeRequest())
    }
    Printer(format: cluster.output).object(answer, name: text(answer.time)) {
      [(dryRun ? "would " : "") + change(answer)]
    }
  }

  private func change(_ answer: ConfirmTimeResponse) -> String {
    "set the cluster's time from \(text(answer.previousTime)) to \(text(answer.time))"
  }

  private func text(_ time: Instant?) -> String {
    TimeText.utc(Instant(seconds: time?.seconds ?? 0))
  }
}

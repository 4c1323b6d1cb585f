import Units

/// The measured client's latencies during one workload, and its baseline latencies just before.
struct NeighbourRow: Sendable {
  var habit: String
  var alone: Latencies
  var beside: Latencies
  var leaderChanges: UInt64
  /// The error of the workload itself, if it failed.
  var habitError: String?

  var enqueueRatio: Double { beside.enqueue.p99 / max(alone.enqueue.p99, 0.001) }
  var lifecycleRatio: Double { beside.life.p99 / max(alone.life.p99, 0.001) }

  /// Returns the limits that this result violates. A median may be at most `limit` times the
  /// baseline; medians are compared because a busy machine affects them less than the tail. Medians
  /// below ten milliseconds are always accepted. No enqueue may take more than `maxSeconds`.
  func faults(limit: Double?, maxSeconds: Double?, changes: UInt64) -> [String] {
    var faults: [String] = []
    if let maxSeconds, beside.enqueue.slowest > maxSeconds * 1_000 {
      faults.append("an enqueue took \(beside.enqueue.slowest.rounded(to: 0)) ms")
    }
    if leaderChanges > changes { faults.append("the leader changed \(leaderChanges) times") }
    // A permitted change of leader ends streams, so errors are expected then.
    if leaderChanges == 0 {
      if let error = alone.firstError ?? beside.firstError {
        faults.append("a call failed: \(error)")
      }
      if let habitError { faults.append("the workload itself failed: \(habitError)") }
    }
    guard let limit else { return faults }
    for (what, alone, beside) in [
      ("enqueue", alone.enqueue.p50, beside.enqueue.p50),
      ("enqueue-to-completion", alone.life.p50, beside.life.p50),
    ] where beside > 10 && beside > alone * limit {
      faults.append(
        """
        the median \(what) latency was \(beside.rounded(to: 1)) ms, against a baseline of \
        \(alone.rounded(to: 1)) ms
        """
      )
    }
    return faults
  }
}

struct NeighboursReport: Sendable {
  var rows: [NeighbourRow]

  static let head = [
    "beside", "enqueue p50 ms", "p99 ms", "slowest ms", "× p99", "life p50 ms", "p99 ms",
    "slowest ms", "× p99", "leader changes", "errors",
  ]

  var table: String {
    var lines = [NeighboursReport.head]
    for row in rows {
      lines.append(NeighboursReport.cells("(nothing)", row.alone, nil))
      lines.append(NeighboursReport.cells(row.habit, row.beside, row))
    }
    var widths = lines[0].indices.map { column in lines.map { $0[column].count }.max() ?? 0 }
    // Use the same width for all workloads, so that the rows of several runs line up in one table.
    widths[0] = Workloads.all.map(\.name.count).reduce(widths[0], max)
    return lines.map { line in
      line.enumerated().map { column, cell in
        let space = String(repeating: " ", count: widths[column] - cell.count)
        return column == 0 ? cell + space : space + cell
      }.joined(separator: "  ")
    }.joined(separator: "\n")
  }

  private static func cells(_ name: String, _ seen: Latencies, _ row: NeighbourRow?) -> [String] {
    [
      name, seen.enqueue.p50.rounded(to: 2), seen.enqueue.p99.rounded(to: 2),
      seen.enqueue.slowest.rounded(to: 0), row.map { $0.enqueueRatio.rounded(to: 1) } ?? "",
      seen.life.p50.rounded(to: 2), seen.life.p99.rounded(to: 2), seen.life.slowest.rounded(to: 0),
      row.map { $0.lifecycleRatio.rounded(to: 1) } ?? "", row.map { "\($0.leaderChanges)" } ?? "",
      "\(seen.errors)",
    ]
  }

  var json: String {
    let rows = rows.map { row in
      "{\"beside\":\"\(row.habit)\",\"alone\":\(NeighboursReport.json(row.alone)),"
        + "\"disturbed\":\(NeighboursReport.json(row.beside)),"
        + "\"enqueue_p99_ratio\":\(row.enqueueRatio.rounded(to: 2)),"
        + "\"life_p99_ratio\":\(row.lifecycleRatio.rounded(to: 2)),"
        + "\"leader_changes\":\(row.leaderChanges)}"
    }
    return "{\"rows\":[\(rows.joined(separator: ","))]}"
  }

  private static func json(_ seen: Latencies) -> String {
    "{\"enqueue\":\(json(seen.enqueue)),\"life\":\(json(seen.life)),\"errors\":\(seen.errors)}"
  }

  private static func json(_ latency: Latency) -> String {
    "{\"p50_ms\":\(latency.p50.rounded(to: 2)),\"p99_ms\":\(latency.p99.rounded(to: 2)),"
      + "\"slowest_ms\":\(latency.slowest.rounded(to: 2))}"
  }
}

/// The medians of all runs and, if a peer system ran too, Carillon's results divided by the peer's.
struct Report {
  var runs: [Statistics] = []
  var ratios: [Statistics] = []

  /// - Parameter repeats: the runs of each setting and system. Carillon's come before the peer's.
  init(_ repeats: [[Statistics]]) {
    runs = repeats.compactMap { Statistics.median(of: $0) }
    guard let ours = runs.first?.system else { return }
    for run in runs where run.system == ours {
      let peer = runs.first {
        $0.system != ours && $0.work == run.work && $0.clients == run.clients
          && $0.payloadBytes == run.payloadBytes
      }
      if let peer { ratios.append(run.ratios(to: peer)) }
    }
  }

  var json: String {
    let runs = runs.map { $0.json(digits: 1) }.joined(separator: ",")
    let ratios = ratios.map { $0.json(digits: 3) }.joined(separator: ",")
    return "{\"runs\":[\(runs)],\"ratios\":[\(ratios)]}"
  }

  var table: String {
    var lines = [
      [
        "system", "work", "clients", "payload", "ops/s", "p50 µs", "p99 µs", "CPU µs/op",
        "flushes/op", "later µs/op", "load µs/op",
      ]
    ]
    lines += runs.map { Report.cells($0, digits: 0, finer: 1) }
    lines += ratios.map { Report.cells($0, digits: 2, finer: 2) }
    let widths = lines[0].indices.map { column in lines.map { $0[column].count }.max() ?? 0 }
    return lines.map { line in
      var text = ""
      for (column, cell) in line.enumerated() {
        let space = String(repeating: " ", count: widths[column] - cell.count)
        // Align text to the left and numbers to the right.
        text += (column < 2 ? cell + space : space + cell) + "  "
      }
      return text.trimmingSuffix { $0 == " " }
    }.joined(separator: "\n")
  }

  private static func cells(_ statistics: Statistics, digits: Int, finer: Int) -> [String] {
    [
      statistics.system, statistics.work, "\(statistics.clients)", "\(statistics.payloadBytes)",
      statistics.operationsPerSecond.rounded(to: digits),
      statistics.p50Microseconds.rounded(to: digits),
      statistics.p99Microseconds.rounded(to: digits),
      statistics.cpuMicrosecondsPerOperation.rounded(to: finer),
      statistics.flushesPerOperation?.rounded(to: 3) ?? "-",
      statistics.laterMicrosecondsPerOperation?.rounded(to: finer) ?? "-",
      statistics.loadMicrosecondsPerOperation.rounded(to: finer),
    ]
  }
}

extension String {
  func trimmingSuffix(while isTrimmed: (Character) -> Bool) -> String {
    var text = self
    while let last = text.last, isTrimmed(last) { text.removeLast() }
    return text
  }
}

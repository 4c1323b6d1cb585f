internal import Messages
internal import Units

extension RunReport {
  /// The report as a human-readable table.
  public var table: String {
    var rows: [(String, String)] = [
      ("scenario", scenario.name + (scenario.about.isEmpty ? "" : ": \(scenario.about)")),
      ("tries", "\(statistics.tries), seed \(seed)"),
      (
        "operations",
        "\(statistics.operations), \(statistics.acknowledged) acknowledged, p50 "
          + "\(RunReport.text(statistics.latencyP50)) ms, p99 "
          + "\(RunReport.text(statistics.latencyP99)) ms, slowest "
          + "\(RunReport.text(statistics.slowest)) ms"
      ),
      (
        "write gap",
        "p50 \(RunReport.text(statistics.value(.gapP50))) ms, p99 "
          + "\(RunReport.text(statistics.value(.gapP99))) ms, max "
          + "\(RunReport.text(statistics.value(.gapMax))) ms"
      ),
      ("client errors", "\(statistics.clientErrors)"),
      (
        "lost, doubled",
        "\(RunReport.number(statistics.lost)), \(RunReport.number(statistics.doubled))"
      ),
    ]
    if let gap = statistics.startGap { rows.append(("start gap", "\(RunReport.text(gap)) ms")) }
    if statistics.leases > 0 {
      rows.append(
        ("leases", "\(statistics.leases), \(RunReport.number(statistics.leasesLost)) lost"))
    }
    if let due = statistics.due {
      rows.append(
        (
          "scheduled runs",
          """
          \(due), \(RunReport.number(statistics.missed)) missed, lateness p99 \
          \(RunReport.text(statistics.lateP99)) ms, max \(RunReport.text(statistics.lateMax)) \
          ms (until logged: p99 \(RunReport.text(statistics.decidedLateP99)) ms)
          """
        ))
    }
    rows.append(
      (
        "leader",
        "\(RunReport.number(statistics.leaderChanges)) unexpected changes, settled within "
          + (statistics.leaderMax.map { "\(RunReport.text($0)) ms" } ?? "– (no leader)")
      ))
    rows.append(
      (
        "checkers",
        checkers.map { "\($0.name) \(RunReport.verdictText($0.verdict))" }.joined(separator: ", ")
      ))
    if let consumers { rows.append(("consumers", "\(consumers)")) }
    if !draws.isEmpty { rows.append(("random faults", drawn)) }
    for note in notes { rows.append(("note", note)) }
    let width = rows.map(\.0.count).max() ?? 0
    var lines = rows.map { name, value in
      name + String(repeating: " ", count: width + 2 - name.count) + value
    }
    for limit in brokenLimits {
      let unit = limit.statistic.isTime ? " ms" : ""
      lines.append(
        """
        LIMIT  \(limit.statistic.rawValue) is \(RunReport.text(limit.was))\(unit), but the \
        limit is \(RunReport.text(limit.maximum))\(unit)
        """)
    }
    for violation in violations.prefix(10) { lines.append("BROKEN \(violation)") }
    if violations.count > 10 { lines.append("       and \(violations.count - 10) more") }
    for failure in failures.prefix(5) { lines.append("FAILED \(failure)") }
    for error in errors { lines.append("error  \(error.count) × \(error.text)") }
    lines.append(hasPassed ? "PASSED" : "FAILED")
    return lines.joined(separator: "\n")
  }

  /// The random faults that were drawn, by kind. Some have no effect, such as a cut of an idle
  /// link.
  var drawn: String {
    draws.map { name, draw in
      "\(name) \(draw.drawn)"
        + (draw.effective < draw.drawn ? " (\(draw.effective) took effect)" : "")
    }.joined(separator: ", ")
  }

  private static func verdictText(_ verdict: Verdict) -> String {
    switch verdict {
    case .holds: "ok"
    case .broken(let count): "BROKEN (\(count))"
    case .undecided(let count): "\(count) undecided"
    case .notAsked: "not checked"
    }
  }

  /// Formats a value with one decimal, or as – if it was not measured.
  static func text(_ value: Double?) -> String {
    guard let value else { return "–" }
    let tenths = Int((value.magnitude * 10).rounded())
    let sign = value < 0 && tenths > 0 ? "-" : ""
    return sign + (tenths % 10 == 0 ? "\(tenths / 10)" : "\(tenths / 10).\(tenths % 10)")
  }

  static func number(_ count: Int?) -> String { count.map(String.init) ?? "–" }

  /// The report as one JSON object on one line.
  public var json: String {
    var writer = JSONObject()
    writer.add("scenario", text: scenario.name)
    writer.add("tries", number: Double(statistics.tries))
    writer.add("seed", number: Double(seed))
    writer.add("passed", raw: hasPassed ? "true" : "false")
    writer.add("gap_p50_ms", number: statistics.value(.gapP50))
    writer.add("gap_p99_ms", number: statistics.value(.gapP99))
    writer.add("gap_max_ms", number: statistics.value(.gapMax))
    writer.add("start_gap_ms", number: statistics.startGap)
    writer.add("client_errors", number: Double(statistics.clientErrors))
    writer.add("lost", number: statistics.lost.map(Double.init))
    writer.add("doubled", number: statistics.doubled.map(Double.init))
    writer.add("late_p99_ms", number: statistics.lateP99)
    writer.add("late_max_ms", number: statistics.lateMax)
    writer.add("decided_late_p99_ms", number: statistics.decidedLateP99)
    writer.add("due", number: statistics.due.map(Double.init))
    writer.add("missed", number: statistics.missed.map(Double.init))
    writer.add("leases", number: Double(statistics.leases))
    writer.add("leases_lost", number: statistics.value(.leasesLost))
    writer.add("leader_max_ms", number: statistics.leaderMax)
    writer.add("leader_changes", number: statistics.leaderChanges.map(Double.init))
    writer.add("operations", number: Double(statistics.operations))
    writer.add("acknowledged", number: Double(statistics.acknowledged))
    writer.add("latency_p50_ms", number: statistics.latencyP50)
    writer.add("latency_p99_ms", number: statistics.latencyP99)
    writer.add("slowest_ms", number: statistics.slowest)
    var verdicts = JSONObject()
    for (name, verdict) in checkers {
      let word =
        switch verdict {
        case .holds: "ok"
        case .broken(let count): "\(count) violations"
        case .undecided(let count): "\(count) undecided"
        case .notAsked: "not asked"
        }
      verdicts.add(name, text: word)
    }
    writer.add("checkers", raw: verdicts.text)
    writer.add(
      "gaps_ms", raw: "[" + statistics.gaps.map(JSONObject.number).joined(separator: ",") + "]")
    writer.add(
      "gaps_after_ms",
      raw: "[" + statistics.gapStarts.map(JSONObject.number).joined(separator: ",") + "]")
    writer.add(
      "left_out", raw: "[" + notes.map(JSONString.quoted).joined(separator: ",") + "]")
    var drawn = JSONObject()
    for (name, draw) in draws {
      var counts = JSONObject()
      counts.add("drawn", number: Double(draw.drawn))
      counts.add("struck", number: Double(draw.effective))
      drawn.add(name, raw: counts.text)
    }
    writer.add("drawn", raw: drawn.text)
    let errorObjects = errors.map { error in
      var writer = JSONObject()
      writer.add("text", text: error.text)
      writer.add("count", number: Double(error.count))
      return writer.text
    }
    writer.add("errors", raw: "[" + errorObjects.joined(separator: ",") + "]")
    let complaints =
      brokenLimits.map {
        """
        \($0.statistic.rawValue) is \(RunReport.text($0.was)), but the limit is \
        \(RunReport.text($0.maximum))
        """
      } + violations.prefix(20) + failures.prefix(5)
    writer.add(
      "complaints", raw: "[" + complaints.map(JSONString.quoted).joined(separator: ",") + "]")
    return writer.text
  }
}

/// Builds a JSON object on one line, keeping the order of its members.
struct JSONObject {
  private var members: [String] = []

  var text: String { "{" + members.joined(separator: ",") + "}" }

  mutating func add(_ name: String, text: String) { add(name, raw: JSONString.quoted(text)) }

  mutating func add(_ name: String, number: Double?) {
    add(name, raw: number.map(JSONObject.number) ?? "null")
  }

  mutating func add(_ name: String, raw: String) {
    members.append(JSONString.quoted(name) + ":" + raw)
  }

  /// Formats a number with up to three decimals, without trailing zeros.
  static func number(_ value: Double) -> String {
    let thousandths = Int64((value * 1_000).rounded())
    guard thousandths % 1_000 != 0 else { return "\(thousandths / 1_000)" }
    var digits = String(abs(thousandths % 1_000) + 1_000).dropFirst()
    while digits.hasSuffix("0") { digits = digits.dropLast() }
    return "\(thousandths < 0 ? "-" : "")\(abs(thousandths) / 1_000).\(digits)"
  }
}

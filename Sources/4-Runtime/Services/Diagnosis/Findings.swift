internal import Messages
internal import Units

/// The checks of `clusterctl doctor` (docs/operate/doctor.md), as pure
/// functions of the facts. Each check has at most one finding per node and subject. Findings about the
/// whole cluster have no node name.
struct Findings {
  let facts: Facts

  var all: [DiagnoseResponse] { ofCluster + ofNode }

  /// The checks that any member can make.
  var ofCluster: [DiagnoseResponse] {
    // A node without a vote may be cut off from a healthy cluster, so it reports only its own view.
    let cluster = isVoter || quorum.verdict == .good ? "" : facts.name
    var found = [
      quorum.of(cluster, "quorum"), progress?.of("", "progress"),
      version?.of("", "version"), groups?.of("", "cgroups"),
      keys?.of("", "keys"), secretKeys?.of("", "secrets"),
      SilentWorkers.finding(in: facts.leaderWarnings)?.of("", "workers"),
      starts?.of("", "starts"),
      isolation?.of("", "isolation"), jobs?.of("", "jobs"), hosts?.of("", "hosts"),
      notifications?.of("", "notices"), consumers?.of("", "consumers"),
      deadLetters?.of("", "dead-letters"), tokens?.of("", "tokens"),
      authors?.of("", "authors"), teams?.of("", "teams"), bucket?.of("", "bucket"),
      facts.access?.of("", "access"), facts.recoveryKey?.of("", "recovery-key"),
      backup?.of("", "backup"), operators?.of("", "operators"), heartbeat?.of("", "heartbeat"),
    ]
    for member in facts.members {
      found += [
        presence(of: member).of(member.name, "member"), clock(of: member)?.of(member.name, "clock"),
        lag(of: member)?.of(member.name, "lag"), progress(of: member)?.of(member.name, "progress"),
      ]
    }
    return found.compactMap { $0 }
  }

  /// The checks that only the node itself can make.
  var ofNode: [DiagnoseResponse] {
    let name = facts.name
    let found = [
      sync.of(name, "sync"), space?.of(name, "disk"), files?.of(name, "files"),
      certificate.of(name, "certificate"), zones?.of(name, "zones"), keyFile?.of(name, "keyfile"),
      trial?.of(name, "trial"), facts.time?.of(name, "time"), restart?.of(name, "restart"),
      facts.bucketAccess?.of(name, "bucket"),
    ]
    return found.compactMap { $0 } + facts.hooks
  }

  /// Lists up to eight names, followed by the number of remaining ones.
  static func list(_ names: [String]) -> String {
    names.prefix(8).joined(separator: ", ")
      + (names.count > 8 ? " and \(names.count - 8) more" : "")
  }

  /// Formats a duration as `0.3 ms`, `12 ms` or `4.2 s`.
  static func text(_ duration: TimeSpan) -> String {
    let count = duration.microseconds.magnitude
    if count < 10_000 { return "\(count / 1_000).\(count / 100 % 10) ms" }
    if count < 1_000_000 { return "\(count / 1_000) ms" }
    return "\(count / 1_000_000).\(count / 100_000 % 10) s"
  }
}

/// The result of one check.
struct Finding {
  var verdict: DiagnoseResponse.Verdict
  var text: String
  var remedy = ""
  var measured: TimeSpan?
  var isAdvisory = false

  static func good(_ text: String, measured: TimeSpan? = nil) -> Finding {
    Finding(verdict: .good, text: text, measured: measured)
  }

  static func warning(_ text: String, _ remedy: String) -> Finding {
    Finding(verdict: .warning, text: text, remedy: remedy)
  }

  /// A warning about how the cluster is set up. The operators are not notified of it.
  static func advice(_ text: String, _ remedy: String) -> Finding {
    Finding(verdict: .warning, text: text, remedy: remedy, isAdvisory: true)
  }

  static func bad(_ text: String, _ remedy: String) -> Finding {
    Finding(verdict: .bad, text: text, remedy: remedy)
  }

  func of(_ node: String, _ check: String) -> DiagnoseResponse {
    DiagnoseResponse(
      node: node.withoutNUL, check: check, verdict: verdict, finding: text.withoutNUL,
      remedy: remedy.withoutNUL, measured: measured, advisory: isAdvisory)
  }
}

import Messages
import Testing
import Units

@testable import Control

@Suite struct DoctorReportTests {
  private func finding(
    _ node: String, _ check: String, _ verdict: DiagnoseResponse.Verdict
  ) -> DiagnoseResponse {
    DiagnoseResponse(
      node: node, check: check, verdict: verdict, finding: "is \(verdict)",
      remedy: verdict == .good ? "" : "do this")
  }

  @Test func worstVerdictCountsAndGoodOnesShareALine() throws {
    var report = DoctorReport()
    try report.add(
      .success([
        finding("", "quorum", .good), finding("n1", "lag", .good), finding("n2", "clock", .bad),
      ]),
      of: "n1")
    try report.add(
      .success([finding("n2", "clock", .good), finding("n1", "clock", .good)]), of: "n2")
    try report.add(.failure(Problem("no response", status: .unavailable)), of: "n3")
    #expect(
      DoctorReport.lines(report.findings(of: ["n1", "n2", "n3"]), all: false) == [
        "   NODE     CHECK   FINDING",
        "✓  cluster  quorum  is good",
        "✓  n1               lag, clock",
        "✗  n2       clock   is bad",
        "                    fix: do this",
        "✗  n3       member  no response",
        "                    fix: start the node, or restart it if it hangs, and check the network",
        "5 checks: 2 bad, 0 warnings",
      ])
  }

  @Test func clusterWithoutALeaderIsBadEvenIfNoNodeRanTheChecks() {
    var report = DoctorReport()
    report.addQuorumIfMissing(ClusterStatus(node: "n1"))
    #expect(report.findings(of: []).map(\.verdict) == [.bad])
  }

  @Test func jobsThatTheUpgradeChangedAreAWarning() {
    var report = DoctorReport()
    report.addJobsChangedByUpgrade([])
    #expect(report.findings(of: []).isEmpty)
    report.addJobsChangedByUpgrade([Job(name: "etl"), Job(name: "release")])
    let findings = report.findings(of: [])
    #expect(findings.map(\.verdict) == [.warning] && findings.map(\.check) == ["upgrade"])
    #expect(findings.first?.finding.hasSuffix("etl, release") == true)
  }

  @Test func hostsThatHaveLeftTheirInventoryAreAWarning() {
    let labels = [Label("import.left", "true"), Label("import.source", "prod")]
    var (report, hosts) = (DoctorReport(), [Host(name: "a", connection: HostConnection())])
    report.addDepartedHosts(among: hosts)
    #expect(report.findings(of: []).isEmpty)
    hosts.append(Host(name: "b", definition: AddHostRequest(host: "b", labels: labels)))
    report.addDepartedHosts(among: hosts)
    #expect(
      report.findings(of: []).map(\.finding) == ["these hosts have left their inventory: b (prod)"])
  }

  @Test func lackOfPermissionIsNoFinding() {
    var report = DoctorReport()
    #expect(throws: Problem.self) {
      try report.add(.failure(Problem("no", status: .notPermitted)), of: "n1")
    }
  }
}

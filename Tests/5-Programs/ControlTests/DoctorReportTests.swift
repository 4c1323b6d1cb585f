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
    try report.add(.failure(Problem("no", code: "UNIMPLEMENTED", status: .unavailable)), of: "n3")
    #expect(
      DoctorReport.lines(report.findings(of: ["n1", "n2", "n3"]), all: false) == [
        "   NODE     CHECK   FINDING",
        "✓  cluster  quorum  is good",
        "✓  n1               lag, clock",
        "✗  n2       clock   is bad",
        "                    fix: do this",
        "!  n3       doctor  the node's release is too old to check its own machine",
        "                    fix: upgrade the node",
        "5 checks: 1 bad, 1 warning",
      ])
  }

  @Test func nodesOfAnOlderReleaseWithoutALeaderAreBad() {
    var report = DoctorReport()
    report.addQuorumIfMissing(ClusterStatus(node: "n1"))
    #expect(report.findings(of: []).map(\.verdict) == [.bad])
  }

  @Test(arguments: [(["version"], "1 warning"), (["version", "jobs"], "all good")])
  func jobsThatNoNodeChecksAreNotAllGood(_ checks: [String], _ summary: String) throws {
    var report = DoctorReport()
    try report.add(.success(checks.map { finding("", $0, .good) }), of: "n1")
    report.addJobsIfMissing()
    #expect(
      DoctorReport.lines(report.findings(of: []), all: false).last?.hasSuffix(summary) == true)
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

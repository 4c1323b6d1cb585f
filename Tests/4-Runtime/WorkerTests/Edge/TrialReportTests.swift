import Sandbox
import Testing

@testable import Worker

@Suite struct TrialReportTests {
  @Test func onlyProtectionsWhoseTrialTimedOutAreReported() {
    let hung = "\(SupervisorReport.sandbox) (\(SupervisorReport.startTimeout) 30s)"
    let unsupported = "\(SupervisorReport.hiddenFiles) (no user namespaces)"
    let ready = SupervisorReport.ready(enforced: [], unenforced: [unsupported, hung], features: [])
    #expect(TrialReport(.success(()), ready).timedOut == [hung])
    #expect(TrialReport(.success(()), ready).failure == nil)
    #expect(
      TrialReport(.failure(TrialFailure("no shell")), ready).failure?.hasSuffix("no shell") == true)
  }
}

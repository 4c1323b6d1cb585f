import Messages
import StateMachine
import Testing
import Units

@testable import Services

@Suite struct ExpensiveRequestTests {
  @Test(arguments: [[], ["[a-z]{100}"]])
  func smallRequestLeavesTheLoopOnlyIfItHasMaskingRules(_ rules: [String]) {
    var (job, settings) = (Job(name: "a"), Settings())
    job.masking = MaskingPolicy(rules: rules)
    settings.redactionRules = rules
    let requests: [(CommandKind, Bytes)] = [
      (.createJob, CreateJobRequest(job: job).encoded()),
      (.updateJob, UpdateJobRequest(job: job).encoded()),
      (.applyJobs, ApplyJobsRequest(jobs: [Job(name: "b"), job]).encoded()),
      (.updateSettings, UpdateSettingsRequest(settings: settings).encoded()),
    ]
    for (kind, request) in requests {
      #expect(ServiceContext.isExpensive(request, kind) == !rules.isEmpty, "\(kind)")
    }
  }

  @Test func manifestOfAnySizeLeavesTheLoop() {
    let request = ApplyModuleRequest(manifest: Bytes("name: a".utf8))
    #expect(ServiceContext.isExpensive(request.encoded(), .applyModule))
  }
}

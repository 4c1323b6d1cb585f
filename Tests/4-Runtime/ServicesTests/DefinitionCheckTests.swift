import GRPC
import Messages
import Testing
import Units

/// A later release could accept an invalid definition, so the log must never contain one.
@Suite struct DefinitionCheckTests {
  @Test func invalidDefinitionsAreRejectedBeforeTheLog() async throws {
    typealias Jobs = Methods.JobService
    let cluster = try await ServiceCluster.start(1)
    var invalid = Job(name: "b", handler: "run")
    invalid.priority = 12
    // A large request is checked on another thread.
    let many = (0..<20).map { Job(name: "job\($0)", handler: String(repeating: "x", count: 1_000)) }
    let schedule = Schedule(
      name: "Not A Name", job: "b", timing: .atTime(Instant(seconds: 1 << 32)))
    let requests: [(Messages.Method, any WireMessage, String)] = [
      (Jobs.createJob, CreateJobRequest(job: invalid), "job.priority"),
      (Jobs.updateJob, UpdateJobRequest(job: invalid), "job.priority"),
      (Jobs.applyJobs, ApplyJobsRequest(jobs: [invalid]), "jobs[0].priority"),
      (Jobs.applyJobs, ApplyJobsRequest(jobs: many + [invalid]), "jobs[20].priority"),
      (Methods.ScheduleService.createSchedule, CreateScheduleRequest(schedule: schedule), "name"),
      (
        Methods.ModuleService.applyModule,
        ApplyModuleRequest(manifest: Bytes(#"{"name":"m","colour":1}"#.utf8)), "colour"
      ),
    ]
    func applied() async throws -> UInt64 {
      try await cluster.status(0).members.first?.applied ?? 0
    }
    for (method, request, field) in requests {
      let before = try await applied()
      for _ in 0..<10 {
        let answer = try await cluster.call(0, method, request)
        #expect(answer.code == .invalidArgument && answer.text.contains(field), "\(answer.text)")
      }
      // The leader writes a few entries of its own.
      #expect(try await applied() < before + 10 && before > 0, "\(method.path)")
    }
    try await cluster.stop()
  }
}

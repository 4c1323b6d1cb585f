import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Jobs that name a module without being in its manifest, and the workers that get their work.
extension Scripts {
  private static func library(_ name: String, release: String) -> Bytes {
    manifest(name, release: release, handlers: #"{"name":"\#(name)-own","handler":"own.sh"}"#)
  }

  /// Such a job keeps the bundle that it was created with, whatever happens to the module.
  static func jobsOfModules(_ leader: inout Leader) {
    let early = Job(name: "early", module: "lib", handler: "run.sh")
    leader.expect("unknownReference", .createJob, CreateJobRequest(job: early))
    leader.expect("unknownReference", .applyJobs, ApplyJobsRequest(jobs: [early]))
    leader.deploy(library("lib", release: "1"), bundle: 1)
    leader.deploy(library("other", release: "1"), bundle: 9)
    leader.expectAccepted(.applyModule, apply(manifest("bare")))
    let found = leader.query(.getModule, GetModuleRequest(module: "lib").encoded())
    let id = found.flatMap { try? Module(decoding: $0) }?.id ?? ""

    // An id is printed in capitals, which the check of names refuses. In small letters it passes.
    var jobs: [Job] = []
    for (index, module) in ["lib", id, id.lowercased(), "bare"].enumerated() {
      let created = Job(
        name: "made-\(index)", module: module, handler: "run.sh", schedule: "@daily")
      let applied = Job(name: "set-\(index)", module: module, handler: "run.sh")
      leader.send(.createJob, CreateJobRequest(job: created, validateOnly: true))
      if !leader.send(.createJob, CreateJobRequest(job: created)).isRefusal { jobs.append(created) }
      if !leader.send(.applyJobs, ApplyJobsRequest(jobs: [applied])).isRefusal {
        jobs.append(applied)
      }
    }
    leader.check(jobs.count >= 6)
    let session = leader.session("lib")
    var stage = 0
    /// Uses the jobs in every way, and leaves one execution running and one waiting.
    func use(_ leader: inout Leader) {
      stage += 1
      for lease in leader.machine.leases(of: session) {
        if let grant = leader.machine.grant(of: lease.execution) { leader.fail(grant) }
      }
      leader.tick(after: .minutes(1))
      leader.completeAll()
      for name in jobs.map(\.name) + ["lib-own"] {
        leader.send(.enqueue, EnqueueRequest(job: name))
      }
      leader.send(.executeJob, ExecuteJobRequest(job: "made-0"))
      if let schedule = leader.machine.schedule(named: "made-0/default") {
        leader.fire(schedule.id)
      }
      leader.dispatch(2)
      let job = Job(name: "set-0", description: "stage \(stage)")
      leader.send(.updateJob, UpdateJobRequest(job: job, updateMask: ["description"]))
      leader.send(.applyJobs, ApplyJobsRequest(jobs: jobs.filter { $0.name == "set-2" }))
      let new = Job(name: "stage-\(stage)", module: "lib", handler: "run.sh")
      leader.send(.createJob, CreateJobRequest(job: new))
    }
    use(&leader)
    leader.deploy(library("lib", release: "2"), bundle: 2)
    leader.deploy(manifest("bare", release: "2"), bundle: 8)
    use(&leader)
    leader.rollBack("lib")
    use(&leader)
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "lib"))
    leader.expect("moduleDisabled", .enqueue, EnqueueRequest(job: "lib-own"))
    use(&leader)
    leader.expectAccepted(.enableModule, EnableModuleRequest(module: id))
    use(&leader)
    moves(&leader)
    use(&leader)
    let takes = #"{"name":"made-0","handler":"run.sh"}"#
    leader.expect("foreignJob", .applyModule, apply(manifest("lib", handlers: takes)))
    leader.expectAccepted(.disableModule, DisableModuleRequest(module: "lib"))
    leader.expectAccepted(.deleteModule, DeleteModuleRequest(module: "lib"))
    use(&leader)
    leader.deploy(library("lib", release: "3"), bundle: 3)
    use(&leader)
    for job in jobs {
      leader.expectAccepted(.deleteJob, DeleteJobRequest(job: job.name, liveExecutions: .cancel))
    }
    leader.close(session)
  }

  /// Updates of `module` and `handler`, of a plain job and of one that a manifest declares.
  private static func moves(_ leader: inout Leader) {
    leader.job("moved")
    for name in ["moved", "lib-own"] {
      for (module, handler) in [
        ("lib", "a.sh"), ("other", "b.ts#run"), ("", "/bin/true"), ("lib", "c"),
      ] {
        let job = Job(name: name, module: module, handler: handler)
        for path in ["module", "handler"] {
          leader.expectAccepted(.updateJob, UpdateJobRequest(job: job, updateMask: [path]))
        }
        leader.enqueue(name)
      }
      var job = Job(name: name, module: "nobody", handler: "d.sh")
      leader.expect("unknownReference", .updateJob, UpdateJobRequest(job: job))
      job.module = "other"
      leader.expectAccepted(.updateJob, UpdateJobRequest(job: job))
      job.module = "lib"
      leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: [job]))
    }
  }

  private static let handlers = [
    "run.sh", "jobs/sync.ts", "sync.mts", "sync.mjs", "sync.js", "sync.py", "sync.ts#run",
    "sync.py#main", "sync.mjs#default", "sync.sh#run", "sync.ts#", "#run", "a.ts#b#c",
    "run.sh --fast 1", "/usr/bin/true", "/bin/sh -c true", "./sync.ts", "../sync.ts", "jobs/",
  ]
}

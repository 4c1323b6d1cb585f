import Messages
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

  /// Each form of a handler in each place that takes one.
  static func handlerPaths(_ leader: inout Leader) {
    let session = leader.session("paths")
    for (index, handler) in handlers.enumerated() {
      for module in ["", "other"] {
        let job = Job(name: "path-\(index)\(module)", module: module, handler: handler)
        leader.expectAccepted(.createJob, CreateJobRequest(job: job))
        leader.enqueue(job.name)
      }
      let applied = Job(name: "path-set", module: "other", handler: handler)
      leader.expectAccepted(.applyJobs, ApplyJobsRequest(jobs: [applied]))
      let job = #"{"name":"path","handler":"\#(handler)"}"#
      leader.send(.applyModule, apply(manifest("paths", handlers: job), bundle: [9]))
      leader.send(.enqueue, EnqueueRequest(job: "path"))
      // A listener without a name is named after its handler.
      let listener = #"{"event":"path.*","handler":"\#(handler)"}"#
      leader.send(.applyModule, apply(manifest("hears", listeners: listener), bundle: [9]))
      leader.send(.publishEvents, PublishEventsRequest(events: [EventDraft(name: "path.seen")]))
      leader.completeAll()
    }
    leader.close(session)
  }

  /// Offers work of bundles to each kind of worker. Apply decides by queues and handlers alone.
  static func bundleWorkers(_ leader: inout Leader) {
    let files = ["a.sh", "a.ts", "a.mjs", "a.py#run"]
    let declared = files.enumerated().map { #"{"name":"w\#($0)","handler":"\#($1)"}"# }
    leader.deploy(manifest("work", handlers: declared.joined(separator: ",")), bundle: 20)
    leader.job("w4") { ($0.module, $0.handler) = ("work", "a.ts#run") }
    leader.job("w5") { $0.handler = "a.ts" }
    let workers: [Change<Hello>] = [
      { $0.anyHandler = true },
      { ($0.anyHandler, $0.version, $0.labels) = (true, "0.1.0", [Label("runtime", "node")]) },
      { ($0.anyHandler, $0.queues) = (true, ["elsewhere"]) },
      { ($0.anyHandler, $0.handlers) = (true, [HandlerName(name: "none")]) },
      { $0.handlers = [HandlerName(name: "*", module: "work")] },
      { $0.handlers = [HandlerName(name: "*", module: "*")] },
      { $0.handlers = [HandlerName(name: "*")] }, { $0.handlers = [HandlerName(name: "a.ts")] },
      { $0.handlers = [HandlerName(name: "a.ts", module: "work")] },
      { $0.handlers = [HandlerName(name: "a.py#run", module: "work")] },
    ]
    for change in workers {
      var hello = Hello(name: "w", version: "0.2.0", capacity: 10, isolation: ["cgroup"])
      hello.labels = [Label("carillon.runtimes", "sh"), Label("rack", "b4")]
      change(&hello)
      let session = leader.open(hello)
      for number in 0..<6 {
        let id = leader.enqueue("w\(number)")
        if let grant = leader.offer(id, to: session) {
          leader.complete(grant)
        } else {
          leader.expectAccepted(.cancelExecution, CancelExecutionRequest(execution: id.text))
        }
      }
      leader.close(session)
    }
  }
}

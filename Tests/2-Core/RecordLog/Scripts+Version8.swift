import Messages
import StateMachine
import Units

/// The logs of release 0.2.0.
extension Scripts {
  static let version8 = [
    atVersion8("requests") { everything(&$0) },
    atVersion8("limits") { limits(&$0) },
    atVersion8("access") { leader in
      tokens(&leader)
      bindings(&leader)
      permissions(&leader)
      sessionOwners(&leader)
      signIns(&leader)
      audit(&leader)
    },
    atVersion8("operations") { leader in
      batches(&leader)
      operations(&leader)
      backfills(&leader)
      freezes(&leader)
      skips(&leader)
      payloadFields(&leader)
      leader.tick(after: .hours(24 * 100))
      leader.retain()
    },
    atVersion8("modules") { leader in
      jobsOfModules(&leader)
      handlerPaths(&leader)
      manifestSyntax(&leader)
      deployments(&leader)
      bundleWorkers(&leader)
      jobDefaults(&leader)
      eventSources(&leader)
    },
    atVersion8("random") { mixedRandom(&$0, seed: 8, steps: 1_200) },
    // A cluster of release 0.1.0 goes from version 2 to 8 at once, here in the middle of an entry.
    Script(name: "upgrade") { leader in
      leader.raiseVersion(to: 2)
      random(&leader, seed: 3, steps: 400)
      leader.job("across")
      let enqueue = Leader.command(.enqueue, EnqueueRequest(job: "across").encoded(), key: "across")
      let later = Leader.command(.enqueue, enqueue.body, key: "later")
      leader.apply([enqueue, Leader.raise(to: 8), enqueue, later])
      mixedRandom(&leader, seed: 4, steps: 400)
    },
    Script(name: "versions-1-to-8") { leader in
      for version: UInt32 in 1...8 {
        leader.raiseVersion(to: version)
        versionedRules(&leader)
        mixedRandom(&leader, seed: 10 + UInt64(version), steps: 120)
      }
      leader.tick(after: .hours(24 * 100))
      leader.retain()
    },
  ]

  private static func atVersion8(
    _ name: String, _ run: @escaping @Sendable (inout Leader) -> Void
  ) -> Script {
    Script(name: name) { leader in
      leader.raiseVersion(to: 8)
      run(&leader)
    }
  }

  /// Requests whose result depends on the version in force. The work that they leave behind is
  /// continued under the next version.
  private static func versionedRules(_ leader: inout Leader) {
    let version = leader.machine.version
    let name = "v\(version)"
    leader.job(name) { $0.queue = name }
    let session = leader.session(name, queues: [name])
    for fails in [false, true] {
      guard let grant = leader.offer(leader.enqueue(name), to: session) else { continue }
      if fails {
        leader.fail(grant) { $0.error = text(8_191) + "ü" }
      } else {
        leader.complete(grant)
      }
    }
    leader.offer(leader.enqueue(name), to: session)

    // Keys of a manifest and paths of a mask that came with version 6.
    for (index, more) in ["", #","payloadSchema":{}"#, #","indexedLabels":[{"key":"k"}]"#]
      .enumerated()
    {
      let handler = #"{"name":"climbs","handler":"h.sh","schedule":"@daily"\#(more)}"#
      leader.send(
        .applyModule, apply(manifest("climbs", release: "\(version).\(index)", handlers: handler)))
    }
    let fewer = Job(name: name, retry: RetryPolicy(retries: 4))
    leader.send(.updateJob, UpdateJobRequest(job: fewer, updateMask: ["retry.retries"]))
    leader.send(
      .updateSettings, UpdateSettingsRequest(settings: Settings(), updateMask: ["audit_age"]))
    leader.send(.disableModule, DisableModuleRequest(module: "climbs", note: name))
    leader.send(.enableModule, EnableModuleRequest(module: "climbs"))

    // From version 4 on, a job's own schedule counts against the limit.
    for maximum: UInt32 in [1, 0] {
      let settings = Settings(schedules: maximum)
      leader.expectAccepted(
        .updateSettings, UpdateSettingsRequest(settings: settings, updateMask: ["schedules"]))
      let job = Job(name: "\(name)-timed", handler: "run", schedule: "@daily")
      leader.send(.createJob, CreateJobRequest(job: job))
    }
    if version > 1 {
      leader.expectAccepted(
        .deleteJob, DeleteJobRequest(job: "v\(version - 1)", liveExecutions: .cancel))
    }
    if [3, 4, 7, 8].contains(version) {
      leader.job("b") { $0.queue = "unserved" }
      leader.expectAccepted(.disableJob, DisableJobRequest(job: "b"))
      leader.enqueueBatch(Array(repeating: EnqueueRequest(job: "b"), count: 1_001))
      leader.finishSteps()
      leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "b", liveExecutions: .cancel))
      leader.finishSteps()
    }
    if version >= .v5 {
      // Access control stays on from here.
      leader.expectAccepted(
        .enableAccess, EnableAccessRequest(principal: "ann", secretHash: secret("ann")))
      addPrincipal(&leader, name, Binding(role: .viewer))
    }
    if version >= .v7 { signIn(&leader, by: "ann", as: name) }
    leader.beginTerm()
  }
}

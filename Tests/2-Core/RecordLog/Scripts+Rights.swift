import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Lock-outs, the roles of machine version 11, admin-only secrets, and the rights that a run needs.
extension Scripts {
  /// Creates an issuer with two bound groups, and returns its ID.
  static func addIssuer(_ leader: inout Leader) -> String {
    let issuer = Issuer(name: "sso", url: "https://sso.example.org", clientId: "carillon")
    let answer = leader.expectAccepted(.createIssuer, CreateIssuerRequest(issuer: issuer))
    for group in ["ops", "dev"] {
      let binding = Binding(principal: "group:sso/\(group)", role: .operator)
      leader.expectAccepted(.createBinding, CreateBindingRequest(binding: binding))
    }
    return (try? Issuer(decoding: answer))?.id ?? ""
  }

  @discardableResult
  static func exchange(
    _ leader: inout Leader, issuer: String, user: String = "joe", _ text: String,
    groups: [String] = ["ops"], issued: Instant? = nil
  ) -> CommandOutcome {
    var command = ExchangeTokenCommand(
      issuer: issuer, issuerVersion: 1, displayName: user, groups: groups.map { "group:sso/\($0)" },
      secretHash: text.isEmpty ? [] : secret(text))
    command.issued = issued
    leader.principal = "user:sso/\(user)"
    defer { leader.principal = "ann" }
    return leader.send(.exchangeToken, bytes: command.encoded())
  }

  static func people(_ leader: inout Leader) {
    let (issuer, joe) = (addIssuer(&leader), "user:sso/joe")
    let issued = leader.clock
    exchange(&leader, issuer: issuer, "1", issued: issued)
    leader.job("timed")
    leader.principal = joe
    let schedule = Schedule(name: "s", job: "timed", timing: .cron("* * * * *"), payload: json("1"))
    leader.expectAccepted(.createSchedule, CreateScheduleRequest(schedule: schedule))
    leader.principal = "ann"
    leader.expect("required", .setLockOut, SetLockOutRequest())
    leader.expect("notFound", .setLockOut, SetLockOutRequest(principal: "none", locked: true))
    leader.expect("lastAdmin", .setLockOut, SetLockOutRequest(principal: "ann", locked: true))
    for isLocked in [true, false] {
      leader.pass(.seconds(5))
      leader.expectAccepted(.setLockOut, SetLockOutRequest(principal: joe, locked: isLocked))
      leader.check(exchange(&leader, issuer: issuer, "2", issued: issued).isRefusal)
      leader.send(
        .createToken,
        CreateTokenRequest(
          token: Token(principal: joe), lifetime: .hours(1), secretHash: secret("3")))
      leader.fire(leader.machine.schedule(named: "timed/s")?.id ?? .none)
    }

    func logIn(_ text: String, age: TimeSpan = .seconds(5)) -> Bytes {
      var command = SignInCommand(
        SignInRequest(secretHash: secret(text)), by: .token(ContentHash(of: json("ann"))))
      command.loginStart = leader.clock - age
      return command.encoded()
    }
    leader.expect("signIn.loginEnded", .signIn, bytes: logIn("late", age: .minutes(11)))
    for rule in [nil, "signIn.loginEnded"] { leader.expect(rule, .signIn, bytes: logIn("browser")) }
    leader.pass(.minutes(11))
    leader.expect(nil, .signIn, bytes: logIn("next"))
  }

  static func syncers(_ leader: inout Leader) {
    leader.expect(
      "required", .createBinding,
      CreateBindingRequest(binding: Binding(principal: "ci", role: .syncer)))
    addPrincipal(&leader, "ci", Binding(role: .syncer, names: ["git-*"], owner: "git"))
    addPrincipal(&leader, "viewer", Binding(role: .viewer))
    addPrincipal(&leader, "approver", Binding(role: .approver))
    addPrincipal(&leader, "operator", Binding(role: .operator))
    leader.job("git-foreign")
    let asks = Job(name: "git-asks", handler: "run", approval: Approval(by: .operator))
    let changes: [Change<ApplyJobsRequest>] = [
      { _ in }, { $0.owner = "other" }, { $0.jobs[0].name = "git-foreign" },
      { $0.jobs[0].name = "outside" }, { $0.jobs[0].module = "mix" }, { $0.commit = "in side" },
      { $0.jobs.append(Job(name: "git-flow", steps: [FlowStep(name: "timed")])) },
      { $0.jobs.append(Job(name: "git-flow", steps: [FlowStep(name: "git-asks")])) },
      { ($0.validateOnly, $0.compareOnly, $0.jobs[0].approval) = (true, true, nil) },
    ]
    for (index, change) in changes.enumerated() {
      var request = ApplyJobsRequest(
        jobs: [asks], prune: true, owner: "git", withSchedules: true, commit: "c\(index)")
      change(&request)
      for principal in [1, 8].contains(index) ? ["ci", "viewer", "operator"] : ["ci"] {
        leader.principal = principal
        leader.send(.applyJobs, request)
      }
    }
    leader.principal = "ann"
    leader.worker(on: "h1", boot: "1")
    let id = leader.enqueue("git-asks")
    leader.expect(
      "rename.binding", .renameJob, RenameJobRequest(job: "git-foreign", newName: "free"))
    for principal in ["viewer", "approver"] {
      leader.principal = principal
      leader.approve([id])
    }
    leader.principal = "ann"
    leader.work()
  }

  static func adminOnlySecrets(_ leader: inout Leader) {
    let handler = #"{"name":"vaulted","handler":"h.sh"}"#
    leader.expectAccepted(.applyModule, apply(manifest("vault", handlers: handler)))
    var secret = sealed("root")
    (secret.modules, secret.adminOnly) = (["vault"], true)
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: secret))
    leader.edit("vaulted", "secrets") { $0.secrets = [SecretReference(name: "root")] }
    leader.principal = "operator"
    leader.expect(
      "denied", .updateJob, UpdateJobRequest(job: Job(name: "vaulted"), updateMask: ["description"])
    )
    leader.principal = "ann"
    addPrincipal(&leader, "dedicated", Binding(role: .worker, modules: ["vault"]))
    flow(&leader, "foreign", [FlowStep(name: "vaulted")])
    func setAdminOnly(_ isAdminOnly: Bool) {
      secret.adminOnly = isAdminOnly
      leader.expectAccepted(
        .updateSecret, UpdateSecretRequest(secret: secret, updateMask: ["admin_only"]))
    }
    for (worker, job, rule) in [
      ("ann", "vaulted", "secret.sharedWorker"), ("dedicated", "vaulted", nil),
      ("dedicated", "foreign", "secret.foreignFlow"),
    ] {
      for session in leader.machine.allSessions {
        leader.send(.drainWorker, DrainWorkerRequest(worker: session.id.text))
      }
      // A shared worker gets the attempt only before the secret becomes admin-only.
      setAdminOnly(false)
      leader.enqueue(job)
      leader.principal = worker
      leader.worker(on: worker)
      guard let grant = leader.startReady().first else { return leader.check(false) }
      leader.principal = "ann"
      setAdminOnly(true)
      leader.principal = worker
      leader.expect(rule, .resolveSecrets, bytes: resolve(grant).encoded())
      leader.complete(grant)
      leader.principal = "ann"
    }
    leader.send(
      .drainWorker, DrainWorkerRequest(worker: leader.machine.allSessions.last?.id.text ?? ""))
  }

  /// Requests whose required rights depend on the work that they cause.
  static func causedWork(_ leader: inout Leader) {
    leader.worker(on: "h4", boot: "1")
    let schema = json(#"{"properties":{"k":{"type":"string","default":"v","x-variable":true}}}"#)
    leader.job("guarded") { $0.payloadSchema = schema }
    leader.job("source")
    leader.job("four-eyes") { ($0.approval, $0.payloadSchema) = (Approval(notSelf: true), schema) }
    flow(
      &leader, "f-run", [FlowStep(name: "source"), FlowStep(name: "guarded", needs: ["source"])]
    ) {
      $0.payloadSchema = schema
    }
    flow(&leader, "reviewed", [FlowStep(name: "four-eyes", payload: json("{}"))]) {
      $0.schedule = "* * * * *"
    }
    addPrincipal(&leader, "runner", Binding(role: .runner, names: ["f-run"]))
    addPrincipal(&leader, "limited", Binding(role: .operator, names: ["f-*", "vm.*"]))
    for principal in ["runner", "limited"] {
      leader.principal = principal
      for payload in [#"{"k":"a"}"#, #"{"other":1}"#, "[]"] {
        leader.send(.executeJob, ExecuteJobRequest(job: "f-run", payload: json(payload)))
      }
    }
    for payload in ["{}", #"{"other":1}"#] {
      let schedule = Schedule(
        name: "s", job: "f-run", timing: .cron("* * * * *"), payload: json(payload))
      leader.send(.createSchedule, CreateScheduleRequest(schedule: schedule))
      leader.send(
        .triggerSchedule, TriggerScheduleRequest(schedule: "f-run/s", payload: json(payload)))
    }
    var consumer = Consumer(name: "f-reads", filter: EventFilter(names: ["vm.*"]), job: "f-run")
    leader.send(.createConsumer, CreateConsumerRequest(consumer: consumer))
    // The author of a step had no right to a job that is created later.
    let later = Job(name: "f-later", steps: [FlowStep(name: "f-step")])
    leader.send(.createJob, CreateJobRequest(job: Job(name: "f-step", handler: "run")))
    leader.send(.createJob, CreateJobRequest(job: later))
    leader.principal = "ann"
    leader.edit("f-step", "handler", "steps") { $0.steps = [FlowStep(name: "guarded")] }
    leader.enqueue("f-later")
    // The output of another job must not become a parameter.
    flow(
      &leader, "passes", [FlowStep(name: "source"), FlowStep(name: "guarded", needs: ["source"])])
    leader.enqueue("passes")
    leader.finishRuns()

    (consumer.name, consumer.job) = ("reviews", "four-eyes")
    leader.expectAccepted(.createConsumer, CreateConsumerRequest(consumer: consumer))
    leader.expectAccepted(.publishEvents, events("vm.down", 1))
    leader.send(.seekConsumer, SeekConsumerRequest(consumer: "reviews", to: .offset(1)))
    leader.leadConsumers()
    leader.fire(job: "reviewed")
    leader.finishSteps()
    leader.approve(leader.blocked)
    leader.finishRuns()

    let asking = #"{"name":"own","handler":"h.sh","approval":{"by":"admin"}}"#
    let stepping = #"{"name":"stepping","steps":[{"name":"guarded"}]}"#
    let plain = #"{"name":"own","handler":"h.sh"}"#
    for (principal, handlers) in [
      ("ann", asking), ("by-module", plain), ("ann", ""), ("by-module", plain),
    ] {
      leader.principal = principal
      leader.send(.applyModule, apply(manifest("mix", handlers: handlers)))
    }
    leader.send(.createJob, CreateJobRequest(job: Job(name: "own", module: "mix", handler: "h.sh")))
    leader.principal = "ann"
    leader.send(
      .createJob, CreateJobRequest(job: Job(name: "f-attached", module: "mix", handler: "h.sh")))
    leader.principal = "limited"
    leader.send(
      .updateJob,
      UpdateJobRequest(job: Job(name: "f-attached", handler: "other.sh"), updateMask: ["handler"]))
    leader.principal = "ann"
    leader.send(.disableModule, DisableModuleRequest(module: "mix"))
    leader.send(.applyModule, apply(manifest("mix", handlers: stepping), enable: false))
    leader.principal = "by-module"
    leader.send(.enableModule, EnableModuleRequest(module: "mix"))
    leader.principal = "ann"
    leader.send(
      .updateJob,
      UpdateJobRequest(
        job: Job(name: "four-eyes"), updateMask: ["approval.not_self"])
    )
  }

  static func auditValues(_ leader: inout Leader) {
    let values = AuditEvent(changes: [FieldChange()]).encoded()
    for var command in [
      Leader.command(.enqueue, EnqueueRequest(job: "guarded").encoded()),
      Leader.command(.runCommand, RunCommandRequest(command: "id").encoded()),
    ] {
      command.attach(auditValues: values)
      leader.apply([command])
    }
    leader.finishRuns()
    guard var command = MaskAuditCommand((leader.query(.unmaskedAudit, []) ?? [])[...]) else {
      return leader.check(false)
    }
    command.mask { $0 }
    leader.propose(.maskAudit, command.encoded())
  }
}

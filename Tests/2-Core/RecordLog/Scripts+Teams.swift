import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Teams, their boundaries, their hosts and their approvers.
extension Scripts {
  static let teams: [Change<Leader>] = [
    teamLifeCycle, teamHosts, teamBoundaries, teamReports, teamSyncs, namedApprovers, teamDeletion,
  ]

  private static func createTeam(_ leader: inout Leader, _ name: String) {
    let team = Team(name: name, operators: ["\(name)-dev"], syncers: ["git"], hosts: ["\(name)1"])
    leader.expectAccepted(.createTeam, CreateTeamRequest(team: team))
    addPrincipal(&leader, "\(name)-worker", Binding(role: .worker, team: name))
  }

  private static func update(_ leader: inout Leader, _ team: Team, _ paths: String...) {
    leader.expectAccepted(.updateTeam, UpdateTeamRequest(team: team, updateMask: paths))
  }

  private static func teamLifeCycle(_ leader: inout Leader) {
    leader.expect("team.accessOff", .createTeam, CreateTeamRequest(team: Team(name: "red")))
    roles(&leader)
    for name in ["a.b", "default", "execution"] {
      leader.expect("team.badName", .createTeam, CreateTeamRequest(team: Team(name: name)))
    }
    let full = Team(
      name: "full", description: "d", operators: ["o"], approvers: ["a"], viewers: ["v"],
      syncers: ["s"], hosts: ["h"], queues: ["q"], pools: ["p"], listens: ["vm.*"],
      emits: ["disk.*"],
      secrets: ["key"], jobs: ["own"], labels: [Label("a", "b")])
    lifeCycle(
      &leader, "full", [.createTeam, .updateTeam, .deleteTeam], Team(name: "full"), full,
      paths: """
        description operators approvers viewers syncers hosts queues pools listens emits secrets jobs \
        labels
        """, create: CreateTeamRequest.init, update: UpdateTeamRequest.init,
      delete: DeleteTeamRequest.init)
    leader.expect(
      "unknownReference", .createBinding,
      CreateBindingRequest(binding: Binding(principal: "v", role: .viewer, team: "none")))

    // A new team is given what the jobs of its module already use.
    leader.expectAccepted(.createPool, CreatePoolRequest(pool: Pool(name: "licences", units: 9)))
    let handler = #"{"name":"adopted","command":"true","queue":"reports"}"#
    leader.expectAccepted(.applyModule, apply(manifest("blue", handlers: handler)))
    for name in ["red", "blue"] { createTeam(&leader, name) }
    leader.expect(
      "team.inUse", .updateTeam, UpdateTeamRequest(team: Team(name: "blue"), updateMask: ["queues"])
    )
    leader.expect("team.accessNeeded", .disableAccess, DisableAccessRequest())
  }

  private static func teamHosts(_ leader: inout Leader) {
    for name in ["red", "blue"] {
      leader.principal = "\(name)-worker"
      leader.worker(on: "\(name)1", boot: "1")
    }
    var hello = Hello(name: "intruder", capacity: 1, anyHandler: true)
    hello.host = "red1"
    leader.expect("team.foreignHost", .openSession, OpenSessionRequest(hello: hello))
    leader.principal = "ann"
    let gate = leader.worker(on: "gate", boot: "1")
    for (rule, owners) in [
      ("exclusive", HostOwners(teams: ["red"], shared: true)),
      ("unknownReference", HostOwners(teams: ["none"])),
    ] {
      leader.expect(rule, .assignHost, AssignHostRequest(host: "gate", owners: owners))
    }
    var database = sshHost("db")
    database.connection?.users = ["postgres"]
    database.connection?.launcher = "box"
    leader.expect("host.usersWithoutSSH", .addHost, database)
    database.connection?.launcher = "ssh"
    database.owners = HostOwners(teams: ["red"])
    leader.expectAccepted(.addHost, database)
    leader.check(leader.passHostTests(), is: 1)

    leader.principal = "red-dev"
    leader.command("paints")
    leader.principal = "ann"
    leader.check(
      [leader.storedJob("paints").module, leader.storedJob("paints").queue], is: ["red", "red"])
    let owners = [
      HostOwners(teams: ["blue"]), HostOwners(shared: true), nil, HostOwners(teams: ["red"]),
    ]
    for (index, owners) in owners.enumerated() {
      for isDryRun in [true, false] {
        leader.expectAccepted(
          .assignHost, AssignHostRequest(host: "gate", owners: owners, validateOnly: isDryRun))
      }
      let id = leader.enqueue("paints")
      let grant = leader.offer(id, to: gate)
      leader.check(grant != nil, is: index % 2 == 1)
      if let grant { leader.complete(grant) } else { leader.cancel(id) }
    }
  }

  private static func teamBoundaries(_ leader: inout Leader) {
    leader.command("central")
    let crossings: [Change<Job>] = [
      { $0.queue = "blue" }, { $0.pools = [PoolClaim(pool: "licences")] },
      { $0.placement = Placement(required: "host = blue1") }, { $0.event = "blue.done" },
      { ($0.command, $0.steps) = ("", [FlowStep(name: "central")]) },
    ]
    let jobs = crossings.enumerated().map { index, change in
      var job = Job(name: "crosses\(index)", module: "red", command: "true")
      change(&job)
      return CreateJobRequest(job: job)
    }
    for request in jobs { leader.expect("team.notGiven", .createJob, request) }
    leader.expect("team.notGiven", .enqueue, EnqueueRequest(job: "paints", queue: "blue"))
    let schedule = Schedule(name: "s", job: "paints", timing: .cron("@daily"), queue: "blue")
    leader.expect("team.notGiven", .createSchedule, CreateScheduleRequest(schedule: schedule))
    leader.expect(
      "team.ownedByTeam", .createJob,
      CreateJobRequest(job: Job(name: "enters", module: "mix", queue: "red", command: "true")))
    let given = Team(
      name: "red", hosts: ["blue1", "db", "gate", "red1"], queues: ["blue"], pools: ["licences"],
      listens: ["blue.*"], jobs: ["central"])
    update(&leader, given, "hosts", "queues", "pools", "listens", "jobs")
    for request in jobs { leader.expectAccepted(.createJob, request) }
    for _ in 0..<2 {
      leader.expectAccepted(.publishEvents, events("blue.done", 1))
      update(&leader, Team(name: "red"), "listens", "jobs")
    }
    let heard = leader.executions(of: "crosses3")
    leader.check(heard.count, is: 1)
    leader.cancel(Leader.id(heard.first?.id))

    leader.principal = "red-dev"
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: sealed("red/token")))
    leader.expect("denied", .createSecret, CreateSecretRequest(secret: sealed("blue/token")))
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "crosses0"))
    leader.principal = "ann"
  }

  /// The shared worker could do all of this, but the team's job may not.
  private static func teamReports(_ leader: inout Leader) {
    let gate = leader.machine.allSessions.last?.id ?? .none
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: sealed("open")))
    leader.edit("paints", "secrets") {
      $0.secrets = [SecretReference(name: "open", delivery: .descriptor(5))]
    }
    guard let grant = leader.begin("paints", on: gate) else { return }
    leader.expectRefused(.resolveSecrets, resolve(grant))
    let crossings: [Change<Complete>] = [
      { $0.events = [EventDraft(name: "disk.full")] }, { $0.enqueues = [.init(job: "central")] },
    ]
    for change in crossings { leader.check(leader.complete(grant, change).isRefusal) }
    let given = Team(name: "red", emits: ["disk.*"], secrets: ["open"], jobs: ["central"])
    update(&leader, given, "emits", "secrets", "jobs")
    leader.expectAccepted(.resolveSecrets, resolve(grant))
    let outcome = leader.complete(grant) { for change in crossings { change(&$0) } }
    leader.check(!outcome.isRefusal)
    leader.cancel(Leader.id(leader.executions(of: "central").first?.id))
    guard let holder = leader.begin("paints", on: gate) else { return }
    leader.fail(holder, .snoozed) { $0.next = .hold(Hold(scope: .queue, span: .minutes(1))) }
    leader.check(leader.holdScopes, is: [.queue])
    leader.cancel(holder.execution)
    leader.pass(.minutes(1))
  }

  private static func teamSyncs(_ leader: inout Leader) {
    var request = ApplyJobsRequest(
      jobs: [Job(name: "synced", command: "true"), Job(name: "library", handler: "run")],
      prune: true,
      owner: "team/red", withSchedules: true, commit: "c1")
    leader.principal = "git"
    leader.expectAccepted(.applyJobs, request)
    request.jobs.removeLast()
    leader.expectAccepted(.applyJobs, request)
    leader.check(leader.storedJob("synced").module, is: "red")
    leader.expect("required", .recordSync, RecordSyncRequest(team: "red"))
    for error in ["jobs/a.yaml: unknown key", ""] {
      leader.expectAccepted(
        .recordSync, RecordSyncRequest(team: "red", sync: Team.Sync(commit: "c2", error: error)))
    }
    leader.principal = "ann"
    update(&leader, Team(name: "red"), "syncers")
    addPrincipal(&leader, "checks", Binding(role: .viewer))
    (leader.principal, request.validateOnly) = ("checks", true)
    leader.expect("team.noSyncer", .applyJobs, request)
    leader.principal = "ann"
  }

  private static func namedApprovers(_ leader: inout Leader) {
    for name in ["editor", "lead", "other"] {
      addPrincipal(&leader, name, Binding(role: .operator))
    }
    let approval = Approval(by: .operator, approvers: ["editor", "lead"], notEditor: true)
    leader.command("releases") { $0.approval = approval }
    leader.principal = "editor"
    leader.edit("releases", "command") { $0.command = "release --all" }
    leader.principal = "ann"
    leader.command("repaints") { ($0.module, $0.approval) = ("red", Approval(by: .operator)) }
    update(&leader, Team(name: "red", approvers: ["red-lead"]), "approvers")
    let (release, repaint) = (leader.enqueue("releases"), leader.enqueue("repaints"))
    for (principal, id, rule) in [
      ("other", release, "approval.notListed"), ("editor", release, "approval.editor"),
      ("lead", release, nil), ("red-dev", repaint, "approval.notTeamApprover"),
      ("red-lead", repaint, nil),
    ] {
      leader.principal = principal
      leader.expect(
        rule, .approveExecution, bytes: ApproveExecutionRequest(execution: id.text).encoded())
    }
    leader.principal = "ann"
    for id in [release, repaint] { leader.cancel(id) }
  }

  private static func teamDeletion(_ leader: inout Leader) {
    let request = DeleteTeamRequest(team: "red")
    leader.expect("team.hasJobs", .deleteTeam, request)
    for name in leader.jobNames where leader.storedJob(name).module == "red" {
      leader.expectAccepted(.deleteJob, DeleteJobRequest(job: name, liveExecutions: .cancel))
    }
    leader.finishSteps()
    leader.expect("team.hasSecrets", .deleteTeam, request)
    leader.expectAccepted(.deleteSecret, DeleteSecretRequest(secret: "red/token"))
    leader.expectAccepted(.deleteTeam, request)
  }
}

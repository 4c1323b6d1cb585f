import Leader
import Messages
import ReleasedLog
import StateMachine
import Units

/// Random logs that add the features of machine version 12 to those of earlier versions.
extension Scripts {
  fileprivate static let featuresOfVersion12: [Change<Job>] = [
    { $0.edition = 2027 },
    { ($0.handler, $0.steps, $0.edition) = ("", conditionalSteps, 2027) },
    { ($0.handler, $0.steps, $0.mayMove) = ("", conditionalSteps, false) },
    {
      ($0.handler, $0.edition) = ("", 2027)
      $0.steps = [FlowStep(name: "f3", retries: 1), FlowStep(name: "plain", spread: true)]
    },
    { ($0.handler, $0.command, $0.expectReboot) = ("", "reboot", true) },
    { ($0.watched, $0.schedule) = (true, "* * * * *") },
    { ($0.event, $0.coalesce) = ("vm.up", true) },
    { ($0.orderGroup, $0.schedule) = ("night", "* * * * *") },
    { $0.timeouts = Timeouts(attempt: .seconds(30), maxOverrun: .minutes(1)) },
  ]

  /// A log with access control also has a team.
  ///
  /// - Parameter version: the machine version to which the log is raised halfway.
  static func teamRandom(
    _ leader: inout Leader, seed: UInt64, steps: Int, raisingTo version: UInt32? = nil
  ) {
    var mix = FeatureMix(random: SeededGenerator(seed: seed))
    mix.features += runFeatures + featuresOfVersion10 + featuresOfVersion11
    prepare(&mix, &leader)
    if leader.machine.access.isOn {
      let team = Team(name: "mix", operators: ["by-module"], hosts: ["h0", "h1"])
      leader.expectAccepted(.createTeam, CreateTeamRequest(team: team))
      mix.features += Array(repeating: { $0.module = "mix" }, count: 12)
    }
    let channel = NoticeChannel(name: "all", url: "https://example.org", allJobs: true)
    leader.expectAccepted(.createNoticeChannel, CreateNoticeChannelRequest(channel: channel))
    mix.features += featuresOfVersion12 + featuresOfVersion12
    for step in 0..<steps {
      if step == (version == nil ? 0 : steps / 2) {
        leader.raiseVersion(to: version ?? leader.machine.version)
      }
      switch mix.random.below(9) {
      case 0, 1: mix.runStep(&leader)
      case 2: mix.operatorStep(&leader)
      case 3: mix.teamStep(&leader)
      default: mix.step(&leader)
      }
    }
    let accepted = leader.recording.coverage.versions[leader.machine.version]?.accepted ?? [:]
    leader.check(
      [.grant, .complete, .reportRun, .decideAlerts].filter { accepted[$0] == nil }, is: [])
    leader.pass(.hours(24 * 100))
    leader.clean()
  }
}

extension Scripts.FeatureMix {
  fileprivate mutating func teamStep(_ leader: inout Leader) {
    let (host, job) = ("h\(random.below(4))", "f\(random.below(4))")
    switch random.below(leader.machine.access.isOn ? 12 : 8) {
    case 0, 1:
      let report = ReportRunRequest(
        job: job, runId: "r\(random.below(9))", host: host, startTime: leader.clock,
        duration: isOne(in: 3) ? nil : .seconds(1), exitCode: isOne(in: 3) ? 1 : 0)
      leader.send(.reportRun, report)
    case 2: leader.notify()
    case 3: if let grant = pick(leader.running) { leader.failToStop(grant) }
    case 4:
      let labels = isOne(in: 2) ? [Label("ephemeral", "true")] : []
      leader.worker(on: host, boot: "b\(random.below(3))") { $0.labels += labels }
    case 5, 6:
      var definition = Job(name: job, handler: "run")
      pick(Scripts.featuresOfVersion12)?(&definition)
      leader.send(.updateJob, UpdateJobRequest(job: definition))
    case 7: leader.proceed(leader.start(.requeue) { $0.filter = "job = \(job) AND host = \(host)" })
    case 8, 9:
      let owners = pick([HostOwners(teams: ["mix"]), HostOwners(shared: true), HostOwners()])
      leader.send(.assignHost, AssignHostRequest(host: host, owners: owners))
    default:
      let team = Team(name: "mix", pools: ["shared"], listens: ["vm.*"], jobs: [job, "plain"])
      let path = pick(["pools", "listens", "emits", "jobs"]) ?? ""
      leader.send(.updateTeam, UpdateTeamRequest(team: team, updateMask: [path]))
    }
  }
}

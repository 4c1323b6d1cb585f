import Leader
import Messages
import StateMachine
import Units

/// Random work of operators, such as drains, silences and renames.
extension Scripts {
  static let featuresOfVersion11: [Change<Job>] = [
    { ($0.handler, $0.steps) = ("", conditionalSteps) },
    { ($0.handler, $0.steps, $0.workspace) = ("", conditionalSteps, true) },
    { ($0.handler, $0.command, $0.placement) = ("", "true", Placement(required: "rack = far")) },
    { $0.notify = NotifyPolicy(to: ["all"], afterFailures: 2) },
  ]
}

extension Scripts.FeatureMix {
  mutating func operatorStep(_ leader: inout Leader) {
    let (host, job) = ("h\(random.below(4))", "f\(random.below(4))")
    let until = leader.clock + .minutes(2)
    switch random.below(14) {
    case 0:
      leader.send(
        .drainHost, DrainHostRequest(host: host, untilTime: until, holdSteps: isOne(in: 3)))
    case 1: leader.send(.resumeHost, ResumeHostRequest(host: host))
    case 2: leader.send(.addHost, Scripts.sshHost("h3"))
    case 3:
      let silence =
        isOne(in: 2) ? Silence(job: job, untilTime: until) : Silence(host: host, untilTime: until)
      leader.send(.createSilence, CreateSilenceRequest(silence: silence))
    case 4:
      guard let id = pick(leader.incidents) else { return }
      leader.send(
        .acknowledgeIncident, AcknowledgeIncidentRequest(incident: id, undo: isOne(in: 4)))
    case 5:
      for (old, new) in [(job, "renamed"), ("renamed", job)] {
        leader.send(.renameJob, RenameJobRequest(job: old, newName: new))
      }
    case 6: leader.setTimeBack(by: .seconds(30))
    case 7:
      leader.review(
        isOne(in: 2) ? [ClusterFinding(check: "disk", subject: "n1", isSevere: true)] : [])
    case 8:
      let schedule = Schedule(name: "s\(random.below(2))", job: job, timing: .cron("* * * * *"))
      var definition = Job(name: job, handler: "run")
      pick(features)?(&definition)
      leader.send(
        .applyJobs, ApplyJobsRequest(jobs: [definition], withSchedules: true, schedules: [schedule])
      )
    default:
      let failing = isOne(in: 3) ? job : ""
      leader.endAttempts { $0.job == failing }
      leader.startReady()
    }
  }
}

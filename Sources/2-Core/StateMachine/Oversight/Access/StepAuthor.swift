import Definitions
import Messages
import Units

/// The person with a narrowed role who last defined a flow's steps. Steps refer to jobs by name, so this
/// decides whether they may run a job that has taken such a name since.
struct StepAuthor: Hashable, Sendable {
  var principal: String
  /// The author's rights at that time, so that the flow outlasts the author's access.
  var rights: AccessRights
  /// The jobs that the steps referred to at that time.
  var jobs: [RecordID]
}

extension StepAuthor {
  func write(to record: inout RecordWriter) {
    record.text(principal)
    record.numbers(jobs.map(\.rawValue))
    record.number(rights.grants.count)
    for grant in rights.grants { grant.write(to: &record) }
  }

  init(from record: inout RecordReader) {
    principal = record.text()
    jobs = record.numbers().map { RecordID($0) }
    rights = AccessRights(grants: (0..<record.items()).map { _ in AccessGrant(from: &record) })
  }
}

extension StateMachine {
  /// Returns the value of `JobState.stepAuthor` for a new definition of a job.
  func stepAuthor(of new: JobDefinition, replacing job: Int32?, by principal: String)
    -> Boxed<StepAuthor>?
  {
    let known = job.flatMap { jobs[job: $0].stepAuthor }
    guard version.follows(settled: .rightsFollowWork), !principal.isEmpty,
      new.steps.contains(where: \.runsJob)
    else { return known }
    let rights = access.rights(of: principal)
    let used = new.steps.filter(\.runsJob).compactMap { jobs.slot(nameOrID: $0.jobName) }
    if let job, flowDefinition(of: job)?.steps == new.steps {
      // Any other edit confirms forbidden steps, if the editor may run their jobs.
      guard used.contains(where: { !permitsStep($0, of: job) }),
        jobsOfSteps(new.steps).allSatisfy({ rights.has(.operator, over: target(ofJob: $0)) })
      else { return known }
    }
    guard !rights.hasEverywhere(.operator) else { return nil }
    return Boxed(
      StepAuthor(principal: principal, rights: rights, jobs: used.map { jobs[job: $0].id }))
  }

  package func permitsStep(_ job: Int32, of flow: Int32) -> Bool {
    if hasTeams, case let module = module(ofJob: flow), !isClustersOwn(module) {
      guard permits(JobEffect(.job, jobs[job: job].name), in: module) else { return false }
      if access.teams.owner(of: module) != nil { return true }
    }
    guard access.isOn, let author = jobs[job: flow].stepAuthor?.value else { return true }
    let target = jobs.directory.target(of: jobs[job: job].id)
    return author.jobs.contains(jobs[job: job].id) || jobs[job: job].creator == author.principal
      || author.rights.has(.operator, over: target) || syncs(author.rights, job: target.name)
      || access.rights(of: author.principal).has(.operator, over: target)
  }
}

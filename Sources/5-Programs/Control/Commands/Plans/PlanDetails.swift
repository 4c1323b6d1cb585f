internal import Masking
internal import Messages

/// What a plan covers but does not list: the process settings of the job versions that it runs.
struct PlanDetails {
  private struct Key: Hashable {
    let job: String
    let version: UInt64

    init(_ part: RunPlan.Part) { (job, version) = (part.job, part.jobVersion) }
  }

  /// Nil for a version that could not be read.
  private var jobs: [Key: Job?] = [:]
  /// Where the run may differ from what the jobs' current definitions suggest.
  private(set) var notes: [String] = []

  init() {}

  init(of plan: RunPlan?, on cluster: Cluster) async {
    guard let plan, let run = plan.parts.first else { return }
    for part in plan.parts where !(part.command.isEmpty && part.handler.isEmpty) {
      guard !jobs.keys.contains(Key(part)) else { continue }
      let revision: JobRevision? = try? await cluster.read(
        Methods.JobService.getJobVersion,
        GetJobVersionRequest(job: part.job, version: part.jobVersion))
      jobs.updateValue(revision?.job, forKey: Key(part))
      if part.job != run.job, plan.parts.count > 2, revision?.job?.parameters != nil {
        notes = ["the outputs of earlier steps can replace the defaults of a step's job"]
      }
    }
    let current: Job? = try? await cluster.read(
      Methods.JobService.getJob, GetJobRequest(job: run.job))
    guard let current, current.version > run.jobVersion else { return }
    notes += [
      "the run uses version \(run.jobVersion) of \(run.job), "
        + "but the job is at version \(current.version)",
      "to use the newer version, cancel this run and start another",
    ]
  }

  /// Returns the fields of a part, with their passwords hidden.
  func rows(of part: RunPlan.Part) -> [(String, [String])] {
    guard !(part.command.isEmpty && part.handler.isEmpty), let found = jobs[Key(part)] else {
      return []
    }
    guard let job = found.map(part.settings) else {
      return [("env", ["(the job's settings could not be read)"])]
    }
    func lines(_ text: String) -> [String] {
      text.unicodeScalars.split(separator: "\n").map { String(Substring($0)) }
    }
    let masker = Masker()
    let options = job.launcherOptions.map { "\($0.key)=\(masker.mask($0.value, named: $0.key))" }
    let variables = job.environment.map { "\($0.key)=\(masker.mask($0.value, named: $0.key))" }
    let schema = (try? JSON(parsing: job.payloadSchema)).map { masker.mask($0).encoded } ?? ""
    return [
      ("via", [job.launcher]), ("with", options.flatMap(lines)),
      ("env", variables.flatMap(lines)), ("directory", [job.directory]),
      ("secrets", job.secrets.map(\.text)),
      ("input", lines(masker.mask(job.input))),
      ("accepts", ParameterFlags.lines(JobParameters(schema: Array(schema.utf8)))),
    ]
  }
}

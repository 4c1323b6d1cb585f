import Gateway
import JobFiles
import Masking
import Messages
import Units
import YAML

/// The text of the YAML editor, which is read, compared and applied as `clusterctl job apply` would.
struct JobText {
  /// These limits bound the work of a preview, which every pause in typing requests. The limit on values
  /// counts each alias as a copy.
  static let (maxBytes, maxLines, maxValues) = (512 << 10, 10_000, 20_000)
  private static let fileName = "job.yaml"

  /// The job as the user wrote it, with markers in place of its hidden passwords.
  let wanted: WantedJob
  /// Nil for a new job.
  private let original: PortableJob?

  init(_ text: String, editing original: PortableJob?) throws {
    guard text.utf8.count <= Self.maxBytes, text.utf8.count(where: { $0 == 10 }) < Self.maxLines
    else {
      throw Problem(
        "the text exceeds \(ByteCount(Self.maxBytes)) or \(Self.maxLines) lines",
        hint: "apply a job of this size with 'clusterctl job apply -f FILE'", status: .data)
    }
    let jobs =
      try text.trimmed.isEmpty
      ? []
      : FileObject.documents(
        file: Self.fileName, text: Bytes(text.utf8), maxValues: Self.maxValues,
        maxBytes: Self.maxBytes
      ).flatMap(JobFile.jobs)
    guard let first = jobs.first else { throw Problem("the text defines no job", status: .data) }
    guard jobs.count == 1 else {
      throw jobs[1].source.problem(
        "the editor saves one job, but this is a second one",
        hint: "remove it, or apply several jobs with 'clusterctl job apply -f FILE'")
    }
    if let name = original?.job.name, first.job.name != name {
      throw (first.source["name"] ?? first.source).problem(
        "the name must stay \(name)", hint: "use Rename or Copy on the job's page")
    }
    guard first.schedules.count <= PortableJob.maxSchedules,
      first.job.steps.count <= StepCard.maxCount
    else {
      throw first.source.problem(
        "the editor supports at most \(StepCard.maxCount) steps and \(PortableJob.maxSchedules) schedules"
      )
    }
    (wanted, self.original) = (first, original)
  }

  /// Returns the job as in `clusterctl job export -o yaml`, without the list around it.
  static func text(of spec: JobSpec) throws -> String { YAMLText.file(try spec.json()) }

  /// Splits a message about the text into the line that it names, and the rest.
  static func line(in message: String) -> (line: Int?, rest: String) {
    guard let match = message.prefixMatch(of: /job\.yaml, line (\d+)(?:, column \d+)?:? ?/) else {
      return (nil, message)
    }
    return (
      Int(match.1), String(message[match.range.upperBound...]).replacing("\(fileName), ", with: "")
    )
  }

  /// The text that the editor would show after saving, without comments and default values.
  func normalized() throws -> String {
    let settings = original?.stored.settings ?? Settings()
    return try Self.text(of: JobSpec(wanted.job, wanted.schedules.map(\.schedule), settings))
  }

  /// Saves the job and its schedules in one command, or only checks that command.
  func apply(isDryRun: Bool, _ context: RequestContext) async throws -> (
    plan: JobPlan, warnings: [Warning]
  ) {
    let restored = try original.map { try wanted.restoringPasswords(of: $0) } ?? wanted
    var plan = try JobPlan(restored, in: original?.stored ?? StoredJobs())
    try plan.checkPayloads()
    // As in `job apply`, an unchanged job is not sent, so that it keeps its version in any case.
    guard plan.hasChanges || !plan.disabledAgainstFile.isEmpty else { return (plan, []) }
    var request = ApplyJobsRequest(jobs: [plan.job], validateOnly: isDryRun)
    (request.withSchedules, request.schedules) = (true, plan.statedSchedules)
    if original == nil { request.jobs[0].edition = JobEditor.newEdition }
    request.expectedVersions = [original?.job.version ?? 0]
    do {
      let answer: ApplyJobsResponse = try await context.node.write(
        Methods.JobService.applyJobs, request, form: isDryRun ? "" : context.input[Form.keyName])
      plan.add(Set(answer.items.first?.changedFields ?? []), owner: "")
      return (plan, answer.items.first?.after?.codedWarnings ?? [])
    } catch let refusal as HTTPProblem {
      let failure = refusal.failure
      if original == nil, failure.reason == .versionMismatch {
        throw (wanted.source["name"] ?? wanted.source).problem(
          "a job named \(wanted.job.name) already exists", hint: "choose another name")
      }
      var problem = Problem(Passwords.hiding(inText: failure.message), status: .data)
      problem.field = failure.violations.first?.field ?? ""
      problem.hint = failure.hint ?? failure.entry("hint")
      if let located = JobPlan.locating(problem, in: [plan]) { throw located }
      throw refusal
    }
  }
}

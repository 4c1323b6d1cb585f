import HummingbirdCore
import JobFiles
import Masking
import Messages
import Units

/// A stored job with all its schedules, from which copies, exports and the YAML editor start.
struct PortableJob: Sendable {
  static let maxSchedules = 500

  let job: Job
  let schedules: [Schedule]
  private var settings = Settings()
  /// Whether the node has already hidden the passwords, because the user may not change the job.
  private var isViewed = false

  init(_ job: Job, _ schedules: [Schedule]) { (self.job, self.schedules) = (job, schedules) }

  init(_ context: RequestContext) async throws {
    let job = try await context.job()
    let list = try await context.schedules(of: job, limit: Self.maxSchedules)
    guard list.nextPageToken.isEmpty else {
      throw Failure(
        .failedPrecondition, .fieldInvalid,
        """
        the job has more than \(list.schedules.count) schedules: use 'clusterctl job export' \
        instead
        """)
    }
    self.init(job, list.schedules)
    isViewed = !context.over(job).may(.operator)
    settings =
      try await context.readIfServed(Methods.SettingsService.getSettings, GetSettingsRequest())
      ?? settings
  }

  var stored: StoredJobs {
    StoredJobs(jobs: [job.name: job], schedules: [job.name: schedules], settings: settings)
  }

  var spec: JobSpec { JobSpec(job, schedules, settings) }

  var specWithoutPasswords: JobSpec {
    var schedules = schedules
    let passwords = Passwords(schemas: [job.payloadSchema])
    for index in schedules.indices {
      schedules[index].payload = passwords.hiding(in: schedules[index].payload)
    }
    return JobSpec(job.withoutPasswords, schedules, settings)
  }

  /// Returns the job and its schedules without the fields that the cluster sets.
  func copy() throws -> (job: Job, schedules: [Schedule]) {
    (try FieldValues(of: job).message(), try schedules.map { try FieldValues(of: $0).message() })
  }

  static func export(_ context: RequestContext) async throws -> Response {
    let (source, isYAML) = (try await PortableJob(context), context.input["format"] == "yaml")
    let name = source.job.name + (isYAML ? ".yaml" : ".json")
    return .download(name, Bytes(try source.file(asYAML: isYAML).utf8))
  }

  /// Returns the file that `clusterctl job export` prints, with its passwords hidden.
  func file(asYAML: Bool = false) throws(Failure) -> String {
    let shown = specWithoutPasswords
    try check(asYAML: asYAML)
    let bytes = asYAML ? (try? JobSpec.yaml(of: [shown])) ?? [] : JobSpec.file(of: [shown])
    let text = String(decoding: bytes, as: UTF8.self)
    guard shown != spec || isViewed && text.contains(Masker.marker) else { return text }
    let note = "Replace each \(Masker.marker) and delete this line"
    return JobSpec.marking(
      text, asYAML: asYAML,
      note: isViewed ? note : "\(note), or use: clusterctl job export \(job.name)")
  }

  /// Throws if a file cannot describe the whole job.
  func check(asYAML: Bool) throws(Failure) {
    guard job.isInService else {
      throw Failure(
        .failedPrecondition, .fieldInvalid,
        "job \(job.name) is out of service, so its schedules cannot be exported")
    }
    do { if asYAML { _ = try spec.json() } } catch {
      throw Failure(.failedPrecondition, .fieldInvalid, error.message)
    }
  }
}

import Messages
import Units

/// The fields that make a job's executions parents.
extension FieldTable<Job> {
  static let flows: [JobField] = [
    steps,
    flowRow(
      "child_policy", \.childPolicy, "childPolicy", .choice, "fail-parent; a target: continue",
      "what follows when a step, child or host does not complete"),
    target,
    flowRow(
      "target.mode", \.target.orEmpty.mode, "target/mode", .choice, "all; with `count`: count",
      "on how many of the matching hosts"),
    flowRow(
      "target.count", \.target.orEmpty.count, "target/count", .number(1...10_000), "none",
      "so many hosts"),
    flowRow(
      "target.wave", \.target.orEmpty.wave, "target/wave", .number(0...10_000), "all",
      "hosts at a time"),
    flowRow(
      "target.wave_pause", \.target.orEmpty.wavePause, "target/wavePause",
      .durationOrZero(max: maxDuration),
      "none", "between two waves"),
    flowRow(
      "target.stop_after", \.target.orEmpty.stopAfter, "target/stopAfter", .number(0...10_000),
      "never", "failures after which no further wave begins"),
    flowRow(
      "target.wait_for_host", \.target.orEmpty.waitForHost, "target/waitForHost",
      .durationOrZero(max: maxDuration), "5m", "how long a host may be away when it has its turn"),
    flowRow(
      "target.seen_within", \.target.orEmpty.seenWithin, "target/seenWithin",
      .durationOrZero(max: maxDuration), "24h",
      "a host without a worker counts if it had one this recently"
    ),
  ]

  private static var steps: JobField {
    var field = flowRow(
      "steps", \.steps, "steps", .steps, "none",
      "instead of `handler`: other jobs that run in order")
    field.check = FlowCheck.steps(of:_:)
    return field
  }

  private static var target: JobField {
    var field = flowRow(
      "target", \.target, "target", .object(.target), "one worker", "runs it on several hosts")
    field.check = { job, path throws(Refusal) in try FlowCheck.target(job.target, path) }
    return field
  }

  private static func flowRow<Value: Equatable & Sendable>(
    _ path: String, _ member: any WritableKeyPath<Job, Value> & Sendable, _ key: String,
    _ value: ManifestValue<Value>, _ defaultValue: String, _ meaning: String
  ) -> JobField {
    JobField(
      path, member, since: .v9,
      manifest: ManifestEntry(key, value, defaultValue, meaning, since: .v9))
  }
}

extension ManifestValue<[FlowStep]> {
  fileprivate static var steps: Self {
    Self(kind: .list(.step)) { object, key throws(Refusal) in
      try object.objects(key).map { item throws(Refusal) in
        FlowStep(
          name: try item.text("name") ?? "", job: try item.text("job") ?? "",
          needs: try item.texts("needs") ?? [],
          payload: item.gives("payload") ? try item.json("payload") : [])
      }
    }
  }
}

extension ManifestPart {
  static let stepKeys = [
    ManifestKey("name", .text(maximum: 255), "", "of the step"),
    ManifestKey("job", .text(maximum: 255), "the step's name", "the job that it runs"),
    ManifestKey("needs", .texts, "none", "steps that complete first, and whose results it gets"),
    ManifestKey(
      "payload", .json(maximum: FlowCheck.maxStepPayloadBytes), "the flow's", "for its job"),
  ]
}

extension Manifest {
  /// Fills in the mode of a target, and checks it and the steps.
  static func completeFlow(of job: inout Job, _ item: ManifestObject) throws(Refusal) {
    if item.gives("target"), job.target.orEmpty.mode == .unspecified {
      job.target.orEmpty.mode = job.target.orEmpty.count > 0 ? .count : .all
    }
    try FlowCheck.target(job.target, item.field("target"))
    try FlowCheck.steps(of: job, item.field("steps"))
    guard item.gives("steps"), job.handler.isEmpty, !job.isCommand else { return }
    if job.steps.isEmpty { throw .required(item.field("steps")) }
    if job.name.isEmpty { throw .required(item.field("name")) }
  }
}

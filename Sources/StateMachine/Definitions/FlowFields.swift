import Messages
import Units

/// The job fields that give an execution children: the steps of a flow, or runs on several hosts.
extension FieldTable<Job> {
  static let flows: [JobField] = [
    steps,
    row("child_policy", \.childPolicy, "childPolicy", .choice),
    target,
    row("target.mode", \.target.orEmpty.mode, "target/mode", .choice),
    row("target.count", \.target.orEmpty.count, "target/count", .number(1...10_000)),
    row("target.wave", \.target.orEmpty.wave, "target/wave", .number(0...10_000)),
    row(
      "target.wave_pause", \.target.orEmpty.wavePause, "target/wavePause",
      .durationOrZero(max: maxDuration)),
    row("target.stop_after", \.target.orEmpty.stopAfter, "target/stopAfter", .number(0...10_000)),
    row(
      "target.wait_for_host", \.target.orEmpty.waitForHost, "target/waitForHost",
      .durationOrZero(max: maxDuration)),
    row(
      "target.seen_within", \.target.orEmpty.seenWithin, "target/seenWithin",
      .durationOrZero(max: maxDuration)),
  ]

  private static var steps: JobField {
    var field = row("steps", \.steps, "steps", .steps)
    field.check = { job, path throws(Refusal) in
      try FlowCheck.steps(of: job, path, at: StateMachine.newestVersion)
    }
    field.earlierCheck = (
      .v10,
      { job, path throws(Refusal) in
        try FlowCheck.steps(of: job, path, at: MachineVersion.v9.rawValue)
      }
    )
    return field
  }

  private static var target: JobField {
    var field = row("target", \.target, "target", .object(.target))
    field.check = { job, path throws(Refusal) in try FlowCheck.target(job.target, path) }
    return field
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
    ManifestKey("name", .text(maximum: 255), "", "The name of the step."),
    ManifestKey("job", .text(maximum: 255), "the step's name", "The job that the step runs."),
    ManifestKey(
      "needs", .texts, "none",
      "The steps that must complete first. The step receives their results."),
    ManifestKey(
      "payload", .json(maximum: FlowCheck.maxStepPayloadBytes), "the flow's payload",
      "The payload for the step's job."),
  ]
}

extension Manifest {
  /// Fills in the default mode of the job's target, and validates the target and the steps.
  static func completeFlow(of job: inout Job, _ item: ManifestObject, at version: UInt32)
    throws(Refusal)
  {
    if item.gives("target"), job.target.orEmpty.mode == .unspecified {
      job.target.orEmpty.mode = job.target.orEmpty.count > 0 ? .count : .all
    }
    try FlowCheck.target(job.target, item.field("target"))
    try FlowCheck.steps(of: job, item.field("steps"), at: version)
    guard item.gives("steps"), job.handler.isEmpty, !job.isCommand else { return }
    if job.steps.isEmpty { throw .required(item.field("steps")) }
    if job.name.isEmpty { throw .required(item.field("name")) }
  }
}

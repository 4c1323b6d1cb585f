import Messages
import Units

/// A job's target and steps. The form that runs a job has the rows of the target too.
extension FormRow<Job> {
  static let targetGroup = "On many hosts"

  static let target: [JobRow] = [
    hosts,
    number(
      "target.wave", \.target.orEmpty.wave, "wave", "Hosts in a wave", hint: "Empty is all at once."
    ),
    duration("target.wave_pause", \.target.orEmpty.wavePause, "wave-pause", "Pause between waves"),
    number(
      "target.stop_after", \.target.orEmpty.stopAfter, "stop-after", "Stop after failures",
      hint: "No wave begins after so many. Empty is no limit."),
    duration(
      "target.wait_for_host", \.target.orEmpty.waitForHost, "wait-for-host",
      "Wait for a host that is away", hint: "Empty is 5m."),
    duration(
      "target.seen_within", \.target.orEmpty.seenWithin, "seen-within", "Count hosts seen within",
      hint: "Empty is 24h; 0s counts only those that are here."),
  ]

  static let flow: [JobRow] = [
    lines(
      "steps", \.steps, "step", "Steps",
      hint: "Instead of a command. NAME[=JOB][:NEED,NEED] [PAYLOAD], one a line, as in test:build.",
      text: { $0.text }, parse: { FlowStep(text: $0) }
    ).repeated(clearedBy: "no-steps").with { $0.hiding(FlowStep.hidingPasswords) },
    childPolicy,
  ]

  private static let hosts = JobRow(
    "target", "target",
    {
      Field(
        "target", "How many hosts", .text, $0.target?.hostsText ?? "",
        hint: "Of those that match: all, a number, or one for an ordinary run.")
    }
  ) { values, job throws(Failure) in
    guard !values.text("target").isEmpty else {
      job.target = nil
      return
    }
    guard let typed = Target(hosts: values.text("target")) else {
      throw .field("target", .fieldInvalid, "write all, one, or a number from 1")
    }
    job.target.orEmpty.mode = typed.mode
    job.target.orEmpty.count = typed.count
  }

  /// The default differs for a target, so it is a choice of its own.
  private static let childPolicy = JobRow(
    "child_policy", "child-policy",
    { job in
      let choices =
        [("", "Hosts go on; steps and children stop")] + policies.map { ($0.key.word, $0.value) }
      return Field(
        "child_policy", "If a part fails", .choice(choices),
        job.childPolicy == .unspecified ? "" : job.childPolicy.word)
    }
  ) { values, job in job.childPolicy = values.choice("child_policy") }

  fileprivate static let policies: KeyValuePairs<Execution.ChildPolicy, String> = [
    .failParent: "The others are cancelled", .continue: "The others go on",
    .ignore: "It does not count",
  ]
}

extension Job {
  var flowFacts: [(String, HTML?)] {
    let policy = JobRow.policies.first { $0.key == childPolicy }?.value.lowercased()
    return [("Target", target?.html), ("If a part fails", .text(policy ?? ""))]
  }
}

extension FlowStep {
  var withoutPasswords: FlowStep {
    FlowStep(name: name, job: job, needs: needs, payload: Passwords().hiding(in: payload))
  }

  fileprivate static func hidingPasswords(inLines text: String) -> String {
    text.split(separator: "\n").map {
      FlowStep(text: String($0))?.withoutPasswords.text ?? String($0)
    }
    .joined(separator: "\n")
  }
}

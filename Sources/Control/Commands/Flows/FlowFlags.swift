internal import ArgumentParser
internal import Messages
internal import Units

/// The flags for targets, steps and children.
enum FlowFlags {
  static let ofJob: [FlagRow] =
    shared + [
      FlagRow(
        "steps", "step",
        "Runs a job after the steps that it needs; JSON after a space is its payload. May be repeated.",
        valueName: "name[=job][:need,…]", clearFlag: "no-steps"
      ) { ["steps": .list(try $0.map { FieldValues(of: try step($0)) })] }
    ]

  static let ofExecution: [FlagRow] =
    shared + [
      FlagRow("parent", "parent", "A live execution that gets it as a child.", valueName: "id"),
      FlagRow(
        "children", "children", "A JSON list of executions that run first; - is standard input.",
        valueName: "file", completion: .file()
      ) { ["children": .list(try $0.flatMap(children))] },
    ]

  private static let shared: [FlagRow] = [
    FlagRow(
      "target", "target", "On how many of the hosts that match it runs.", valueName: "all|n|one",
      completion: .list(["all", "one"])
    ) { texts in
      guard let target = Target(hosts: texts[0]) else {
        throw Problem(
          "--target: '\(Table.cut(texts[0], to: 80))' is no number of hosts",
          hint: "write all, one, or a number from 1; --on selects the hosts", status: .usage)
      }
      return [
        "target.mode": .number(UInt64(target.mode.rawValue)),
        "target.count": .number(UInt64(target.count)),
      ]
    },
    FlagRow("target.wave", "wave", "Hosts at a time; 0 is all."),
    FlagRow("target.wave_pause", "wave-pause", "Between the end of a wave and the next one."),
    FlagRow(
      "target.stop_after", "stop-after", "No wave begins after so many failures; 0 is no limit."),
    FlagRow(
      "target.wait_for_host", "wait-for-host", "How long a wave waits for a host that is away."),
    FlagRow(
      "target.seen_within", "seen-within",
      "A host that is away counts if it was here this recently."),
    FlagRow("child_policy", "child-policy", "What follows if a step, a host or a child fails."),
  ]

  private static func step(_ text: String) throws(Problem) -> FlowStep {
    guard let step = FlowStep(text: text) else {
      throw Problem(
        "--step: '\(Table.cut(text, to: 80))' is no step",
        hint: #"as in build, test:build, or 'ship=deploy:build,test {"to":"eu"}'"#, status: .usage)
    }
    return step
  }

  private static func children(in file: String) throws -> [FieldValues] {
    let path = file.hasPrefix("@") ? String(file.dropFirst()) : file
    let example = #"the file has a list, as in [{"job": "resize", "payload": {"size": 64}}]"#
    guard let text = try JSONFile.text(path, limit: 4 << 20) else {
      throw Problem("there is no file \(Table.cut(path, to: 200))", hint: example, status: .missing)
    }
    let name = path == "-" ? "standard input" : path
    guard text.contains(where: { $0 > 0x20 }) else {
      throw Problem("\(name) is empty", hint: example, status: .data)
    }
    return try FileObject(file: name, text: text).elements().map {
      try $0.values(of: ExecutionOptions.type)
    }
  }

  /// What a run keeps of its job's target. In the API a mode replaces all of that, so `--target 10`
  /// alone would lose the job's waves.
  static func inherited(from job: String, by given: GivenFields, on cluster: Cluster) async throws
    -> FieldValues
  {
    guard given.paths.contains(where: { $0.isOrIsIn("target") }),
      given["target"].flatMap(Target.init(hosts:))?.mode != .one
    else { return [:] }
    let stored: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: job))
    return FieldValues(of: Job(target: stored.target))
  }
}

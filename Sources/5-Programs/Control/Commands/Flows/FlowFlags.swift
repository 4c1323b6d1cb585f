internal import ArgumentParser
internal import Messages
internal import Units

/// The flags for targets, steps and children.
enum FlowFlags {
  static let ofExecution: [FlagRow] =
    JobOptions.rowsOfExecution("target", "child_policy") + [
      FlagRow(
        "parent", "parent", "Add the new execution as a child of this unfinished execution.",
        valueName: "id"),
      FlagRow(
        "children", "children",
        "A JSON file that lists child executions to run first, or - for standard input.",
        valueName: "file", completion: .file()
      ) { ["children": .list(try $0.flatMap(children))] },
    ]

  /// Gives `--wave` its form with a percentage. A wave has one size, so `--wave` and `--wave-percent`
  /// replace each other's value.
  static func adapting(wave row: FlagRow) -> FlagRow {
    let (hosts, percent) = ("target.wave", "target.wave_percent")
    var row = row
    row.rival = row.path == hosts ? percent : hosts
    guard row.path == hosts else { return row }
    (row.valueName, row.help) = (
      "n|percent", row.help + " A percentage of the hosts, such as 25%, also works."
    )
    row.isRivalValue = { $0.hasSuffix("%") }
    row.read = { texts in
      if let count = UInt32(texts[0]) { return [hosts: .number(UInt64(count))] }
      guard let share = Target.percent(in: texts[0]) else {
        throw Problem(
          "--wave: invalid size '\(Table.cut(texts[0], to: 80))'",
          hint: "use a number of hosts such as 2, or a percentage from 1% to 100%", status: .usage)
      }
      return [percent: .number(UInt64(share))]
    }
    return row
  }

  private static func children(in file: String) throws -> [FieldValues] {
    let path = file.hasPrefix("@") ? String(file.dropFirst()) : file
    let example =
      #"the file must contain a list, such as [{"job": "resize", "payload": {"size": 64}}]"#
    guard let text = try JSONFile.text(path, limit: 4 << 20) else {
      throw Problem("file not found: \(Table.cut(path, to: 200))", hint: example, status: .missing)
    }
    let name = path == "-" ? "standard input" : path
    guard text.contains(where: { $0 > 0x20 }) else {
      throw Problem("\(name) is empty", hint: example, status: .data)
    }
    return try FileObject(file: name, text: text).elements().map {
      try $0.values(of: ExecutionOptions.type)
    }
  }

  /// Returns the target settings that a run inherits from its job. In the API, setting a mode
  /// replaces the whole target, so `--target 10` alone would lose the job's waves.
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

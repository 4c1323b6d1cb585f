package import ArgumentParser
package import Messages
package import Units

/// Reads and shows a job's parameters and their values.
package enum ParameterFlags {
  static var definitionHelp: ArgumentHelp {
    ArgumentHelp(
      """
      Define a parameter, which the job receives as a variable. \(JobParameter.syntaxHelp) Can be \
      repeated.
      """, valueName: "parameter")
  }

  package static var valueHelp: ArgumentHelp {
    ArgumentHelp("Values for the job's parameters.", valueName: "key=value")
  }

  static func schema(_ source: Bytes, setting texts: [String], removing names: [String] = [])
    throws(Problem) -> Bytes
  {
    do { return try JobParameters.schema(source, setting: texts, removing: names) } catch {
      throw Problem(error.description, status: .usage)
    }
  }

  /// Rejects an argument that is not `KEY=VALUE`, before the cluster is contacted.
  package static func check(_ words: [String]) throws {
    guard let word = words.first(where: { !$0.unicodeScalars.dropFirst().contains("=") }) else {
      return
    }
    throw ValidationError(
      "unexpected argument '\(Table.cut(word, to: 80))': write the value of a parameter as KEY=VALUE"
    )
  }

  /// Adds `KEY=VALUE` arguments to a payload. The job is read, because its schema gives their types.
  static func payload(_ base: Bytes, adding words: [String], job: String, on cluster: Cluster)
    async throws -> Bytes
  {
    guard !words.isEmpty else { return base }
    let stored: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: job))
    return try payload(base, adding: words, job: stored.name, stored.parameters)
  }

  package static func payload(
    _ base: Bytes, adding words: [String], job: String, _ parameters: JobParameters?
  ) throws -> Bytes {
    guard !words.isEmpty else { return base }
    let values = try words.map { try Label(flag: $0, of: "parameter") }
    guard let parameters else {
      throw Problem(
        "job '\(job)' has no parameters",
        hint:
          "pass JSON with --payload, or define one with 'clusterctl job update \(job) --param NAME'",
        status: .usage)
    }
    do { return try parameters.payload(base, setting: values) } catch {
      throw Problem(error.description, status: .usage)
    }
  }

  /// Rejects a parameter that would lose its choices or its type, which happens when `--param` was meant
  /// to change only a default.
  static func checkChoices(from old: Job, to new: Job, except removed: [String]) throws(Problem) {
    let before = old.parameters?.all.filter { !removed.contains($0.name) } ?? []
    for now in new.parameters?.all ?? [] {
      guard now.choices.isEmpty, let was = before.first(where: { $0.name == now.name }),
        !was.choices.isEmpty || was.type != "string" && now.type == "string"
      else { continue }
      throw Problem(
        "--param '\(now.text)' accepts more values than '\(was.text)', which it would replace",
        hint: """
          to change only the default, repeat the type and the choices, as in NAME:integer=1|*2; to drop \
          them, add --unset-param \(now.name)
          """, status: .usage)
    }
  }

  /// Returns one line for each parameter of a job.
  static func lines(_ parameters: JobParameters?) -> [String] {
    (parameters?.all ?? []).map { one in
      let notes = [
        one.isRequired && one.defaultValue == nil ? "(required)" : nil,
        one.schema["description"]?.text,
      ]
      return LogText.printable(([one.text] + notes.compactMap { $0 }).joined(separator: "  "))
    }
  }

  /// Returns one line for each value of an execution. Unusual text is quoted, so that one value cannot
  /// look like two.
  static func lines(of execution: Execution) -> [String] {
    execution.parameters.map { one in
      let isPlain = one.value.utf8.allSatisfy { $0 > 0x20 && $0 != UInt8(ascii: "\"") }
      return LogText.printable("\(one.key)=\(isPlain ? one.value : JSON.string(one.value).encoded)")
    }
  }
}

/// The `KEY=VALUE` arguments of a run. ArgumentParser allows only one list of positional arguments,
/// which `clusterctl run` needs for the command after `--`, so this type has an argument for each
/// possible value.
struct ParameterArguments: ParsableArguments, CustomReflectable {
  private static var keys: [String] {
    let count = min(DirectParse.current?.wordCount ?? .max, JobParameters.maxCount)
    return (0..<count).map { "value\($0 + 1)" }
  }

  private(set) var words: [String] = []

  init() {}

  init(from decoder: any Decoder) throws {
    let container = try decoder.container(keyedBy: FlagKey.self)
    words = try Self.keys.compactMap {
      try container.decode(Argument<String?>.self, forKey: FlagKey(stringValue: $0)).wrappedValue
    }
  }

  var customMirror: Mirror {
    let keys = Self.keys
    let children = keys.map { key -> Mirror.Child in
      let help = ArgumentHelp(
        ParameterFlags.valueHelp.abstract, valueName: "key=value...",
        visibility: key == keys[0] ? .default : .private)
      return (key, Argument<String?>(help: help))
    }
    return Mirror(self, children: children)
  }
}

import Messages
import Units

/// The field of a job's form that defines parameters. It edits the payload schema, as `--param` does.
enum ParametersField {
  static let name = "parameters"

  static func field(_ job: Job) -> Field {
    Field(
      name, "Parameters", .lines(3),
      (job.parameters?.all ?? []).map(\.text).joined(separator: "\n"),
      hint: """
        Values to ask for when the job is run. The job receives them as variables. Enter one per line. \
        \(JobParameter.syntaxHelp)
        """
    ).hiding { _ in job.shownParameters.joined(separator: "\n") }
  }

  /// Returns the schema in the form with the changed lines applied.
  static func schema(_ values: FormValues) throws(Failure) -> Bytes {
    let (set, removed) = changes(values)
    let source = values.bytes("payload_schema")
    // The user may also have removed the parameter from the schema itself.
    let known = JobParameters(schema: source)?.names ?? []
    do throws(JobParameter.TextError) {
      return try JobParameters.schema(
        source, setting: set, removing: removed.filter(known.contains))
    } catch {
      throw .field(name, .fieldInvalid, error.description)
    }
  }

  static func adding(to command: CLICommand, _ values: FormValues) -> CLICommand {
    let (set, removed) = changes(values)
    return command.options("param", set).options("unset-param", removed)
  }

  /// Unchanged lines are left out, because the short form cannot express every schema.
  private static func changes(_ values: FormValues) -> (set: [String], removed: [String]) {
    func key(_ line: String) -> String { String(line.prefix { $0 != ":" && $0 != "=" }) }
    let field = values.fields.first { $0.name == name }
    let initial = values.restored[name] == nil ? field?.initial : field?.hiddenText?.stored
    let before = (initial ?? "").split(separator: "\n").map { String($0).trimmed }
    let after = values.lines(name).map(\.trimmed)
    let kept = Set(after.map(key))
    return (after.filter { !before.contains($0) }, before.map(key).filter { !kept.contains($0) })
  }
}

extension RequestContext {
  /// Returns the section with the values of an execution's parameters.
  func parameterSection(of execution: Execution, isMasked: Bool = true) async throws -> HTML {
    guard !execution.parameters.isEmpty else { return "" }
    let values = JSON.object(execution.parameters.map { JSON.Member($0.key, .string($0.value)) })
    var shown = Bytes(values.encoded.utf8)
    if isMasked { shown = try await passwords(ofJob: execution.job).hiding(in: shown) }
    let facts = (JobParameters.members(of: shown) ?? []).map { member -> (String, HTML?) in
      let text = member.value.text ?? ""
      let block: HTML = #"<pre class="document">\#(text)</pre>"#
      let isShort = text.utf8.count <= 80 && !text.contains(where: \.isNewline)
      return (member.key, text.isEmpty ? HTML.muted("empty") : isShort ? HTML.code(text) : block)
    }
    return .section("Parameters", .facts(facts))
  }
}

import Masking
import MessageSchema
import Messages
import Units

/// The field of a job's form that has a row for each parameter, and edits the payload schema. Its text
/// has a JSON object for each row.
enum ParametersField {
  private typealias Row = [String: String]

  static let name = "parameters"

  private static let types = [
    ("string", "Text"), ("integer", "Whole number"), ("number", "Number"),
    ("boolean", "True or false"), ("array", "JSON list"), ("object", "JSON object"),
  ]
  /// The fields of a row. `stored` is the parameter's name before the edit.
  private static let parts = [
    Field("name", "Parameter name"), Field("type", "Type", .choice(types)),
    Field("default", "Default value", .lines(1)), Field("enum", "Choices, one per line", .lines(1)),
    Field("description", "Help text", .lines(1)), Field("required", "Required", .checkbox),
    Field.hidden("stored"),
  ]

  static func field(_ job: Job) -> Field {
    let shown = JobParameters(schema: Passwords().hiding(in: job.payloadSchema))?.all ?? []
    let rows = shown.map { one -> Row in
      var row = ["name": one.name, "stored": one.name, "type": one.type]
      row["default"] = one.defaultValue.map(one.variableText)
      row["enum"] = one.choices.map(one.variableText).joined(separator: "\n")
      row["description"] = one.schema["description"]?.text
      row["required"] = one.isRequired ? "true" : nil
      return row
    }
    return Field(name, "Parameters", .parameters, text(rows))
  }

  /// Turns the posted rows into the field's text, and carries out the buttons Add and Remove.
  static func gather(_ input: inout Parameters) {
    let posted = (0..<JobParameters.maxCount).prefix { input.value(path($0, "name")) != nil }
    let button = input[Form.previewName]
    var rows = posted.filter { button != "parameter \($0)" }.map { index in
      parts.reduce(into: Row()) { $0[$1.name] = input[path(index, $1.name)] }
    }
    if button == "parameter new" { rows.append(["type": "string"]) }
    if !posted.isEmpty || !rows.isEmpty { input.set(name, text(rows)) }
  }

  static func html(_ text: String, remark: HTML) -> HTML {
    func button(_ label: String, _ row: String) -> HTML {
      #"<button name="\#(Form.previewName)" value="parameter \#(row)" formnovalidate>\#(label)</button>"#
    }
    let shown = rows(text).enumerated().map { index, row -> HTML in
      let controls = parts.map {
        Field(path(index, $0.name), $0.label, $0.kind).html(
          "parameter-\(index)-\($0.name)", value: row[$0.name] ?? "", offset: "", remark: "",
          isWrong: false)
      }
      return """
        <div class="parameter" role="group" aria-label="Parameter \(index + 1)">\(controls)\
        \(button("Remove", String(index)))</div>
        """
    }
    return """
      <div class="field" id="parameters">\(Form.defaultButton)<b>Parameters</b><p class="hint">Values \
      to ask for when the job is run. The job receives each one as an environment variable.</p>\
      <div class="problem">\(remark)</div>\(shown)\
      <div>\(if: shown.count < JobParameters.maxCount, button("Add parameter", "new"))</div></div>
      """
  }

  /// Describes the rows for an edit conflict.
  static func summary(_ text: String) -> String {
    rows(text).map { row in
      parts.dropLast().compactMap { part in row[part.name].map { "\(part.label): \($0)" } }
        .joined(separator: "; ")
    }.joined(separator: "\n")
  }

  /// Returns the schema in the form with the rows applied.
  static func schema(_ values: FormValues) throws(Failure) -> Bytes {
    let source = values.bytes("payload_schema")
    guard var root = source.isEmpty ? JobParameters.blank : JobParameters.members(of: source) else {
      throw .field(name, .fieldInvalid, "the payload schema is not a JSON object")
    }
    let before = rows(values.fields.first(where: \.isParameters)?.initial ?? "")
    let after = rows(values[name]).filter { $0.keys.contains { $0 != "type" } }
    /// Returns nil if the user has removed the parameter.
    func newName(_ key: String) -> String? {
      before.contains { $0["name"] == key } ? after.first { $0["stored"] == key }?["name"] : key
    }
    var properties = (root.value(named: "properties")?.objectMembers ?? []).compactMap { member in
      newName(member.key).map { JSON.Member($0, member.value) }
    }
    var required: [String] = []
    if case .array(let keys)? = root.value(named: "required") {
      required = keys.compactMap(\.text).compactMap(newName)
    }
    for row in after where !before.contains(row) {
      guard let key = row["name"], after.count(where: { $0["name"] == key }) == 1 else {
        throw .field(name, .fieldInvalid, "give each parameter a name of its own")
      }
      var keywords = properties.value(named: key)?.objectMembers ?? []
      try apply(row, over: before.first { $0["name"] == row["stored"] } ?? [:], to: &keywords)
      properties.set(key, to: .object(keywords))
      if !required.contains(key) { required.append(key) }
      if row["required"] == nil { required.removeAll { $0 == key } }
    }
    root.set("properties", to: properties.isEmpty ? nil : .object(properties))
    root.set("required", to: required.isEmpty ? nil : .array(required.map(JSON.string)))
    return Set(root) == Set(JobParameters.blank) ? [] : Bytes(JSON.object(root).encoded.utf8)
  }

  /// Sets only the keywords that the user has changed, so that a hidden default or a `pattern` stays.
  private static func apply(_ row: Row, over old: Row, to keywords: inout [JSON.Member])
    throws(Failure)
  {
    let (key, type) = (row["name"] ?? "", row["type"] ?? "string")
    for part in ["type", "enum", "default", "description"]
    where row[part] != old[part] || type != old["type"] {
      if [row, old].allSatisfy({ $0[part]?.contains(Masker.marker) == true }) {
        throw .field(
          name, .fieldInvalid, "replace \(Masker.marker) with the actual value of '\(key)'")
      }
      var value = row[part].map(JSON.string)
      do throws(JobParameter.TextError) {
        let typed = try JobParameter(text: "\(key):\(type)")
        if part == "default" { value = try row[part].map(typed.value) }
        if part == "enum", let lines = row[part]?.split(separator: "\n") {
          value = .array(try lines.map { String($0).trimmed }.map(typed.value))
        }
      } catch {
        throw .field(name, .fieldInvalid, error.description)
      }
      keywords.set(part, to: value)
    }
    keywords.set(JobParameters.mark, to: .bool(true))
  }

  /// Adds `--param` for each change, or a schema file if that flag cannot express the changes.
  static func adding(to command: CLICommand, _ values: FormValues) -> CLICommand {
    guard values.changed.contains(name), let wanted = try? schema(values) else { return command }
    let source = values.bytes("payload_schema")
    let old = JobParameters(schema: source)?.all ?? []
    let new = JobParameters(schema: wanted)?.all ?? []
    let set = new.filter { !old.contains($0) }.map(\.text)
    let removed = old.map(\.name).filter { !new.map(\.name).contains($0) }
    let spelled = (try? JobParameters.schema(source, setting: set, removing: removed)) ?? []
    let isSame = (JobParameters(schema: spelled)?.all ?? []).elementsEqual(new) {
      ($0.name, $0.isRequired) == ($1.name, $1.isRequired)
        && $0.schema.objectMembers.map(Set.init) == $1.schema.objectMembers.map(Set.init)
    }
    if isSame { return command.options("param", set).options("unset-param", removed) }
    return values.changed.contains("payload_schema")
      ? command : command.option(named: FieldInfo.job("payload_schema").flag, "SCHEMA.json")
  }

  private static func path(_ index: Int, _ part: String) -> String { "\(name)[\(index)].\(part)" }

  private static func rows(_ text: String) -> [Row] {
    text.split(separator: "\n").prefix(JobParameters.maxCount).map { line in
      let json = try? JSON(parsing: String(line))
      var row = parts.reduce(into: Row()) { $0[$1.name] = json?[$1.name]?.text }
      row["name"] = row["name"]?.trimmed
      return row.filter { !$0.value.isEmpty }
    }
  }

  private static func text(_ rows: [Row]) -> String {
    rows.map { row in
      JSON.object(parts.map { .init($0.name, .string(row[$0.name]?.withPlainLineEnds ?? "")) })
        .encoded
    }.joined(separator: "\n")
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

package import Messages
package import Units
internal import YAML

/// A value in a job file, together with its position for error messages.
package struct FileObject {
  private enum Source {
    /// The file's text with comments removed. Every value stays on its original line.
    case json(Bytes)
    case yaml(YAMLNode)
  }

  package let file: String
  private let source: Source
  /// The value. In a YAML file its scalars are all text, and `typed(as:)` gives them their types.
  package private(set) var json: JSON
  private var path: [String] = []

  /// Parses a JSON file. As in manifests, comments and trailing commas are allowed.
  package init(file: String, text: Bytes, noun: String = "job") throws(Problem) {
    let strict = JSONComments.strict(text)
    guard strict.contains(where: { $0 > 0x20 }) else { throw Self.empty(file, noun) }
    (self.file, source) = (file, .json(strict))
    json = try JSONFile.tree(strict, of: file)
  }

  private init(file: String, document: YAMLNode) {
    (self.file, source, json) = (file, .yaml(document), document.json(as: .text))
  }

  /// Parses a JSON file, or the documents of a YAML file.
  package static func documents(
    file: String, text: Bytes, noun: String = "job", maxValues: Int = 2_000_000,
    maxBytes: Int = JobFile.maxBytes
  ) throws(Problem) -> [FileObject] {
    let limits = YAMLNode.Limits(values: maxValues, bytes: maxBytes)
    if FileFormat(of: text, named: file) == .json {
      return [try FileObject(file: file, text: text, noun: noun)]
    }
    let documents: [YAMLNode]
    do { documents = try YAMLNode.documents(in: text, limits: limits) } catch {
      throw JSONFile.problem(error, in: text, of: file)
    }
    guard !documents.isEmpty else { throw empty(file, noun) }
    return documents.map { FileObject(file: file, document: $0.withoutExtensions) }
  }

  private static func empty(_ file: String, _ noun: String) -> Problem {
    let export = noun == "host" ? "clusterctl host export" : "clusterctl job export"
    return Problem(
      "\(file) is empty",
      hint: "write [] for a file without \(noun)s; '\(export)' shows the expected format",
      status: .data)
  }

  private var yaml: YAMLNode? {
    if case .yaml(let document) = source { document.nearest(to: path) } else { nil }
  }

  private func typed(as shape: YAMLShape) -> JSON { yaml?.json(as: shape) ?? json }

  /// Rejects the mistakes in a job that are valid YAML or JSON.
  package func checkJob() throws(Problem) {
    do { try yaml?.checkJob() } catch {
      throw Problem(
        "\(file), line \(error.position.line): \(error.what)", hint: error.hint, status: .data)
    }
    if let required = self["placement"]?["required"], required.json.isBlankText {
      let error = YAMLError.words(forBlank: "placement.required")
      throw Problem("\(required.place): \(error.what)", hint: error.hint, status: .data)
    }
  }

  /// Returns a member of an object, or nil if it is absent or null.
  package subscript(key: String) -> FileObject? {
    json[key].flatMap { $0 == .null ? nil : child(key, $0) }
  }

  package func elements() throws(Problem) -> [FileObject] {
    guard let elements = json.elements else {
      throw problem(
        yaml == nil
          ? "expected a list in [ ]" : "expected a list, in [ ] or with '- ' before each item")
    }
    return elements.enumerated().map { child("\($0.offset)", $0.element) }
  }

  /// The position of the value, such as `jobs.json, line 12`.
  package var place: String {
    switch source {
    case .json(let text): "\(file), line \(JSONPosition(path: path, in: text).line)"
    case .yaml(let document): "\(file), line \(document.nearest(to: path).position.line)"
    }
  }

  package func problem(_ what: String, hint: String? = nil) -> Problem {
    Problem("\(place): \(path.isEmpty ? "" : "\(name): ")\(what)", hint: hint, status: .data)
  }

  /// Adds the file and line of the offending field to an error from the cluster.
  ///
  /// - Parameter prefix: The path of this object in the request, such as `jobs[3]`.
  package func locating(_ refusal: Problem, under prefix: String) -> Problem {
    guard [.data, .missing].contains(refusal.status) || !refusal.field.isEmpty else {
      return refusal
    }
    let isInside = refusal.field.hasPrefix(prefix)
    var found = self
    for part in refusal.field.dropFirst(isInside ? prefix.count : 0)
      .split(whereSeparator: ".[]/".contains)
    {
      let members = (try? found.members()) ?? (try? found.elements()) ?? []
      guard let next = members.first(where: { FileObject.isSame($0.key, part) }) else { break }
      found = next
    }
    let short = JobKeys.paths.values.joined().first {
      refusal.field == "\(prefix).\($0.value)" && self[$0.key]?.json.objectMembers == nil
        && self[$0.key] != nil
    }
    found = short.flatMap { self[$0.key] } ?? found
    var problem = refusal
    var what = Substring(refusal.message)
    if what.hasPrefix(refusal.field + ": ") { what = what.dropFirst(refusal.field.count + 2) }
    if what.hasPrefix(refusal.field + " has ") {
      what = "the field" + what.dropFirst(refusal.field.count)
    }
    let missing = found.path == path && isInside ? refusal.field.dropFirst(prefix.count) : ""
    problem.message = "\(found.place): \(found.name)\(missing): \(what)"
    return problem
  }

  /// Reads the fields of a message, whose keys may be JSON names or proto names.
  ///
  /// - Parameter others: Keys that the caller reads itself.
  package func values(of type: MessageType, besides others: [String] = []) throws(Problem)
    -> FieldValues
  {
    var values = FieldValues()
    var seen: Set<String> = []
    let contentType = (self["contentType"] ?? self["content_type"])?.json.text ?? ""
    let isJSON = ["content_type": FieldValue.text(contentType)].hasJSONPayload
    var shortForms: [(member: FileObject, values: FieldValues)] = []
    for member in try members() where !others.contains(member.key) {
      if let short = try member.shortForm(in: type) {
        shortForms.append((member, short))
        continue
      }
      guard let field = type.fields.first(where: { [$0.name, $0.jsonName].contains(member.key) })
      else { throw member.unknown(in: type, others) }
      if field.name == "undoes_all" {
        throw member.problem("the key was removed", hint: FlowStep.undoesAllAdvice)
      }
      guard seen.insert(field.name).inserted else {
        throw member.problem("the field is given more than once")
      }
      guard member.json != .null else { continue }
      if type.name == Target.typeName, field.name == "wave", let text = member.json.text,
        text.hasSuffix("%")
      {
        guard let percent = Target.percent(in: text) else {
          throw member.problem("invalid percentage", hint: "use a whole number from 1% to 100%")
        }
        guard self["wavePercent"] == nil, self["wave_percent"] == nil else {
          throw member.problem("wave and wavePercent cannot be used together")
        }
        values["wave_percent"] = .number(UInt64(percent))
      } else if case .message(let name) = field.kind {
        for (path, value) in try member.values(of: MessageType(named: name)) {
          values["\(field.name).\(path)"] = value
        }
      } else {
        values[field.name] = try member.value(as: field.kind, isJSON: isJSON)
      }
    }
    for (member, short) in shortForms {
      for (path, value) in short where values.updateValue(value, forKey: path) != nil {
        throw member.problem("the field is also given as \(path)", hint: "remove one of the two")
      }
    }
    return values
  }

  /// Returns the fields that this member sets, or nil if it is not a short form.
  private func shortForm(in type: MessageType) throws(Problem) -> FieldValues? {
    if type.name == FlowStep.typeName, key == "undoes" {
      if json.text == "all" { return ["undoes_all": .number(1)] }
      if json.text == "none" || json == .array([]) { return ["undoes_nothing": .number(1)] }
    }
    if type.name == FlowStep.typeName, key == "needs", json == .array([]) {
      return ["needs_nothing": .number(1)]
    }
    if type.name == FlowStep.typeName, key == "on", json != .null {
      return ["on": .text(HostSelector.text(ifHosts: try scalar()))]
    }
    guard let path = JobKeys.paths[type.name]?[key], let field = type[path],
      json.objectMembers == nil || type[key] == nil
    else { return nil }
    // An `on` that a template has left empty must not select every host.
    if json == .null, key != "on" { return [:] }
    let text = json == .null ? "" : try scalar()
    do {
      if let values = try ShortForm.values(text, forKey: key) { return values }
    } catch {
      let hint = (error as? Problem)?.hint?.replacing("--", with: "")
      throw problem("invalid value '\(PrintableText.cut(text, to: 80))'", hint: hint)
    }
    return [path: try value(as: field.kind, isJSON: true)]
  }

  private func value(as kind: FieldValue.Kind, isJSON: Bool) throws(Problem) -> FieldValue {
    switch kind {
    case .json where isJSON:
      let shape: YAMLShape = FileObject.isSame(key, "payloadSchema") ? .schema : .any
      return .bytes(Bytes(typed(as: shape).encoded.utf8))
    case .json:
      guard let bytes = json.text.flatMap({ Base64.decode(Bytes($0.utf8)[...]) }) else {
        throw problem("expected Base64, because the content type is not JSON")
      }
      return .bytes(bytes)
    case .labels:
      var labels: [Label] = []
      for member in try members() { labels.append(Label(member.key, try member.scalar())) }
      return .labels(labels)
    case .texts, .choices, .numbers:
      var texts: [String] = []
      for element in try elements() { texts.append(try element.scalar()) }
      do throws(Problem) {
        return try FieldValue(texts, as: kind, for: name)
      } catch {
        throw Problem("\(place): \(error.message)", hint: error.hint, status: .data)
      }
    case .list(let name):
      var items: [FieldValues] = []
      for element in try elements() {
        let type = MessageType(named: name)
        let item = try element.values(of: type)
        let rivals = type.fields.filter { $0.oneof == 0 && item[$0.name] != nil }.map(\.jsonName)
        if rivals.count > 1 {
          throw element.problem("\(rivals[0]) and \(rivals[1]) cannot be used together")
        }
        items.append(item)
      }
      return .list(items)
    default:
      var text = try scalar()
      if kind == .bool, case .bool(let flag) = typed(as: .flag) { text = "\(flag)" }
      // Accept 3.0 for 3, because some programs write all numbers as floating point.
      let whole =
        kind != .text && typed(as: .any).text == nil
        ? Double(text).flatMap(UInt64.init(exactly:)) : nil
      do throws(Problem) {
        return try FieldValue(
          UInt64(text) == nil ? whole.map(String.init) ?? text : text, as: kind, for: name)
      } catch {
        throw Problem("\(place): \(error.message)", hint: error.hint, status: .data)
      }
    }
  }

  package func scalar() throws(Problem) -> String {
    switch json {
    case .string(let text), .number(let text): return text
    case .bool(let flag): return "\(flag)"
    case .null, .array, .object:
      throw problem(
        "expected a string, a number or a boolean",
        hint: yaml == nil ? nil : "if the value is meant as text, put it in quotes")
    }
  }

  private func unknown(in type: MessageType, _ others: [String]) -> Problem {
    if let advice = type.replacement(forDeleted: key) {
      return problem("the key was removed", hint: advice)
    }
    if type.unwritable.contains(key) {
      return problem(
        "the field is read-only", hint: "remove it; 'clusterctl job export' omits such fields")
    }
    let short = (JobKeys.paths[type.name] ?? [:]).keys.sorted()
    let names = type.fields.map(\.jsonName) + (others + short).filter { type[$0] == nil }
    let nested = type.leaves.map { JobKeys.camelCase($0.path) }.filter { $0.contains(".") }
    return problem(
      "unknown field", hint: JobKeys.hint(forUnknown: key, among: names, nested: nested))
  }

  package func members() throws(Problem) -> [FileObject] {
    guard case .object(let members) = json else {
      throw problem(
        yaml == nil ? "expected an object in { }" : "expected fields in the form 'key: value'")
    }
    return members.map { child($0.key, $0.value) }
  }

  package var key: String { path.last ?? "" }

  /// The path of the value, such as `jobs[3].retry.delay`.
  private var name: String {
    path.reduce("") { $0 + (Int($1) != nil ? "[\($1)]" : $0.isEmpty ? $1 : ".\($1)") }
  }

  private func child(_ key: String, _ value: JSON) -> FileObject {
    var child = self
    (child.json, child.path) = (value, path + [key])
    return child
  }

  private static func isSame(_ key: some StringProtocol, _ name: some StringProtocol) -> Bool {
    key.lowercased().filter { $0 != "_" } == name.lowercased().filter { $0 != "_" }
  }
}

public import Messages
public import Units

/// A module's manifest as it was written, in JSON or in YAML. Only its JSON form is logged, so the
/// state machine never reads YAML.
public struct ManifestSource: Sendable {
  /// The names of a manifest's file. A module may have only one of them.
  public static let fileNames = ["module.json", "module.yaml", "module.yml"]

  public static func conflict(between names: [String]) -> String {
    "has several manifests (\(names.joined(separator: ", "))): keep only one of them"
  }

  /// The manifest as strict JSON, with the keys that the state machine reads.
  public let json: Bytes
  private var spelling: ManifestSpelling
  /// Whether positions in `json` differ from those in the text as it was written.
  private let isConverted: Bool

  private static let jobLists = [("jobs", "handlers"), ("events", "listeners")]
  private static let limits = YAMLNode.Limits(values: 100_000, bytes: 1 << 20)

  /// - Parameter name: The module's name, if the manifest has none.
  public init(json text: Bytes, name: String) throws(YAMLError) {
    let strict = ManifestText.strict(text, name: name)
    spelling = ManifestSpelling { path in
      let position = JSONPosition(path: path, in: strict)
      return YAMLPosition(line: position.line, column: position.column)
    }
    // The cluster explains a syntax error.
    let written = (try? JSON(parsing: strict)) ?? .null
    for (part, list) in Self.jobLists {
      guard case .array(let jobs)? = written["capabilities"]?[part]?[list],
        let index = jobs.firstIndex(where: {
          $0["placement"]?["required"]?.text?.allSatisfy(\.isWhitespace) == true
        })
      else { continue }
      let position = JSONPosition(
        of: "/capabilities/\(part)/\(list)/\(index)/placement/required", in: strict)
      throw .blank(
        "placement.required", at: YAMLPosition(line: position.line, column: position.column))
    }
    let rewritten = try spelling.rewrite(written)
    isConverted = rewritten != written
    json = isConverted ? Bytes(rewritten.encoded.utf8) : strict
  }

  public init(yaml text: Bytes, name: String) throws(YAMLError) {
    let documents = try YAMLNode.documents(in: text, limits: Self.limits)
    guard let root = documents.first?.withoutExtensions else {
      throw YAMLError("the manifest is empty", at: YAMLPosition(line: 1, column: 1))
    }
    guard documents.count == 1 else {
      throw YAMLError(
        "a manifest must be a single YAML document", at: documents[1].position,
        hint: "give each module its own directory")
    }
    for (part, list) in Self.jobLists {
      for job in root["capabilities"]?[part]?[list]?.items ?? [] { try job.checkJob() }
    }
    (spelling, isConverted) = (ManifestSpelling { root.nearest(to: $0).position }, true)
    let rewritten = try spelling.rewrite(root.json(as: Self.shape(of: "module")))
    json = ManifestText.strict(Bytes(rewritten.encoded.utf8), name: name)
  }

  /// Reads the `manifest` of a request: JSON, YAML, or YAML in a JSON string, as REST carries it.
  public init(request text: Bytes, name: String) throws(YAMLError) {
    if YAMLNode.looksLikeJSON(text) || !text.contains(UInt8(ascii: ":")) {
      try self.init(json: text, name: name)
    } else {
      try self.init(
        yaml: (try? JSON(parsing: text))?.text.map { Bytes($0.utf8) } ?? text, name: name)
    }
  }

  /// Returns the position of a field that an error names, such as `manifest/capabilities/routes/0`.
  /// Returns nil if the manifest is used as it was written, or if the field is not a path into it.
  public func position(ofField field: String) -> YAMLPosition? {
    let steps = field.split(whereSeparator: "/.[]".contains).map { String($0) }
    return isConverted && steps.first == "manifest"
      ? spelling.position(of: Array(steps[1...])) : nil
  }

  /// Adds the line in the written text to a failure that names a field of the manifest.
  public func locating(_ failure: Failure) -> Failure {
    guard let position = position(ofField: failure.violations.first?.field ?? "") else {
      return failure
    }
    var located = failure
    let note = " (line \(position.line) of the manifest)"
    located.message += note
    located.violations[0].description += note
    return located
  }

  /// Replaces a position in `json` with the position in the written text.
  public func locating(_ problem: ValidateManifestResponse.Problem)
    -> ValidateManifestResponse.Problem
  {
    guard let position = position(ofField: "manifest" + problem.path) else { return problem }
    var located = problem
    located.line = UInt32(clamping: position.line)
    located.column = UInt32(clamping: position.column)
    return located
  }

  /// The type of a key in `keyTypes`. A list has the type of its items.
  enum KeyType {
    case text, flag, number, duration, json
    case object(String)
  }

  private static func shape(of part: String) -> YAMLShape {
    .fields { key, mapping in
      let key = JobKeys.camelCase(key)
      switch keyTypes["\(part).\(key)"] {
      case nil, .number, .duration: return .any
      case .text: return .text
      case .flag: return .flag
      case .object(let inner): return shape(of: inner)
      case .json:
        if ["schema", "payloadSchema"].contains(key) { return .schema }
        let contentType =
          (mapping["contentType"] ?? mapping["content_type"])?.json(as: .text).text ?? ""
        return ["", "application/json"].contains(contentType) ? .any : .text
      }
    }
  }
}

extension YAMLError {
  /// The error as the refusal of a request's `manifest`.
  public var manifestFailure: Failure { .field("manifest", .jsonSyntax, description) }
}

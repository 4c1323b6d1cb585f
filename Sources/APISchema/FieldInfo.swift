import Messages

/// Describes a writable field to people. The field's flag, form row and row in the reference are all
/// derived from this description, which comes from the field's comment and options in `proto/`.
package struct FieldInfo: Sendable {
  /// A value of an enum field.
  package struct Choice: Sendable {
    /// The name in the proto, such as `FAIL_PARENT`.
    package let name: String
    /// The spelling on the command line and in manifests, such as `fail-parent`.
    package let word: String
    package let label: String
  }

  /// The field's path in an update mask, such as `retry.max_delay`.
  package let path: String
  package let field: Field
  package let label: String
  /// The flag without its leading dashes.
  package let flag: String
  /// The flag with which an update removes the value.
  package let clearFlag: String?
  package let group: FieldGroup
  /// Whether the field has a flag and a form row of its own.
  package let isEditable: Bool
  package let choices: [Choice]
  /// The first paragraph of the comment without its default, as Markdown.
  package private(set) var summary: String
  /// The text after `Default:` in the first paragraph, as Markdown.
  package private(set) var defaultText: String?
  /// The remaining paragraphs, which only the references show.
  package let details: [String]

  /// The summary as plain text.
  package var plainSummary: String { summary.filter { $0 != "`" } }

  /// The summary and the default as plain text, for help texts and hints.
  package var help: String {
    plainSummary + (defaultText.map { " Default: \($0.filter { $0 != "`" })." } ?? "")
  }

  /// Whether the field holds a list or a map.
  package var isList: Bool { field.options.isRepeated || field.kind == .map }

  /// The choice that applies if the field is not set, unless the default depends on something else.
  package var defaultChoice: Choice? { choices.first { "`\($0.word)`" == defaultText } }

  /// All writable fields of a job, by group. A field that holds a message precedes the fields inside it.
  package static let job: [FieldInfo] = {
    let fields = all(of: Job.typeName)
    let common = FieldGroup.commonPaths.flatMap { path in fields.filter { $0.path == path } }
    let groups = FieldGroup.allCases.filter { $0 != .common }
    return common + groups.flatMap { group in fields.filter { $0.group == group } }
  }()

  /// Returns the field of a job at a path that the calling code has spelled out.
  package static func job(_ path: String) -> FieldInfo {
    guard let info = job.first(where: { $0.path == path }) else {
      preconditionFailure("a job has no field \(path)")
    }
    return info
  }

  /// Returns the writable fields of a message at every depth, in the order of their declarations.
  package static func all(of message: String) -> [FieldInfo] {
    guard let type = Schema.api[message] else { preconditionFailure("unknown message \(message)") }
    return all(of: type, in: nil)
  }

  private static func all(of type: MessageType, in parent: FieldInfo?) -> [FieldInfo] {
    type.declaredFields.filter(\.isWritable).flatMap { field -> [FieldInfo] in
      let info = FieldInfo(field, of: type, in: parent)
      guard !info.isList, let inner = Schema.api.type(of: field) else { return [info] }
      return [info] + all(of: inner, in: info)
    }
  }

  private init(_ field: Field, of type: MessageType, in parent: FieldInfo?) {
    let options = field.options
    let path = (parent.map { $0.path + "." } ?? "") + field.name
    let parentName = parent?.field.name ?? ""
    (self.path, self.field) = (path, field)
    label = options.label?.replacing("%s", with: parentName) ?? Self.words(field.name)
    flag = options.flag?.replacing("%s", with: parentName) ?? Self.dashed(path)
    let isList = options.isRepeated || field.kind == .map
    clearFlag = options.clearFlag ?? (isList ? "no-" + Self.dashed(path) : nil)
    let ownGroup = options.fieldGroup.map { name -> FieldGroup in
      guard let group = FieldGroup(rawValue: name) else {
        preconditionFailure("\(path) has the unknown field_group '\(name)'")
      }
      return group
    }
    let isCommon = FieldGroup.commonPaths.contains(path)
    group = ownGroup ?? (isCommon ? .common : parent?.group ?? .other)
    let isContainer = !isList && Schema.api.type(of: field) != nil
    isEditable = !options.hasNoFlag && (!isContainer || options.label != nil)
    choices = (Schema.api.enumType(of: field).map(Self.choices(of:))) ?? []

    let paragraphs = Comments.paragraphs(on: "\(type.name).\(field.name)")
    details = Array(paragraphs.dropFirst())
    summary = paragraphs.first ?? ""
    if let marker = summary.firstRange(of: " Default: ") {
      defaultText = String(summary[marker.upperBound...].dropLast())
      summary = String(summary[..<marker.lowerBound])
    }
    // The comment of a message that occurs several times cannot say which occurrence this is.
    if options.flag?.contains("%s") == true, let parent { summary += " " + parent.summary }
  }

  private static func choices(of type: EnumType) -> [Choice] {
    type.writableValues.map { name, _ in
      Choice(name: name, word: dashed(name.lowercased()), label: type.labels[name] ?? words(name))
    }
  }

  private static func dashed(_ name: String) -> String {
    String(name.map { $0 == "_" || $0 == "." ? "-" : $0 })
  }

  /// Returns "Open files" for `open_files` and for `OPEN_FILES`.
  private static func words(_ name: String) -> String {
    name.prefix(1).uppercased() + name.dropFirst().lowercased().replacing("_", with: " ")
  }
}

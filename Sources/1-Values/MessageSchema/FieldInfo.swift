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
  /// The flag without its leading dashes.
  package let flag: String
  /// The flag with which an update removes the value.
  package let clearFlag: String?
  package let group: FieldGroup
  /// Whether the field has a flag and a form row of its own.
  package let isEditable: Bool
  private let parentName: String
  /// The full name of the field's declaration. Its comment is looked up on demand, because a command of
  /// `clusterctl` needs few of the texts.
  private let declaration: String
  /// The parent's summary, if the field's message occurs several times. The field's own comment cannot
  /// say which occurrence this is.
  private let parentSummary: String?

  package var label: String {
    field.options.label.map { Self.filling($0, with: parentName) } ?? Self.words(field.name)
  }

  package var choices: [Choice] { Schema.api.enumType(of: field).map(Self.choices(of:)) ?? [] }

  /// The first paragraph of the comment without its default, as Markdown.
  package var summary: String { firstParagraph.summary }

  /// The text after `Default:` in the first paragraph, as Markdown.
  package var defaultText: String? { firstParagraph.defaultText }

  /// The remaining paragraphs, which only the references show.
  package var details: [String] { Array(Comments.paragraphs(on: declaration).dropFirst()) }

  /// The summary as plain text.
  package var plainSummary: String { Self.plain(summary) }

  /// The summary and the default as plain text, for help texts and hints.
  package var help: String {
    let (summary, defaultText) = firstParagraph
    return Self.plain(summary + (defaultText.map { " Default: \($0)." } ?? ""))
  }

  private var firstParagraph: (summary: String, defaultText: String?) {
    let text = Comments.paragraphs(on: declaration).first ?? ""
    let parts = Self.splitting(text, at: " Default: ")
    let summary = (parts?.before ?? text) + (parentSummary.map { " " + $0 } ?? "")
    return (summary, parts.map { String($0.after.dropLast()) })
  }

  /// Whether the field holds a list or a map.
  package var isList: Bool { field.options.isRepeated || field.kind == .map }

  /// The choice that applies if the field is not set, unless the default depends on something else.
  package var defaultChoice: Choice? {
    defaultText.flatMap { text in choices.first { "`\($0.word)`" == text } }
  }

  /// All writable fields of a job, by group. A field that holds a message precedes the fields inside it.
  package static let job: [FieldInfo] = {
    let fields = all(of: "carillon.v1.Job")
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
    (self.path, self.field, self.parentName) = (path, field, parentName)
    flag = options.flag.map { Self.filling($0, with: parentName) } ?? Self.dashed(path)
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
    declaration = "\(type.name).\(field.name)"
    parentSummary = Self.splitting(options.flag ?? "", at: "%s") == nil ? nil : parent?.summary
  }

  /// Splits a text around the first occurrence of a marker. This and the following functions work on
  /// bytes, which is many times faster than working on characters.
  private static func splitting(_ text: String, at marker: String) -> (
    before: String, after: String
  )? {
    let (bytes, marker) = (Array(text.utf8), Array(marker.utf8))
    let start = bytes.indices.first { bytes[$0] == marker[0] && bytes[$0...].starts(with: marker) }
    guard let start else { return nil }
    let after = bytes[(start + marker.count)...]
    return (
      String(decoding: bytes[..<start], as: UTF8.self), String(decoding: after, as: UTF8.self)
    )
  }

  /// Replaces each `%s` in the value of an option.
  private static func filling(_ template: String, with name: String) -> String {
    splitting(template, at: "%s").map { $0.before + name + filling($0.after, with: name) }
      ?? template
  }

  private static func plain(_ markdown: String) -> String {
    var bytes = Array(markdown.utf8)
    bytes.removeAll { $0 == UInt8(ascii: "`") }
    return String(decoding: bytes, as: UTF8.self)
  }

  private static func choices(of type: EnumType) -> [Choice] {
    type.writableValues.map { name, _ in
      Choice(name: name, word: dashed(name.lowercased()), label: type.labels[name] ?? words(name))
    }
  }

  private static func dashed(_ name: String) -> String {
    let (underscore, dot, dash) = (UInt8(ascii: "_"), UInt8(ascii: "."), UInt8(ascii: "-"))
    return String(
      decoding: name.utf8.map { $0 == underscore || $0 == dot ? dash : $0 }, as: UTF8.self)
  }

  /// Returns "Open files" for `open_files` and for `OPEN_FILES`.
  private static func words(_ name: String) -> String {
    name.prefix(1).uppercased() + name.dropFirst().lowercased().replacing("_", with: " ")
  }
}

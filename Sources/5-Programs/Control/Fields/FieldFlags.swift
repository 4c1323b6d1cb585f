internal import ArgumentParser
internal import MessageSchema
internal import Messages
internal import Units

/// Describes the flag that sets a field. The field's type determines how the value is parsed.
struct FlagRow: Sendable {
  var path: String
  var flag: String
  var help: String
  var valueName: String?
  var completion: CompletionKind?
  /// Whether the flag is required when a record is created.
  var isRequired = false
  /// Whether the flag may be repeated, with `read` combining the values into one.
  var repeats = false
  /// The flag with which an update removes the value.
  var clearFlag: String?
  /// Parses the values of a flag that has a syntax of its own.
  var read: (@Sendable ([String]) throws -> FieldValues)?
  /// The heading under which the help lists the flag.
  var group = FieldGroup.other
  /// Other names of the flag, which work but do not appear in the help.
  var aliases: [String] = []
  /// The path of a field that cannot be set together with this one. The flag clears it.
  var rival: String?
  /// Returns whether a value of the flag sets the rival field instead of its own.
  var isRivalValue: (@Sendable (String) -> Bool)?

  init(
    _ path: String, _ flag: String, _ help: String, valueName: String? = nil,
    completion: CompletionKind? = nil, isRequired: Bool = false, clearFlag: String? = nil,
    read: (@Sendable ([String]) throws -> FieldValues)? = nil
  ) {
    (self.path, self.flag, self.help, self.valueName) = (path, flag, help, valueName)
    (self.completion, self.isRequired) = (completion, isRequired)
    (self.clearFlag, self.read) = (clearFlag, read)
  }

  /// All names of the flag, without their dashes.
  var names: [String] { [flag] + aliases + (flag == "zone" ? ["timezone", "tz"] : []) }

  /// Returns the row with further names for its flag.
  func alsoNamed(_ names: String...) -> FlagRow {
    var row = self
    row.aliases += names
    return row
  }

  var repeating: FlagRow {
    var row = self
    row.repeats = true
    return row
  }
}

extension FlagRow {
  /// Derives the flag from the field's comment and options in `proto/`.
  init(_ info: FieldInfo, showsDefault: Bool = true) {
    let help =
      (showsDefault ? info.help : info.plainSummary) + (info.isList ? " Can be repeated." : "")
    self.init(
      info.path, info.flag, help, valueName: info.field.options.valueName, clearFlag: info.clearFlag
    )
    group = info.group
    // Paths and regular expressions may contain commas, so the values are not split.
    if info.isList, info.field.kind == .string { read = { [info.path: .texts($0)] } }
  }
}

/// The flags for the fields of one message.
protocol FlagTable: SendableMetatype {
  static var type: MessageType { get }
  static var rows: [FlagRow] { get }
  static var isUpdate: Bool { get }
  /// The command's other flags. If a line has only these and global options, the rows are not even
  /// built, so this must be nil for a table that has a required row.
  static var flagsOutsideTable: [String]? { get }
}

extension FlagTable {
  static var isUpdate: Bool { false }
  static var flagsOutsideTable: [String]? { nil }
}

/// The same flags, for a command that changes a record.
enum Updating<Table: FlagTable>: FlagTable {
  static var type: MessageType { Table.type }
  static var rows: [FlagRow] { Table.rows }
  static var isUpdate: Bool { true }
}

/// The options of a flag table. ArgumentParser finds a type's options through its mirror, so the
/// mirror has a property for each row.
struct FieldFlags<Table: FlagTable>: ParsableArguments, CustomReflectable {
  private(set) var given = GivenFields(type: Table.type)

  private static var rows: [FlagRow] {
    DirectParse.current?.rows(of: Table.self) ?? Table.rows
  }

  init() {}

  init(from decoder: any Decoder) throws {
    try given.decode(Self.rows, isUpdate: Table.isUpdate, from: decoder)
  }

  var customMirror: Mirror {
    Mirror(self, children: Self.rows.flatMap { $0.arguments(Table.type, Table.isUpdate) })
  }
}

/// The flags of a table that were given on the command line.
struct GivenFields: Sendable {
  /// Parses the value of a flag as a time. The second argument is the flag's name.
  typealias ReadTime = (String, String) async throws -> Instant

  let type: MessageType
  /// The given flags with their values. A row without values clears its field.
  private var rows: [(row: FlagRow, texts: [String])] = []
  /// The maps that were given both new entries and the flag that removes the old ones.
  private var cleared: Set<String> = []

  init(type: MessageType) { self.type = type }

  /// The paths of the given fields, in the order of the table.
  var paths: [String] { rows.map(\.row.path) }

  /// Returns the text that was given for a field.
  subscript(path: String) -> String? {
    rows.first { $0.row.path == path }.map { $0.texts.last ?? "" }
  }

  /// Returns the flag with which a field was given a value, such as `--step`.
  func flag(for path: String) -> String? {
    rows.first { $0.row.path == path && !$0.texts.isEmpty && $0.texts != ["false"] }
      .map { "--" + $0.row.flag }
  }

  /// Returns the flag that has given a map its entries, unless the flag that clears it was given too.
  func rowWithoutClearFlag(for path: String) -> FlagRow? {
    cleared.contains(path) ? nil : rows.first { $0.row.path == path && !$0.texts.isEmpty }?.row
  }

  /// Applies the given flags to `values`. An empty text removes a value.
  func applied(to values: FieldValues, time: ReadTime) async throws -> FieldValues {
    var values = values
    for (row, texts) in rows {
      let rivals = rows.filter { $0.row.path == row.path || $0.row.path == row.rival }
        .map { $0.texts.isEmpty ? $0.row.clearFlag ?? "" : $0.row.flag }
      guard rivals.count == 1 else {
        throw Problem("--\(rivals[0]) and --\(rivals[1]) cannot be used together", status: .usage)
      }
      let (kind, flag) = (row.kind(in: type), "--\(row.flag)")
      values[row.path] = nil
      if let rival = row.rival { values[rival] = nil }
      if case .message = kind, texts == [""] {
        values = values.filter { !$0.key.isOrIsIn(row.path) }
      }
      guard let text = texts.last, !text.isEmpty || row.isRepeated(in: type) else { continue }
      if let read = row.read {
        values.merge(try read(texts)) { $1 }
        continue
      }
      switch kind {
      case .time: values[row.path] = .time(try await time(text, flag))
      case .texts, .choices, .numbers:
        values[row.path] = try FieldValue(ChoiceText.split(texts), as: kind, for: flag)
      case .labels: values[row.path] = .labels(try texts.map { try Label(flag: $0, of: flag) })
      case .json:
        // The row of the content type precedes that of the payload, so it has been applied already.
        let isJSON = row.path != "payload" || values.hasJSONPayload
        values[row.path] = .bytes(try Payload.read(text, as: row.flag, isJSON: isJSON))
      default: values[row.path] = try FieldValue(text, as: kind, for: flag)
      }
    }
    return values
  }

  /// Returns the message that results from applying the given flags to `values`. Times are local,
  /// and durations count from now.
  func message<Message: WireMessage>(_ values: FieldValues) async throws -> Message {
    try await applied(to: values) { try MomentText.local(.future).read($0, $1).local }.message()
  }

  fileprivate mutating func decode(_ all: [FlagRow], isUpdate: Bool, from decoder: any Decoder)
    throws
  {
    let container = try decoder.container(keyedBy: FlagKey.self)
    for row in all {
      let key = FlagKey(stringValue: row.flag)
      let texts: [String]
      if row.kind(in: type) == .bool {
        texts =
          try container.decode(Flag<Bool?>.self, forKey: key).wrappedValue.map { ["\($0)"] }
          ?? []
      } else if row.isRepeated(in: type) {
        texts = try container.decode(Option<[String]>.self, forKey: key).wrappedValue
      } else if row.isRequired, !isUpdate {
        texts = [try container.decode(Option<String>.self, forKey: key).wrappedValue]
      } else {
        texts =
          try container.decode(Option<String?>.self, forKey: key).wrappedValue.map { [$0] }
          ?? []
      }
      if let text = texts.last {
        var given = row
        if let rival = row.rival, row.isRivalValue?(text) == true {
          (given.path, given.rival) = (rival, row.path)
        }
        rows.append((given, texts))
      }
      if isUpdate, let clear = row.clearFlag,
        try container.decode(Flag<Bool>.self, forKey: FlagKey(stringValue: clear)).wrappedValue
      {
        if !texts.isEmpty, row.kind(in: type) == .labels {
          cleared.insert(row.path)
        } else {
          rows.append((row, []))
        }
      }
    }
  }
}

struct FlagKey: CodingKey {
  let stringValue: String
  var intValue: Int? { nil }

  init(stringValue: String) { self.stringValue = stringValue }
  init?(intValue: Int) { nil }
}

extension FlagRow {
  fileprivate func kind(in type: MessageType) -> MessageType.Field.Kind {
    guard let field = type[path] else { preconditionFailure("--\(flag) has no field \(path)") }
    return field.kind
  }

  fileprivate func isRepeated(in type: MessageType) -> Bool {
    switch kind(in: type) {
    case .texts, .choices, .numbers, .labels, .list: true
    default: repeats
    }
  }

  fileprivate func arguments(_ type: MessageType, _ isUpdate: Bool) -> [Mirror.Child] {
    let kind = kind(in: type)
    let name = NameSpecification(names.map { NameSpecification.Element.customLong($0) })
    var (text, completion) = (help, flag == "zone" ? Completion.zones : completion)
    switch kind {
    case .choice(let choices), .choices(let choices):
      let words = choices.map { FieldValue.word($0.name) }
      text += " \(isRepeated(in: type) ? "Any" : "One") of \(words.joined(separator: ", "))."
      completion = .list(words)
    default: break
    }
    let help = ArgumentHelp(text, valueName: valueName ?? FlagRow.valueName(of: kind))
    let argument: Any =
      if kind == .bool {
        Flag<Bool?>(name: name, inversion: .prefixedNo, help: help)
      } else if isRepeated(in: type) {
        Option<[String]>(wrappedValue: [], name: name, help: help, completion: completion)
      } else if isRequired, !isUpdate {
        Option<String>(name: name, help: help, completion: completion)
      } else {
        Option<String?>(name: name, help: help, completion: completion)
      }
    guard isUpdate, let clearFlag else { return [(flag, argument)] }
    let clear = Flag<Bool>(
      wrappedValue: false, name: .customLong(clearFlag),
      help: ArgumentHelp(
        kind == .bool ? "Reset --\(flag) to its default." : "Remove all values of --\(flag)."))
    return [(flag, argument), (clearFlag, clear)]
  }

  private static func valueName(of kind: MessageType.Field.Kind) -> String {
    switch kind {
    case .number, .numbers: "n"
    case .size: "size"
    case .duration: "duration"
    case .time: "time"
    case .json: "json"
    case .choice, .choices: "choice"
    case .labels: "key=value"
    case .bool, .text, .texts, .list, .message, .other: "text"
    }
  }
}

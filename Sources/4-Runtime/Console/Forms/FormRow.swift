import Messages

/// Describes one field of a resource: how the form shows and reads it, and which `clusterctl` flag
/// sets it.
struct FormRow<Record: WireMessage>: Sendable {
  typealias Path<Value> = WritableKeyPath<Record, Value> & Sendable

  /// The field's path in an update mask.
  let path: String
  private let flag: String
  private(set) var field: @Sendable (Record) -> Field
  let read: @Sendable (FormValues, inout Record) throws(Failure) -> Void
  /// The flag that clears the field. It is set only for a list, or for a switch with three states.
  private var clearFlag: String?
  /// Extracts the values of a repeated flag from the text, if they are not simply its lines.
  private var items: (@Sendable (String) -> [String])?
  /// Whether leading and trailing spaces are significant.
  private var isExact = false
  /// Whether the flag is cleared with 0, because it does not accept an empty value.
  private var isDecimal = false
  private var isCumulative = false

  init(
    _ path: String, _ flag: String, _ field: @escaping @Sendable (Record) -> Field,
    read: @escaping @Sendable (FormValues, inout Record) throws(Failure) -> Void
  ) {
    (self.path, self.flag, self.field, self.read) = (path, flag, field, read)
  }

  func with(_ change: @escaping @Sendable (Field) -> Field) -> FormRow {
    var row = self
    row.field = { [field] in change(field($0)) }
    return row
  }

  func repeated(clearedBy flag: String, items: (@Sendable (String) -> [String])? = nil) -> FormRow {
    var row = self
    (row.clearFlag, row.items) = (flag, items)
    return row
  }

  /// Marks a list whose flag adds an item, while the same flag after `--remove-` takes one away.
  var cumulative: FormRow {
    var row = self
    row.isCumulative = true
    return row
  }

  /// A multi-line text that is stored exactly as it was typed.
  static func exact(
    _ path: String, _ value: any Path<String>, _ flag: String, _ label: String, _ rows: Int,
    hint: String
  ) -> FormRow {
    var row = FormRow(
      path, flag, { Field(path, label, .lines(rows), $0[keyPath: value], hint: hint) }
    ) {
      values, record in record[keyPath: value] = values[path]
    }
    row.isExact = true
    return row
  }

  /// A decimal number such as 0.5, which the API stores in thousandths. Zero means "not set".
  static func decimal(
    _ path: String, _ value: any Path<UInt32>, _ flag: String, _ label: String,
    in range: ClosedRange<UInt32>, hint: String
  ) -> FormRow {
    let field: @Sendable (Record) -> Field = {
      Field(path, label, .text, FormValues.text(ofThousandths: $0[keyPath: value]), hint: hint)
    }
    var row = FormRow(path, flag, field) { values, record throws(Failure) in
      record[keyPath: value] = try values.thousandths(path, in: range) ?? 0
    }
    row.isDecimal = true
    return row
  }

  /// Whether a map loses an entry, for which `clusterctl job update` needs the flag that clears it.
  private func dropsKey(_ list: [String], _ values: FormValues) -> Bool {
    guard ["environment", "labels", "launcher_options"].contains(path) else { return false }
    let initial = values.fields.first { $0.name == path }?.initial ?? ""
    let old = items?(initial) ?? initial.split(separator: "\n").map { String($0) }
    return !Set(old.map { $0.prefix { $0 != "=" } }).isSubset(
      of: list.map { $0.prefix { $0 != "=" } })
  }

  /// Returns the command with the option that sets this field to the form's value.
  func adding(to command: CLICommand, _ values: FormValues) -> CLICommand {
    let text = isExact ? values[path] : values.text(path)
    if isDecimal { return command.option(named: flag, text.isEmpty ? "0" : text) }
    if isCumulative {
      let initial = values.fields.first { $0.name == path }?.initial ?? ""
      let old = initial.split(separator: "\n").map { String($0) }
      let new = values.lines(path).map(\.trimmed)
      var result = command
      for item in new where !old.contains(item) { result = result.option(named: flag, item) }
      for item in old where !new.contains(item) {
        result = result.option(named: "remove-" + flag, item)
      }
      return result
    }
    if let clearFlag {
      guard !text.isEmpty else { return command.flag(named: clearFlag) }
      if case .choice = field(Record()).kind {
        return command.flag(named: values.flag(path) ? flag : "no-\(flag)")
      }
      let list = items?(text) ?? values.lines(path)
      let start = dropsKey(list, values) ? command.flag(named: clearFlag) : command
      return list.reduce(start) { $0.option(named: flag, $1) }
    }
    switch (path, field(Record()).kind) {
    case (_, .checkbox): return command.flag(named: values.flag(path) ? flag : "no-\(flag)")
    case (_, .moment): return command.option(named: flag, values.stamp(path))
    case (_, .choice): return command.option(named: flag, text.lowercased())
    case ("labels", _), ("indexed_labels", _):
      guard !text.isEmpty else { return command.flag(named: "no-\(flag)s") }
      return ((try? values.labels(path)) ?? []).reduce(command) {
        $0.option(
          named: flag, $1.value.isEmpty && path != "labels" ? $1.key : "\($1.key)=\($1.value)")
      }
    case ("filter.names", _):
      let names = values.list(path)
      return names.isEmpty ? command.flag("all-events") : command.options("events", names)
    case ("payload_schema", _), ("schema", _):
      return text.isEmpty
        ? command.flag(named: "no-\(flag)") : command.option(named: flag, "SCHEMA.json")
    default: return command.option(named: flag, text)
    }
  }
}

extension Array {
  func under<Record>(_ group: String) -> Self where Element == FormRow<Record> {
    map { $0.with { $0.under(group) } }
  }

  /// Returns `base` with the user's changes applied.
  func read<Record>(_ values: FormValues, into base: Record) throws(Failure) -> Record
  where Element == FormRow<Record> {
    var record = base
    let changed = values.changed
    for row in self where changed.contains(row.path) { try row.read(values, &record) }
    return record
  }

  /// Returns the command with an option for each changed field.
  func command<Record>(_ start: CLICommand, _ values: FormValues) -> CLICommand
  where Element == FormRow<Record> {
    let changed = values.changed
    return filter { changed.contains($0.path) }.reduce(start) { $1.adding(to: $0, values) }
  }
}

extension Optional where Wrapped: WireMessage {
  /// Lets a key path lead through a message that may be absent.
  var orEmpty: Wrapped {
    get { self ?? Wrapped() }
    set { self = newValue == Wrapped() ? nil : newValue }
  }
}

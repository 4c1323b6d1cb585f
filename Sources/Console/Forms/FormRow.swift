import Messages
import Units

/// A field of a record in its form: how it is shown and read, and the flag of `clusterctl` for it.
struct FormRow<Record: WireMessage>: Sendable {
  typealias Path<Value> = WritableKeyPath<Record, Value> & Sendable

  /// As in an update mask.
  let path: String
  private let flag: String
  private(set) var field: @Sendable (Record) -> Field
  let read: @Sendable (FormValues, inout Record) throws(Failure) -> Void
  /// For a row whose flag takes the lines of its field one by one.
  private var clearFlag: String?
  /// Finds the values of such a flag in the text, if they are not its lines.
  private var items: (@Sendable (String) -> [String])?
  /// Whether spaces around its text count.
  private var isExact = false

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

  /// A text of several lines that is taken as it was typed.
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

  /// The command with the option that sets what the form holds.
  func adding(to command: CLICommand, _ values: FormValues) -> CLICommand {
    let text = isExact ? values[path] : values.text(path)
    if let clearFlag {
      guard !text.isEmpty else { return command.flag(named: clearFlag) }
      return (items?(text) ?? values.lines(path)).reduce(command) { $0.option(named: flag, $1) }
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

  /// The record with what the person has changed.
  func read<Record>(_ values: FormValues, into base: Record) throws(Failure) -> Record
  where Element == FormRow<Record> {
    var record = base
    let changed = values.changed
    for row in self where changed.contains(row.path) { try row.read(values, &record) }
    return record
  }

  /// The command with an option for each change.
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

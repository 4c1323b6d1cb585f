import Messages
import Units

/// What the fields of a form hold, as text and as the API's types.
///
/// Each field is sent with a fingerprint of what it held at first. So an edit changes only what the
/// person changed, and the other fields follow a record that somebody else has changed meanwhile.
struct FormValues: Sendable {
  /// Of a list in one field. The API takes fewer.
  private static let maxItems = 1_000

  var fields: [Field]
  var input: Parameters
  let isPosted: Bool
  /// What fields with hidden passwords stand for. Only an action gets these, never a page.
  var restored: [String: String] = [:]

  static func fingerprintName(_ name: String) -> String { "_was." + name }

  static func fingerprint(_ value: String) -> String {
    "\(value.utf8.count)-\(CRC32C(Bytes(value.utf8)).value)"
  }

  subscript(name: String) -> String {
    guard let field = fields.first(where: { $0.name == name }) else { return input[name] }
    return restored[name] ?? typed(field) ?? field.initial
  }

  func restoringPasswords() throws(Failure) -> FormValues {
    var values = self
    for field in fields {
      values.restored[field.name] = try field.hiddenText?.restoring(
        self[field.name], field: field.name)
    }
    return values
  }

  /// Nil if the person left it as it was.
  func typed(_ field: Field) -> String? {
    guard isPosted, let before = input.value(FormValues.fingerprintName(field.name)) else {
      return input.value(field.name)
    }
    // A box that is not ticked is not sent.
    let value = input[field.name]
    return FormValues.fingerprint(value) == before ? nil : value
  }

  var changed: [String] {
    fields.filter { typed($0) ?? $0.initial != $0.initial }.map(\.name)
  }

  /// Whether both the person and somebody else have changed it.
  func conflicts(_ field: Field) -> Bool {
    guard let typed = typed(field), let before = input.value(FormValues.fingerprintName(field.name))
    else { return false }
    return typed != field.initial && FormValues.fingerprint(field.initial) != before
  }

  /// The version of the record that the person saw; 0 asks for none.
  var version: UInt64 { UInt64(input[Form.versionName]) ?? 0 }

  func text(_ name: String) -> String { self[name].trimmed }

  /// What a syntax error of a filter counts its characters in.
  var filter: String { self["filter"].isEmpty ? text("filter.predicate") : self["filter"] }

  func isNumber(_ name: String) -> Bool {
    if case .number? = fields.first(where: { $0.name == name })?.kind { true } else { false }
  }

  func flag(_ name: String) -> Bool { self[name] == "true" }

  func bytes(_ name: String) -> Bytes { text(name).isEmpty ? [] : Bytes(self[name].utf8) }

  func list(_ name: String) -> [String] {
    self[name].split(maxSplits: FormValues.maxItems) { $0 == "," || $0.isWhitespace }.map(
      String.init)
  }

  /// Those that are not blank, as they were typed.
  func lines(_ name: String) -> [String] {
    self[name].split(separator: "\n", maxSplits: FormValues.maxItems).map(String.init)
      .filter { !$0.trimmed.isEmpty }
  }

  func choice<Value: WireEnum>(_ name: String) -> Value {
    Value(protoName: self[name]) ?? Value(rawValue: 0)
  }

  func number<Value: FixedWidthInteger>(_ name: String) throws(Failure) -> Value? {
    try read(name, "a whole number that fits here") { Value($0) }
  }

  func duration(_ name: String) throws(Failure) -> TimeSpan? {
    try read(name, "a span with a unit, such as 90s, 5m or 1h30m") {
      TimeSpan(text: $0.filter { $0 != " " })
    }
  }

  /// `KEY=VALUE`, one a line.
  func labels(_ name: String) throws(Failure) -> [Label] {
    try FormValues.labels(in: self[name], field: name)
  }

  static func labels(in text: String, field name: String) throws(Failure) -> [Label] {
    var labels: [Label] = []
    let lines = text.split(separator: "\n", maxSplits: FormValues.maxItems)
    guard lines.count <= FormValues.maxItems else {
      throw .field(name, .fieldInvalid, "it has more than \(FormValues.maxItems) lines")
    }
    for line in lines.map({ String($0).trimmed }) where !line.isEmpty {
      guard let sign = line.utf8.firstIndex(of: UInt8(ascii: "=")) else {
        throw .field(name, .fieldInvalid, "'\(line.prefix(bytes: 60))' is not KEY=VALUE")
      }
      let value = String(decoding: line.utf8[sign...].dropFirst(), as: UTF8.self)
      labels.append(
        Label(String(decoding: line.utf8[..<sign], as: UTF8.self).trimmed, value.trimmed))
    }
    return labels
  }

  /// Whether `labels(_:)` would read them back as they are.
  static func canEdit(_ labels: [Label]) -> Bool {
    labels.allSatisfy { label in
      !label.key.utf8.contains(UInt8(ascii: "="))
        && [label.key, label.value].allSatisfy {
          $0 == $0.trimmed && !$0.contains(where: \.isNewline)
        }
    }
  }

  static func text(of labels: [Label]) -> String {
    labels.map { "\($0.key)=\($0.value)" }.joined(separator: "\n")
  }

  func moment(_ name: String) throws(Failure) -> Instant? {
    var shown = input
    shown.set(name, self[name])
    return try shown.moment(name)
  }

  func size(_ name: String) throws(Failure) -> UInt64? {
    try read(name, "a whole number of bytes, KiB, MiB, GiB or TiB, such as 512MiB") { text in
      let digits = text.prefix(while: \.isNumber)
      let unit = digits == text ? "b" : String(text[digits.endIndex...]).trimmed.lowercased()
      guard let power = ["b", "kib", "mib", "gib", "tib"].firstIndex(of: unit),
        let number = UInt64(digits), number.leadingZeroBitCount >= 10 * power
      else { return nil }
      return number << (10 * power)
    }
  }

  /// Exact. Zero is empty, and a size of four digits needs no unit.
  static func text(ofSize size: UInt64) -> String {
    let power = size < 10_000 ? 0 : min(4, size.trailingZeroBitCount / 10)
    return size == 0 ? "" : "\(size >> (10 * power))" + ["", "KiB", "MiB", "GiB", "TiB"][power]
  }

  /// A `moment` field for a command line; empty if it holds no time.
  func stamp(_ name: String) -> String { (try? moment(name))?.stamp ?? "" }

  /// As a `moment` field shows it without an offset.
  static func text(of time: Instant?) -> String {
    time.map { String($0.description.prefix(19)) } ?? ""
  }

  private func read<Value>(_ name: String, _ expected: String, _ parse: (String) -> Value?)
    throws(Failure) -> Value?
  {
    let text = text(name)
    guard !text.isEmpty else { return nil }
    guard let value = parse(text) else {
      throw .field(name, .fieldInvalid, "'\(text.prefix(bytes: 60))' is not \(expected)")
    }
    return value
  }
}

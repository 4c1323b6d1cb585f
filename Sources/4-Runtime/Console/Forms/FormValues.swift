import JobFiles
import Messages
import Units

/// The values of a form's fields, as text and as API types.
///
/// Each field is posted with a fingerprint of its initial value. An edit therefore changes only the
/// fields that the user changed, and keeps another user's concurrent changes to the other fields.
struct FormValues: Sendable {
  /// The maximum number of items in one field. The API's own limits are lower.
  private static let maxItems = 1_000

  var fields: [Field]
  var input: Parameters
  let isPosted: Bool
  /// The values of fields with their hidden passwords restored. Only actions receive them; pages
  /// never do.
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

  /// Returns the user's input, or nil if the user did not change the field.
  func typed(_ field: Field) -> String? {
    guard isPosted, let before = input.value(FormValues.fingerprintName(field.name)) else {
      return input.value(field.name)
    }
    // Browsers do not send a checkbox that is not checked.
    let value = input[field.name]
    return FormValues.fingerprint(value) == before ? nil : value
  }

  var changed: [String] {
    fields.filter { typed($0) ?? $0.initial != $0.initial }.map(\.name)
  }

  /// Returns whether both this user and another user have changed the field.
  func conflicts(_ field: Field) -> Bool {
    guard let typed = typed(field), let before = input.value(FormValues.fingerprintName(field.name))
    else { return false }
    return typed != field.initial && FormValues.fingerprint(field.initial) != before
  }

  /// The version of the resource that the user saw. 0 skips the version check.
  var version: UInt64 { UInt64(input[Form.versionName]) ?? 0 }

  func text(_ name: String) -> String { self[name].trimmed }

  /// The text that the position in a filter syntax error refers to.
  var filter: String { self["filter"].isEmpty ? text("filter.predicate") : self["filter"] }

  func isNumber(_ name: String) -> Bool {
    if case .number? = fields.first(where: { $0.name == name })?.kind { true } else { false }
  }

  func flag(_ name: String) -> Bool { self[name] == "true" }

  func bytes(_ name: String) -> Bytes { text(name).isEmpty ? [] : Bytes(self[name].utf8) }

  /// A password that is pasted from a file may begin with the file's byte order mark.
  func password(_ name: String) -> Bytes { TextFileDecoder.password(bytes(name)) }

  func list(_ name: String) -> [String] {
    self[name].split(maxSplits: FormValues.maxItems) { $0 == "," || $0.isWhitespace }.map(
      String.init)
  }

  /// Returns the lines that are not blank, exactly as they were typed.
  func lines(_ name: String) -> [String] {
    self[name].split(separator: "\n", maxSplits: FormValues.maxItems).map(String.init)
      .filter { !$0.trimmed.isEmpty }
  }

  func choice<Value: WireEnum>(_ name: String) -> Value {
    Value(protoName: self[name]) ?? Value(rawValue: 0)
  }

  func number<Value: FixedWidthInteger>(_ name: String) throws(Failure) -> Value? {
    try read(name, "a whole number in the allowed range") { Value($0) }
  }

  /// Reads a decimal number such as 0.5, and returns it in thousandths.
  func thousandths(_ name: String, in range: ClosedRange<UInt32>) throws(Failure) -> UInt32? {
    let (low, high) = (
      Self.text(ofThousandths: range.lowerBound), Self.text(ofThousandths: range.upperBound)
    )
    return try read(name, "a number from \(low) to \(high) with at most three decimal places") {
      Thousandths.parse($0).map { UInt32($0) }.flatMap { range.contains($0) ? $0 : nil }
    }
  }

  /// Formats 500 as `0.5` and 2000 as `2.0`. Zero is empty.
  static func text(ofThousandths number: UInt32) -> String {
    number == 0 ? "" : Thousandths.text(UInt64(number))
  }

  func duration(_ name: String) throws(Failure) -> TimeSpan? {
    try read(name, "a valid duration: use a number and a unit, such as 90s, 5m or 1h30m") {
      TimeSpan(text: $0.filter { $0 != " " })
    }
  }

  /// Reads one `KEY=VALUE` or `"KEY": "VALUE"` per line.
  func labels(_ name: String) throws(Failure) -> [Label] {
    try FormValues.labels(in: self[name], field: name)
  }

  static func labels(in text: String, field name: String) throws(Failure) -> [Label] {
    var labels: [Label] = []
    let lines = text.split(separator: "\n", maxSplits: FormValues.maxItems)
    guard lines.count <= FormValues.maxItems else {
      throw .field(name, .fieldInvalid, "too many lines: the limit is \(FormValues.maxItems)")
    }
    for line in lines.map({ String($0).trimmed }) where !line.isEmpty {
      if let label = quotedLabel(line) {
        labels.append(label)
        continue
      }
      guard let sign = line.utf8.firstIndex(of: UInt8(ascii: "=")) else {
        throw .field(name, .fieldInvalid, "invalid line '\(line.prefix(bytes: 60))': use KEY=VALUE")
      }
      let value = String(decoding: line.utf8[sign...].dropFirst(), as: UTF8.self)
      labels.append(
        Label(String(decoding: line.utf8[..<sign], as: UTF8.self).trimmed, value.trimmed))
    }
    return labels
  }

  static func quotedLabel(_ line: String) -> Label? {
    guard let members = (try? JSON(parsing: "{\(line)}"))?.objectMembers, members.count == 1,
      case .string(let value) = members[0].value
    else { return nil }
    return Label(members[0].key, value)
  }

  /// Writes a label as a member of a JSON object if it would not survive as `KEY=VALUE`.
  static func text(of labels: [Label]) -> String {
    labels.map { label in
      let parts = [label.key, label.value]
      let isPlain =
        !label.key.utf8.contains(where: "=\"".utf8.contains)
        && parts.allSatisfy { $0 == $0.trimmed && !$0.contains(where: \.isNewline) }
      return parts.map { isPlain ? $0 : JSON.string($0).encoded }.joined(
        separator: isPlain ? "=" : ": ")
    }.joined(separator: "\n")
  }

  func moment(_ name: String) throws(Failure) -> Instant? {
    var shown = input
    shown.set(name, self[name])
    return try shown.moment(name)
  }

  func size(_ name: String) throws(Failure) -> UInt64? {
    try read(
      name, "a valid size: use a whole number of bytes, KiB, MiB, GiB or TiB, such as 512MiB"
    ) { text in
      let digits = text.prefix(while: \.isNumber)
      let unit = digits == text ? "b" : String(text[digits.endIndex...]).trimmed.lowercased()
      guard let power = ["b", "kib", "mib", "gib", "tib"].firstIndex(of: unit),
        let number = UInt64(digits), number.leadingZeroBitCount >= 10 * power
      else { return nil }
      return number << (10 * power)
    }
  }

  /// Formats a size without rounding. Zero is empty, and a size of up to four digits has no unit.
  static func text(ofSize size: UInt64) -> String {
    size == 0 ? "" : size < 10_000 || size % 1_024 != 0 ? String(size) : SizeText.exact(size)
  }

  /// Returns the value of a `moment` field for a command line, or an empty string if it is not a
  /// valid time.
  func stamp(_ name: String) -> String { (try? moment(name))?.stamp ?? "" }

  /// Formats a time in UTC, as the value of a `moment` field.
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

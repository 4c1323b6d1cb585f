import Messages
import Units

/// A JSON object in a manifest, together with its path.
struct ManifestObject {
  private let members: [JSON.Member]
  private let path: String
  private let part: ManifestPart
  let version: UInt32

  init(_ json: JSON, _ path: String, _ part: ManifestPart, _ version: UInt32) throws(Refusal) {
    guard case .object(let members) = json else {
      throw .wrongType("manifest\(path)", expected: .object)
    }
    let known = part.allKeys.filter { version >= $0.since }
    let allowed = known.filter { !$0.isRemoved || !version.follows(.oneSetOfDefaults) }.map(\.name)
    for member in members where !allowed.contains(member.key) {
      if known.contains(where: { $0.name == member.key }) {
        throw .badLaunch("manifest\(path)/\(member.key)", rule: .removedKey, text: member.key)
      }
      throw .unknownMember("manifest\(path)/\(member.key)", allowed: allowed)
    }
    self.members = members
    self.path = path
    self.part = part
    self.version = version
  }

  var field: String { "manifest\(path)" }

  func field(_ name: String) -> String { "manifest\(path)/\(name)" }

  func has(_ name: String) -> Bool { member(name) != nil }

  /// Returns whether the key has a value other than `null`.
  func gives(_ name: String) -> Bool { value(name) != nil }

  private func member(_ name: String) -> JSON? { members.first { $0.key == name }?.value }

  /// Returns a member's normalized value. Programs that generate manifests write `null` for absent
  /// values, and `300000.0` for whole numbers.
  private func value(_ name: String) -> JSON? {
    let value = member(name)
    guard case .number(let text) = value else { return value == .null ? nil : value }
    let parts = text.utf8.split(separator: UInt8(ascii: "."))
    guard parts.count == 2, parts[1].allSatisfy({ $0 == UInt8(ascii: "0") }) else { return value }
    return .number(String(decoding: parts[0], as: UTF8.self))
  }

  /// Reads a string of any length.
  func string(_ name: String) throws(Refusal) -> String? {
    guard let value = value(name) else { return nil }
    guard case .string(let text) = value else {
      throw .wrongType(field(name), expected: .string)
    }
    return text
  }

  /// Reads a string, or the text of a number.
  func word(_ name: String) throws(Refusal) -> String? {
    if case .number(let text)? = value(name) { text } else { try string(name) }
  }

  func text(_ name: String) throws(Refusal) -> String? {
    guard case .text(let maximum) = part.value(of: name), let text = try string(name) else {
      return nil
    }
    try Bounds.check(text: text, field(name), maximum)
    return text
  }

  func time(_ name: String) throws(Refusal) -> Instant? {
    guard let value = value(name) else { return nil }
    guard let time = value.text.flatMap({ Instant(rfc3339: $0) }), time > .epoch else {
      throw .wrongType(field(name), expected: .time)
    }
    return time
  }

  /// Reads the members of an object of strings, in the manifest's order.
  func pairs(_ name: String, maxValueBytes: Int) throws(Refusal) -> [Label]? {
    guard let value = value(name) else { return nil }
    guard case .object(let members) = value else {
      throw .wrongType(field(name), expected: .object)
    }
    var labels: [Label] = []
    for member in members {
      guard let text = member.value.text else {
        throw .wrongType("\(field(name))/\(member.key)", expected: .string)
      }
      try Bounds.check(text: text, "\(field(name))/\(member.key)", maxValueBytes)
      labels.append(Label(member.key, text))
    }
    return labels
  }

  /// Reads labels and sorts them by key, as they are in a decoded message.
  func labels(_ name: String) throws(Refusal) -> [Label]? {
    guard var labels = try pairs(name, maxValueBytes: Bounds.labelValue) else { return nil }
    try Bounds.check(labels: labels, field(name))
    labels.sort { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    for (first, second) in zip(labels, labels.dropFirst())
    where first.key.utf8.elementsEqual(second.key.utf8) {
      throw .givenTwice(field(name), name: first.key)
    }
    return labels
  }

  /// Reads a list of strings. The field's own check limits their number and length.
  func texts(_ name: String) throws(Refusal) -> [String]? {
    guard let value = value(name) else { return nil }
    guard case .array(let items) = value else { throw .wrongType(field(name), expected: .list) }
    if let index = items.firstIndex(where: { $0.text == nil }) {
      throw .wrongType("\(field(name))/\(index)", expected: .string)
    }
    return items.compactMap(\.text)
  }

  func pointers(_ name: String, or isAllowed: (String) -> Bool) throws(Refusal) -> [String] {
    guard case .pointers(let max) = part.value(of: name), let value = value(name) else { return [] }
    guard case .array(let items) = value else { throw .wrongType(field(name), expected: .list) }
    guard items.count <= max else { throw .tooMany(field(name), count: items.count, maximum: max) }
    var pointers: [String] = []
    for (index, item) in items.enumerated() {
      let path = "\(field(name))/\(index)"
      guard let text = item.text else { throw .wrongType(path, expected: .string) }
      if !isAllowed(text) { try IndexedLabelValidation.check(pointer: text, path) }
      pointers.append(text)
    }
    return pointers
  }

  func flag(_ name: String) throws(Refusal) -> Bool? {
    guard let value = value(name) else { return nil }
    guard case .bool(let flag) = value else {
      throw .wrongType(field(name), expected: .flag)
    }
    return flag
  }

  func number(_ name: String) throws(Refusal) -> Int64? {
    switch part.value(of: name) {
    case .number(let range), .numberOrPercent(let range):
      guard let value = value(name) else { return nil }
      guard let number = value.integer, range.contains(number) else {
        throw .numberExpected(field(name), minimum: range.lowerBound, maximum: range.upperBound)
      }
      return number
    default: return nil
    }
  }

  /// Reads a percentage such as `"25%"`. Returns nil if the value is not a string.
  func percent(_ name: String) throws(Refusal) -> UInt32? {
    guard let text = value(name)?.text else { return nil }
    guard let percent = Target.percent(in: text) else {
      throw .wrongType(field(name), expected: .wave)
    }
    return percent
  }

  func numbers(_ name: String) throws(Refusal) -> [Int64]? {
    guard case .numbers(let range) = part.value(of: name), let value = value(name) else {
      return nil
    }
    guard case .array(let items) = value else { throw .wrongType(field(name), expected: .list) }
    if let index = items.firstIndex(where: { $0.integer.map { range.contains($0) } != true }) {
      throw .numberExpected(
        "\(field(name))/\(index)", minimum: range.lowerBound, maximum: range.upperBound)
    }
    return items.compactMap(\.integer)
  }

  /// Reads a whole number of bytes, or a string with a unit such as `100KiB`.
  func size(_ name: String) throws(Refusal) -> Int64? {
    guard let value = value(name) else { return nil }
    let range: ClosedRange<Int64> = 1...(1 << 50)
    if let number = value.integer, range.contains(number) { return number }
    guard let text = value.text else {
      throw .numberExpected(field(name), minimum: range.lowerBound, maximum: range.upperBound)
    }
    guard let size = ByteCount(text: text).map({ Int64(clamping: $0.rawValue) }),
      range.contains(size)
    else { throw .wrongType(field(name), expected: .size) }
    return size
  }

  /// Reads a whole number of milliseconds, or a string with a unit such as `60s`.
  func duration(_ name: String, min: TimeSpan) throws(Refusal) -> TimeSpan? {
    guard case .duration(let maximum) = part.value(of: name), let value = value(name) else {
      return nil
    }
    let duration =
      value.integer.map { .milliseconds($0) } ?? value.text.flatMap { TimeSpan(text: $0) }
    guard let duration, duration >= min else { throw .wrongType(field(name), expected: .duration) }
    guard duration <= maximum else {
      throw .durationOutOfRange(field(name), value: duration, maximum: maximum)
    }
    return duration
  }

  func json(_ name: String) throws(Refusal) -> Bytes {
    guard case .json(let maximum) = part.value(of: name), let value = member(name) else {
      return []
    }
    var writer = JSONWriter()
    value.write(to: &writer)
    guard writer.bytes.count <= maximum else {
      throw .tooLarge(field(name), bytes: UInt64(writer.bytes.count), maximum: UInt64(maximum))
    }
    return writer.bytes
  }

  func object(_ name: String) throws(Refusal) -> ManifestObject? {
    guard case .object(let part) = part.value(of: name), let value = value(name) else {
      return nil
    }
    return try ManifestObject(value, "\(path)/\(name)", part, version)
  }

  /// Sets the field in `message` if this object, or one nested in it, has the field's key.
  func read<Message>(_ field: DefinitionField<Message>, into message: inout Message) throws(Refusal)
  {
    guard let manifest = field.manifest else { return }
    var holder = self
    for key in manifest.objects {
      guard holder.has(key), let inner = try holder.object(key) else { return }
      holder = inner
    }
    try manifest.read(holder, &message)
  }

  func objects(_ name: String) throws(Refusal) -> [ManifestObject] {
    guard case .list(let part) = part.value(of: name), let value = value(name) else { return [] }
    guard case .array(let items) = value else {
      throw .wrongType(field(name), expected: .list)
    }
    guard items.count <= Manifest.maximum else {
      throw .tooMany(field(name), count: items.count, maximum: Manifest.maximum)
    }
    var objects: [ManifestObject] = []
    for (index, item) in items.enumerated() {
      objects.append(try ManifestObject(item, "\(path)/\(name)/\(index)", part, version))
    }
    return objects
  }
}

import Messages
import Units

/// Describes how a value of some type is written in a manifest.
struct ManifestValue<Value>: Sendable {
  let kind: ManifestKey.Value
  /// Reads the value. Returns nil if the key holds `null`, or an object whose keys are read
  /// separately.
  let read: @Sendable (ManifestObject, _ key: String) throws(Refusal) -> Value?
}

/// A manifest key, together with the function that reads its value.
package struct ManifestEntry<Value>: Sendable {
  let objects: [String]
  let key: ManifestKey
  let value: ManifestValue<Value>

  /// The entry for a job's field omits the default and the description, which are in `proto/`.
  ///
  /// - Parameter path: the key, preceded by the keys of its enclosing objects, as in `retry/delay`.
  init(
    _ path: String, _ value: ManifestValue<Value>, _ defaultValue: String = "",
    _ meaning: String = "", since: MachineVersion = .v12
  ) {
    let keys = path.split(separator: "/").map { String($0) }
    objects = keys.dropLast()
    key = ManifestKey(keys.last ?? path, value.kind, defaultValue, meaning, since: since)
    self.value = value
  }
}

extension ManifestValue {
  static func object(_ part: ManifestPart) -> Self {
    Self(kind: .object(part)) { _, _ in nil }
  }

  static func optional<Wrapped>(_ value: ManifestValue<Wrapped>) -> Self where Value == Wrapped? {
    Self(kind: value.kind) { object, key throws(Refusal) in
      try value.read(object, key).map { Value.some($0) }
    }
  }
}

extension ManifestValue<String> {
  static func text(max: Int) -> Self {
    Self(kind: .text(maximum: max)) { object, key throws(Refusal) in try object.text(key) }
  }

  static var name: Self {
    Self(kind: .text(maximum: 255)) { object, key throws(Refusal) in
      guard let name = try object.text(key) else { return nil }
      if let refusal = Names.refuse(name, object.field(key)) { throw refusal }
      return name
    }
  }
}

extension ManifestValue<Bool> {
  static var flag: Self {
    Self(kind: .flag) { object, key throws(Refusal) in try object.flag(key) }
  }
}

extension ManifestValue where Value: FixedWidthInteger & SendableMetatype {
  static func number(_ range: ClosedRange<Int64>) -> Self {
    Self(kind: .number(range)) { object, key throws(Refusal) in
      try object.number(key).map { Value($0) }
    }
  }

  static var bytes: Self {
    Self(kind: .size) { object, key throws(Refusal) in try object.size(key).map { Value($0) } }
  }
}

extension ManifestValue where Value: WireEnum {
  static var choice: Self {
    Self(kind: .choice(words)) { object, key throws(Refusal) in
      guard let text = try object.string(key) else { return nil }
      return try value(of: text, object.field(key))
    }
  }

  private static var values: [Value] { Value.allCases.filter { $0.rawValue != 0 } }
  fileprivate static var words: [String] { values.map { word($0.protoName ?? "") } }

  /// Converts `BUFFER_ONE` to `buffer-one`. Manifests may use either spelling.
  private static func word(_ name: String) -> String {
    String(name.lowercased().map { $0 == "_" ? "-" : $0 })
  }

  /// - Parameter count: the number of values that the current machine version knows.
  fileprivate static func value(of text: String, _ field: String, amongFirst count: Int = .max)
    throws(Refusal) -> Value
  {
    let words = Array(words.prefix(count))
    guard text.utf8.allSatisfy({ $0 < 0x80 }), let index = words.firstIndex(of: word(text)) else {
      throw .unknownMember(field, allowed: words)
    }
    return values[index]
  }
}

extension ManifestValue {
  /// - Parameter count: the number of values, from the first on, that a manifest may name.
  static func choices<Choice: WireEnum>(count: Int) -> Self where Value == [Choice] {
    Self(kind: .choices(ManifestValue<Choice>.words)) { object, key throws(Refusal) in
      try object.texts(key)?.map { text throws(Refusal) in
        try ManifestValue<Choice>.value(of: text, object.field(key), amongFirst: count)
      }
    }
  }
}

extension ManifestValue<[String]> {
  static var texts: Self {
    Self(kind: .texts) { object, key throws(Refusal) in try object.texts(key) }
  }
}

extension ManifestValue<[Int32]> {
  static func numbers(_ range: ClosedRange<Int64>) -> Self {
    Self(kind: .numbers(range)) { object, key throws(Refusal) in
      try object.numbers(key)?.map { Int32($0) }
    }
  }
}

extension ManifestValue<[SecretReference]> {
  static var secrets: Self {
    Self(kind: .list(.secret)) { object, key throws(Refusal) in
      try object.objects(key).map { item throws(Refusal) in
        let ways = ["environment", "file", "descriptor"].filter { item.gives($0) }
        if ways.count > 1 { throw .exclusive(item.field(ways[1]), other: ways[0]) }
        var secret = SecretReference(name: try item.text("name") ?? "")
        if let name = try item.text("environment") { secret.delivery = .environment(name) }
        if let name = try item.text("file") { secret.delivery = .file(name) }
        if let number = try item.number("descriptor") {
          secret.delivery = .descriptor(UInt32(number))
        }
        return secret
      }
    }
  }
}

extension ManifestValue<TimeSpan?> {
  static func duration(max: TimeSpan) -> Self { duration(min: .milliseconds(1), max: max) }

  static func durationOrZero(max: TimeSpan) -> Self { duration(min: .zero, max: max) }

  private static func duration(min: TimeSpan, max: TimeSpan) -> Self {
    .optional(
      ManifestValue<TimeSpan>(kind: .duration(maximum: max)) { object, key throws(Refusal) in
        try object.duration(key, min: min)
      })
  }
}

extension ManifestValue<Instant?> {
  static var time: Self {
    .optional(
      ManifestValue<Instant>(kind: .time) { object, key throws(Refusal) in try object.time(key) })
  }
}

extension ManifestValue<Interval?> {
  /// An interval such as `90m`, together with the sibling key `anchorTime`.
  static var interval: Self {
    Self(kind: .interval) { object, key throws(Refusal) in
      guard let text = try object.string(key) else { return nil }
      let digits = text.utf8.prefix { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
      let ending = text.utf8.dropFirst(digits.count)
      guard let count = UInt32(String(decoding: digits, as: UTF8.self)), count > 0,
        let unit = Interval.Unit.allCases.first(where: {
          $0.ending?.utf8.elementsEqual(ending) == true
        })
      else { throw .wrongType(object.field(key), expected: .interval) }
      return Interval(every: count, unit: unit, anchorTime: try object.time("anchorTime"))
    }
  }
}

extension ManifestValue<Bytes> {
  static func json(max: Int) -> Self {
    Self(kind: .json(maximum: max)) { object, key throws(Refusal) in try object.json(key) }
  }
}

extension ManifestValue<[Label]> {
  static var labels: Self {
    Self(kind: .labels) { object, key throws(Refusal) in try object.labels(key) }
  }

  static var variables: Self {
    Self(kind: .labels) { object, key throws(Refusal) in
      try object.pairs(key, maxValueBytes: LaunchCheck.maxTextBytes)?
        .sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    }
  }
}

extension ManifestValue<[IndexedLabel]> {
  static var indexedLabels: Self {
    Self(kind: .list(.indexedLabel)) { object, key throws(Refusal) in
      var labels: [IndexedLabel] = []
      for label in try object.objects(key) {
        labels.append(
          IndexedLabel(key: try label.text("key") ?? "", pointer: try label.text("pointer") ?? ""))
      }
      let field = object.field(key)
      try IndexedLabelValidation.check(labels, field) { "\(field)/\($0)/\($1)" }
      return labels
    }
  }
}

internal import Messages
internal import Units

/// Values as people type and read them. What is printed can be typed again, and loses nothing.
extension FieldValue {
  typealias Kind = MessageType.Field.Kind

  /// - Parameter name: the flag or the field, for the error.
  init(_ text: String, as kind: Kind, for name: String) throws(Problem) {
    func wrong(_ what: String, _ hint: String) -> Problem {
      Problem("\(name): '\(Table.cut(text, to: 80))' is no \(what)", hint: hint, status: .usage)
    }
    switch kind {
    case .bool:
      guard let flag = Bool(text.lowercased()) else { throw wrong("truth value", "true or false") }
      self = .number(flag ? 1 : 0)
    case .number(let max):
      guard let number = UInt64(text), number <= max else {
        throw wrong("whole number that fits", "write digits only, from 0 to \(max)")
      }
      self = .number(number)
    case .size:
      guard let size = SizeText.parse(text) else {
        throw wrong("size", "write a whole number and B, KiB, MiB, GiB or TiB: 512MiB")
      }
      self = .number(size)
    case .duration: self = .duration(try DurationText.read(text, name))
    case .time:
      guard DurationText.parse(text) == nil,
        case .instant(let time)? = DurationText.moment(text, now: .epoch)
      else { throw wrong("moment with an offset", "as in 2027-03-28T02:30:00Z or …+01:00") }
      self = .time(time)
    case .choice(let choices):
      let names = choices.map { FieldValue.word($0.name) }
      guard let index = names.firstIndex(of: FieldValue.word(text)) else {
        let nearest = Suggestion.nearest(to: FieldValue.word(text), in: names)
        throw wrong(
          "choice",
          nearest.map { "did you mean \($0)?" } ?? "one of \(names.joined(separator: ", "))")
      }
      self = .number(choices[index].number)
    case .text: self = .text(text)
    case .json, .texts, .choices, .numbers, .labels, .list, .message, .other:
      throw Problem("\(name) takes no single value", status: .usage)
    }
  }

  /// The value of a field that takes a list of texts or of choices.
  init(_ texts: [String], as kind: Kind, for name: String) throws(Problem) {
    if kind == .numbers {
      let one = Kind.number(max: UInt64(Int32.max))
      self = .texts(
        try texts.map { text throws(Problem) in
          try FieldValue(text, as: one, for: name).text(as: one)
        })
      return
    }
    guard case .choices(let all) = kind else {
      self = .texts(texts)
      return
    }
    for text in texts { _ = try FieldValue(text, as: .choice(all), for: name) }
    self = .texts(texts.map(FieldValue.word))
  }

  /// `buffer-one` for `BUFFER_ONE`.
  static func word(_ name: String) -> String { name.lowercased().replacing("_", with: "-") }

  func text(as kind: Kind) -> String {
    switch (self, kind) {
    case (.number(let number), .bool): number == 0 ? "false" : "true"
    case (.number(let number), .size): SizeText.exact(number)
    case (.number(let number), .choice(let choices)):
      choices.first { $0.number == number }.map { FieldValue.word($0.name) } ?? "\(number)"
    case (.number(let number), _): "\(number)"
    case (.text(let text), _): text
    case (.texts(let texts), _): texts.joined(separator: " ")
    case (.bytes(let bytes), _): JSONLine.payload(bytes)
    case (.duration(let duration), _): DurationText.exact(duration)
    case (.time(let time), _): TimeText.utc(time)
    case (.labels(let labels), _): labels.map { "\($0.key)=\($0.value)" }.joined(separator: " ")
    case (.list(let items), .list(SecretReference.typeName)):
      items.compactMap { try? $0.message(SecretReference.self).text }.joined(separator: " ")
    case (.list(let items), .list(FlowStep.typeName)):
      items.compactMap { try? $0.message(FlowStep.self).text }.joined(separator: "; ")
    case (.list(let items), .list(let name)):
      items.map { item in
        MessageType(named: name).leaves.compactMap { item[$0.path]?.text(as: $0.field.kind) }
          .joined(separator: "=")
      }.joined(separator: " ")
    case (.list, _): ""
    }
  }
}

extension FieldValues {
  /// A line for each top-level field that has a value: `retry  delay 2s, max_delay 1m`.
  func lines(of type: MessageType, except shown: Set<String>) -> [String] {
    let set = type.leaves.filter { !shown.contains($0.path) }.compactMap { leaf in
      self[leaf.path].map { (path: leaf.path, text: $0.text(as: leaf.field.kind)) }
    }
    return type.fields.compactMap { field in
      let parts = set.filter { $0.path.isOrIsIn(field.name) }.map {
        $0.path == field.name ? $0.text : "\($0.path.dropFirst(field.name.count + 1)) \($0.text)"
      }
      return parts.isEmpty ? nil : FieldLine.text(field.name, parts.joined(separator: ", "))
    }
  }
}

extension String {
  /// Whether this path is `parent` or names a field in it.
  func isOrIsIn(_ parent: String) -> Bool { self == parent || hasPrefix(parent + ".") }

  /// `retry` for `retry.delay`.
  var topLevelField: String { String(prefix { $0 != "." }) }
}

internal import Messages
internal import Units

/// Parses and formats field values. A printed value can be typed again without loss.
extension FieldValue {
  package typealias Kind = MessageType.Field.Kind

  /// - Parameter name: the flag or field to name in an error.
  package init(_ text: String, as kind: Kind, for name: String) throws(Problem) {
    func wrong(_ what: String, _ hint: String) -> Problem {
      Problem(
        "\(name): invalid \(what) '\(PrintableText.cut(text, to: 80))'", hint: hint, status: .usage)
    }
    switch kind {
    case .bool:
      guard let flag = Bool(text.lowercased()) else { throw wrong("value", "use true or false") }
      self = .number(flag ? 1 : 0)
    case .number(let max):
      guard let number = UInt64(text), number <= max else {
        throw wrong("number", "use a whole number from 0 to \(max)")
      }
      self = .number(number)
    case .size:
      guard let size = SizeText.parse(text) else {
        throw wrong("size", "use a whole number and B, KiB, MiB, GiB or TiB, such as 512MiB")
      }
      self = .number(size)
    case .duration: self = .duration(try DurationText.read(text, name))
    case .time:
      guard DurationText.parse(text) == nil,
        case .instant(let time)? = DurationText.moment(text, now: .epoch)
      else {
        throw wrong(
          "time",
          "use a time with an offset, such as 2027-03-28T02:30:00Z or 2027-03-28T02:30:00+01:00")
      }
      self = .time(time)
    case .choice(let choices):
      let names = choices.map { FieldValue.word($0.name) }
      guard let index = names.firstIndex(of: FieldValue.word(text)) else {
        let nearest = Suggestion.nearest(to: FieldValue.word(text), in: names)
        throw wrong(
          "choice",
          nearest.map { "did you mean \($0)?" } ?? "use one of \(names.joined(separator: ", "))")
      }
      self = .number(choices[index].number)
    case .text: self = .text(text)
    case .json, .texts, .choices, .numbers, .labels, .list, .message, .other:
      throw Problem("\(name) cannot be set to a single value", status: .usage)
    }
  }

  /// Parses the values of a field that takes a list of texts, numbers or choices.
  package init(_ texts: [String], as kind: Kind, for name: String) throws(Problem) {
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

  /// Returns `buffer-one` for `BUFFER_ONE`.
  package static func word(_ name: String) -> String { name.lowercased().replacing("_", with: "-") }

  package func text(as kind: Kind) -> String {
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
    case (.time(let time), _): time.description.replacing(".000000Z", with: "Z")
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

extension String {
  /// Whether this path is `parent` or names a field in it.
  package func isOrIsIn(_ parent: String) -> Bool {
    // The first test avoids building a string for most paths.
    hasPrefix(parent) && (self == parent || hasPrefix(parent + "."))
  }

  /// The first component of a path: `retry` for `retry.delay`.
  package var topLevelField: String { String(prefix { $0 != "." }) }
}

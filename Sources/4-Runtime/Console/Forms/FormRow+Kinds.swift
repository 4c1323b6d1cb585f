import Messages
import Units

/// Constructors of rows, one for each type of value.
extension FormRow {
  static func text(
    _ path: String, _ value: any Path<String>, _ flag: String, _ label: String,
    _ kind: Field.Kind = .text, hint: String = ""
  ) -> FormRow {
    FormRow(path, flag, { Field(path, label, kind, $0[keyPath: value], hint: hint) }) {
      values, record throws(Failure) in record[keyPath: value] = values.text(path)
    }
  }

  /// A list of words, separated by commas or spaces.
  static func list(
    _ path: String, _ value: any Path<[String]>, _ flag: String, _ label: String, hint: String = ""
  ) -> FormRow {
    FormRow(
      path, flag,
      { Field(path, label, .text, $0[keyPath: value].joined(separator: ", "), hint: hint) }
    ) {
      values, record throws(Failure) in record[keyPath: value] = values.list(path)
    }
  }

  /// A list with one item per line.
  static func lines<Item>(
    _ path: String, _ value: any Path<[Item]>, _ flag: String, _ label: String, hint: String,
    text: @escaping @Sendable (Item) -> String, parse: @escaping @Sendable (String) -> Item?
  ) -> FormRow {
    let field: @Sendable (Record) -> Field = {
      Field(
        path, label, .lines(2), $0[keyPath: value].map(text).joined(separator: "\n"), hint: hint)
    }
    return FormRow(path, flag, field) { values, record throws(Failure) in
      record[keyPath: value] = try values.lines(path).map { line throws(Failure) in
        guard let item = parse(line) else {
          throw .field(
            path, .fieldInvalid,
            "invalid entry '\(line.prefix(bytes: 60))': see the hint for the format")
        }
        return item
      }
    }
  }

  static func duration(
    _ path: String, _ value: any Path<TimeSpan?>, _ flag: String, _ label: String, hint: String = ""
  ) -> FormRow {
    FormRow(path, flag, { Field(path, label, .text, $0[keyPath: value]?.exact ?? "", hint: hint) })
    {
      values, record throws(Failure) in record[keyPath: value] = try values.duration(path)
    }
  }

  /// A number for which zero means "not set".
  static func number<Value: FixedWidthInteger & Sendable>(
    _ path: String, _ value: any Path<Value>, _ flag: String, _ label: String, zero: String = "",
    hint: String = ""
  ) -> FormRow {
    FormRow(
      path, flag,
      {
        Field(
          path, label, .number, $0[keyPath: value] == 0 ? zero : String($0[keyPath: value]),
          hint: hint)
      }
    ) {
      values, record throws(Failure) in record[keyPath: value] = try values.number(path) ?? 0
    }
  }

  static func size(
    _ path: String, _ value: any Path<UInt64>, _ flag: String, _ label: String, hint: String = ""
  ) -> FormRow {
    let field: @Sendable (Record) -> Field = {
      Field(path, label, .text, FormValues.text(ofSize: $0[keyPath: value]), hint: hint)
    }
    return FormRow(path, flag, field) { values, record throws(Failure) in
      record[keyPath: value] = try values.size(path) ?? 0
    }
  }

  /// A number for which zero differs from "not set".
  static func count(
    _ path: String, _ value: any Path<UInt32?>, _ flag: String, _ label: String, hint: String = ""
  ) -> FormRow {
    FormRow(
      path, flag,
      { Field(path, label, .number, $0[keyPath: value].map { String($0) } ?? "", hint: hint) }
    ) {
      values, record throws(Failure) in record[keyPath: value] = try values.number(path)
    }
  }

  static func flag(
    _ path: String, _ value: any Path<Bool>, _ flag: String, _ label: String, hint: String = ""
  ) -> FormRow {
    FormRow(
      path, flag, { Field(path, label, .checkbox, $0[keyPath: value] ? "true" : "", hint: hint) }
    ) {
      values, record throws(Failure) in record[keyPath: value] = values.flag(path)
    }
  }

  static func json(
    _ path: String, _ value: any Path<Bytes>, _ flag: String, _ label: String, _ rows: Int,
    hint: String = ""
  ) -> FormRow {
    FormRow(
      path, flag,
      { Field(path, label, .lines(rows), Payload($0[keyPath: value]).text ?? "", hint: hint) }
    ) {
      values, record throws(Failure) in record[keyPath: value] = values.bytes(path)
    }
  }

  static func labels(
    _ path: String, _ value: any Path<[Label]>, _ flag: String, _ label: String, hint: String = ""
  ) -> FormRow {
    FormRow(
      path, flag,
      { Field(path, label, .lines(2), FormValues.text(of: $0[keyPath: value]), hint: hint) }
    ) {
      values, record throws(Failure) in record[keyPath: value] = try values.labels(path)
    }
  }

  static func choice<Value: WireEnum>(
    _ path: String, _ value: any Path<Value>, _ flag: String, _ label: String,
    _ choices: KeyValuePairs<Value, String>, usual: Value
  ) -> FormRow {
    let kind = Field.Kind.choice(choices.map { ($0.key.word, $0.value) })
    let field: @Sendable (Record) -> Field = {
      Field(path, label, kind, ($0[keyPath: value].rawValue == 0 ? usual : $0[keyPath: value]).word)
    }
    return FormRow(path, flag, field) { values, record in
      record[keyPath: value] = values.choice(path)
    }
  }
}

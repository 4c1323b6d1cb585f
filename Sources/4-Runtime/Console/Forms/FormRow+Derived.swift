import MessageSchema
import Messages
import Units

/// Rows whose label, hint and flag come from the field's comment and options in `proto/`.
/// `tools/generate` chooses one of these functions for each field of a job, by the field's type.
extension FormRow {
  static func text(for info: FieldInfo, _ value: any Path<String>, _ kind: Field.Kind = .text)
    -> FormRow
  {
    text(info.path, value, info.flag, info.label, kind, hint: info.help)
  }

  static func checkbox(for info: FieldInfo, _ value: any Path<Bool>) -> FormRow {
    flag(info.path, value, info.flag, info.label, hint: info.plainSummary)
  }

  /// A switch of `Job.switches` has three choices, so that the form shows whether the job states it.
  /// Any other absent value means true.
  static func optionalCheckbox(for info: FieldInfo, _ value: any Path<Bool?>) -> FormRow {
    if let isOnByDefault = Job.switches[info.path] {
      let unset = isOnByDefault ? "Default (yes)" : "Default (no)"
      let kind = Field.Kind.choice([("", unset), ("true", "Yes"), ("false", "No")])
      let field: @Sendable (Record) -> Field = {
        Field(info.path, info.label, kind, $0[keyPath: value]?.description ?? "", hint: info.help)
      }
      return FormRow(info.path, info.flag, field) { $1[keyPath: value] = Bool($0[info.path]) }
        .repeated(clearedBy: "unset-" + info.flag)
    }
    let field: @Sendable (Record) -> Field = {
      let isOn = $0[keyPath: value] ?? true
      return Field(info.path, info.label, .checkbox, isOn ? "true" : "", hint: info.plainSummary)
    }
    return FormRow(info.path, info.flag, field) { values, record in
      record[keyPath: value] = values.flag(info.path)
    }
  }

  static func number<Value: FixedWidthInteger & Sendable>(
    for info: FieldInfo, _ value: any Path<Value>, zero: String = ""
  ) -> FormRow {
    number(info.path, value, info.flag, info.label, zero: zero, hint: info.help)
  }

  static func optionalNumber(for info: FieldInfo, _ value: any Path<UInt32?>) -> FormRow {
    count(info.path, value, info.flag, info.label, hint: info.help)
  }

  static func size(for info: FieldInfo, _ value: any Path<UInt64>) -> FormRow {
    size(info.path, value, info.flag, info.label, hint: info.help)
  }

  static func duration(for info: FieldInfo, _ value: any Path<TimeSpan?>) -> FormRow {
    duration(info.path, value, info.flag, info.label, hint: info.help)
  }

  static func json(for info: FieldInfo, _ value: any Path<Bytes>) -> FormRow {
    json(info.path, value, info.flag, info.label, 5, hint: info.help)
  }

  /// Preselects the default choice. If the default depends on other fields, it is a choice of its own.
  static func choice<Value: WireEnum>(for info: FieldInfo, _ value: any Path<Value>) -> FormRow {
    let preselected = info.defaultChoice?.name ?? ""
    var options = info.choices.map { (value: $0.name, label: $0.label) }
    if preselected.isEmpty { options.insert(("", "Default"), at: 0) }
    let (kind, hint) = (
      Field.Kind.choice(options), preselected.isEmpty ? info.help : info.plainSummary
    )
    let field: @Sendable (Record) -> Field = {
      let chosen = $0[keyPath: value]
      return Field(
        info.path, info.label, kind, chosen.rawValue == 0 ? preselected : chosen.word, hint: hint)
    }
    return FormRow(info.path, info.flag, field) { values, record in
      record[keyPath: value] = values.choice(info.path)
    }
  }

  static func texts(for info: FieldInfo, _ value: any Path<[String]>) -> FormRow {
    lines(for: info, value, text: { $0 }, parse: { $0.trimmed })
  }

  static func numbers(for info: FieldInfo, _ value: any Path<[Int32]>) -> FormRow {
    lines(for: info, value, text: { String($0) }, parse: { Int32($0.trimmed) })
  }

  static func choices<Value: WireEnum>(for info: FieldInfo, _ value: any Path<[Value]>) -> FormRow {
    // Only a channel can subscribe to the cluster's own problems.
    let words = info.choices.map(\.word).filter { info.path != "notify.on" || $0 != "cluster" }
    return lines(
      for: info, value, syntax: "Enter one per line: \(words.joined(separator: ", ")).",
      text: { $0.typedWord },
      parse: { Value(protoName: $0.trimmed.uppercased().replacing("-", with: "_")) })
  }

  static func labels(for info: FieldInfo, _ value: any Path<[Label]>) -> FormRow {
    let hint = "\(info.help) Enter one KEY=VALUE per line."
    // The form ignores spaces around keys and values, so the command must not pass them on.
    return labels(info.path, value, info.flag, info.label, hint: hint)
      .repeated(clearedBy: info.clearFlag ?? "") { text in
        let labels = try? FormValues.labels(in: text, field: info.path)
        return (labels ?? []).map { "\($0.key)=\($0.value)" }
      }
  }

  /// A list with one item per line.
  ///
  /// - Parameter syntax: the sentences that say how the items are written.
  static func lines<Item>(
    for info: FieldInfo, _ value: any Path<[Item]>, syntax: String = "Enter one per line.",
    text: @escaping @Sendable (Item) -> String, parse: @escaping @Sendable (String) -> Item?
  ) -> FormRow {
    let hint = "\(info.help) \(syntax)"
    return lines(info.path, value, info.flag, info.label, hint: hint, text: text, parse: parse)
      .repeated(clearedBy: info.clearFlag ?? "")
  }
}

/// The rows that jobs share with queues and consumers.
extension FormRow {
  /// A new rate keeps the burst and the key. An empty field removes all three.
  static func rate(_ value: any Path<RateLimit?>) -> FormRow {
    let info = FieldInfo.job("rate")
    let field: @Sendable (Record) -> Field = {
      Field("rate", info.label, .text, $0[keyPath: value]?.text ?? "", hint: info.help)
    }
    return FormRow("rate", info.flag, field) { values, record throws(Failure) in
      let text = values.text("rate")
      var rate = RateLimit(text: text.filter { $0 != " " })
      guard rate != nil || text.isEmpty else {
        throw .field(
          "rate", .fieldInvalid,
          "invalid rate '\(text.prefix(bytes: 60))': use a number per period, such as 10/s")
      }
      let old = record[keyPath: value].orEmpty
      rate?.burst = old.burst
      rate?.keyPointer = old.keyPointer
      record[keyPath: value] = rate
    }
  }

  static func multiplier(_ path: String, _ value: any Path<UInt32>) -> FormRow {
    decimal(
      path, value, FieldInfo.job("retry.multiplier_permille").flag, "Backoff multiplier",
      in: 1_000...100_000,
      hint:
        "With exponential backoff, each retry delay is this many times the previous one. Default: 2.0."
    )
  }

  static func burst(_ value: any Path<UInt32>) -> FormRow {
    number(for: FieldInfo.job("rate.burst"), value)
  }
}

extension WireEnum {
  /// The spelling of `clusterctl` and manifests: `ran-too-long`.
  var typedWord: String { word.lowercased().replacing("_", with: "-") }
}

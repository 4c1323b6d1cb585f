import MessageSchema
import Messages

typealias JobRow = FormRow<Job>

/// The rows of a job's form. They are derived from the fields of `Job` in `proto/`, so only a field with
/// a syntax of its own is named here.
extension FormRow<Job> {
  static let generalGroup = FieldGroup.general.title

  static let all = rows(FieldInfo.job)

  /// The rows of the job's target, which the form that runs a job also has.
  static let target = rows(FieldInfo.job.filter { $0.group == .target })

  /// Returns the values that are set, under their labels in the form.
  static func facts(of job: Job, _ rows: [JobRow]) -> [(String, HTML?)] {
    rows.compactMap { row -> (String, HTML?)? in
      let field = row.field(job)
      guard field.initial != row.field(Job()).initial else { return nil }
      switch field.kind {
      case .checkbox: return (field.label, .text(field.initial.isEmpty ? "no" : "yes"))
      case .choice(let options):
        let option = options.first { $0.value == field.initial }
        return (field.label, .text(option?.label ?? field.initial))
      default:
        let isCode = FieldInfo.job(row.path).field.kind == .string
        let lines = field.initial.split(separator: "\n").map(String.init)
        return (field.label, HTML(lines.map { isCode ? .code($0) : .text($0) }, separator: ", "))
      }
    }
  }

  private static func rows(_ fields: [FieldInfo]) -> [JobRow] {
    fields.filter(\.isEditable).map { info in
      guard let row = handWritten(info) ?? derived(info) else {
        preconditionFailure("the type of \(info.path) needs a row in JobRow.handWritten")
      }
      // The common fields are always visible, and the others are folded.
      return info.group == .common ? row : row.with { $0.under(info.group.title) }
    }
  }

  /// Returns an equivalent regular expression in which the line breaks are escapes.
  static func oneLine(pattern: String) -> String {
    var isEscaped = false
    return pattern.unicodeScalars.map { scalar in
      defer { isEscaped = scalar == "\\" && !isEscaped }
      guard scalar == "\n" || scalar == "\r" else { return String(scalar) }
      return (isEscaped ? "" : "\\") + (scalar == "\n" ? "n" : "r")
    }.joined()
  }

  private static func handWritten(_ info: FieldInfo) -> JobRow? {
    switch info.path {
    case "command": exact(info.path, \.command, info.flag, info.label, 3, hint: info.help)
    case "input": exact(info.path, \.input, info.flag, info.label, 2, hint: info.help)
    case "description": text(for: info, \.description, .lines(2))
    case "schedule": text(for: info, \.schedule, .cron)
    case "zone": text(for: info, \.zone).with { $0.suggesting("zones") }
    case "priority":
      JobRow(info.path, info.flag, { .priority($0.priority) }) { values, job throws(Failure) in
        job.priority = try values.number("priority") ?? 0
      }
    // An empty field means the default, so a jitter of 0 must be shown.
    case "retry.jitter_percent": number(for: info, \.retry.orEmpty.jitterPercent, zero: "0")
    // Spaces around a regular expression are part of it.
    case "masking.rules":
      lines(for: info, \.masking.orEmpty.rules, text: { oneLine(pattern: $0) }, parse: { $0 })
    case "notify.to":
      list(
        info.path, \.notify.orEmpty.to, info.flag, info.label,
        hint: info.help + " Separate them with commas."
      ).repeated(clearedBy: info.clearFlag ?? "")
    case "indexed_labels":
      labels(
        info.path, \.indexedPointers, info.flag, info.label,
        hint: info.help + " Enter one KEY=/pointer per line.")
    case "secrets":
      lines(
        for: info, \.secrets,
        syntax: """
          Enter one per line. For example, db/password=PGPASSWORD puts the secret db/password into the \
          variable PGPASSWORD, and tls/key=file:KEY puts tls/key into a file whose path is in KEY.
          """, text: { $0.text },
        parse: { SecretReference(text: $0.trimmed) })
    case "pools":
      lines(
        for: info, \.pools,
        syntax: "Enter one pool per line. To take three units, write database=3.",
        text: { $0.text },
        parse: { PoolClaim(text: $0.trimmed) })
    case "steps": steps(flag: info.flag, label: info.label, clearFlag: info.clearFlag ?? "")
    case "retry.multiplier_permille": multiplier(info.path, \.retry.orEmpty.multiplierPermille)
    case "resources.cpu_permille":
      decimal(
        info.path, \.resources.orEmpty.cpuPermille, "cpu", "CPU", in: 1...1_000_000,
        hint: "The maximum number of cores that an attempt can use, such as 0.5 or 2.")
    case "rate": rate(\.rate)
    case "target": hosts(info)
    case "approval":
      rule(
        info, \.approval, \.by, none: "No approval needed",
        [.operator: "An operator", .admin: "An admin"])
    case "deduplication":
      rule(
        info, \.deduplication, \.conflict, none: "Run it, unless its request has a key",
        [
          .keep: "Drop it", .replace: "Replace the payload of the waiting execution",
          .after: "Run once more after the running execution", .refuse: "Reject it",
          .throttle: "Drop it within the window (throttle)",
          .debounce: "Postpone the start by the window (debounce)",
        ])
    default: nil
    }
  }

  private static func hosts(_ info: FieldInfo) -> JobRow {
    let field: @Sendable (Job) -> Field = {
      Field("target", info.label, .text, $0.target?.hostsText ?? "", hint: info.help)
    }
    return JobRow("target", info.flag, field) { values, job throws(Failure) in
      guard !values.text("target").isEmpty else {
        job.target = nil
        return
      }
      guard let typed = Target(hosts: values.text("target")) else {
        throw .field("target", .fieldInvalid, "enter all, one, or a number of at least 1")
      }
      job.target.orEmpty.mode = typed.mode
      job.target.orEmpty.count = typed.count
    }
  }

  /// Sets one field of a message, or removes the whole message. The first choice is the default.
  private static func rule<Rule: WireMessage, Value: WireEnum>(
    _ info: FieldInfo, _ rule: any Path<Rule?>,
    _ value: any WritableKeyPath<Rule, Value> & Sendable,
    none: String, _ choices: KeyValuePairs<Value, String>
  ) -> JobRow {
    let kind = Field.Kind.choice([("", none)] + choices.map { ($0.key.word, $0.value) })
    let usual = choices[0].key.word
    let field: @Sendable (Job) -> Field = { job in
      let chosen = job[keyPath: rule]?[keyPath: value]
      let initial = chosen.map { $0.rawValue == 0 ? usual : $0.word } ?? ""
      return Field(info.path, info.label, kind, initial, hint: info.help)
    }
    return FormRow(info.path, info.flag, field) { values, job in
      var changed = job[keyPath: rule].orEmpty
      changed[keyPath: value] = values.choice(info.path)
      job[keyPath: rule] = values[info.path].isEmpty ? nil : changed
    }
  }
}

extension Job {
  fileprivate var indexedPointers: [Label] {
    get { indexedLabels.map { Label($0.key, $0.pointer) } }
    set { indexedLabels = newValue.map { IndexedLabel(key: $0.key, pointer: $0.value) } }
  }
}

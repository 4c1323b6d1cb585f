import Messages
import Units

extension FormRow<Job> {
  static let requestRules: [JobRow] = [
    rule(
      "approval", \.approval, \.by, "approval", "Approval by", none: "nobody: it just runs",
      [.operator: "an operator", .admin: "an admin"]),
    flag(
      "approval.not_self", \.approval.orEmpty.notSelf, "approval-not-self",
      "Who asked cannot approve", hint: "Without access control all callers are one."),
    duration(
      "approval.expires_after", \.approval.orEmpty.expiresAfter, "approval-expires-after",
      "Expires without a decision after", hint: "From its due time. Empty is never."),
    rule(
      "deduplication", \.deduplication, \.conflict, "on-duplicate", "A duplicate",
      none: "runs, unless its request has a key",
      [
        .keep: "is dropped", .replace: "replaces the payload that waits",
        .after: "runs once more after the running one", .refuse: "is refused",
        .throttle: "is dropped within the window (throttle)",
        .debounce: "puts off the start by the window (debounce)",
      ]),
    text(
      "deduplication.key_pointer", \.deduplication.orEmpty.keyPointer, "dedup-pointer",
      "Key of duplicates", hint: "A place in the payload, as /host. Empty is one key for the job."),
    duration(
      "deduplication.window", \.deduplication.orEmpty.window, "dedup-window",
      "Window for duplicates",
      hint: "Only for throttle and debounce."),
  ]

  /// Sets one field of a message, or removes the whole message. The first choice is the default.
  private static func rule<Rule: WireMessage, Value: WireEnum>(
    _ path: String, _ rule: any Path<Rule?>, _ value: any WritableKeyPath<Rule, Value> & Sendable,
    _ flag: String, _ label: String, none: String, _ choices: KeyValuePairs<Value, String>
  ) -> JobRow {
    let kind = Field.Kind.choice([("", none)] + choices.map { ($0.key.word, $0.value) })
    let usual = choices[0].key.word
    let field: @Sendable (Job) -> Field = { job in
      let chosen = job[keyPath: rule]?[keyPath: value]
      return Field(path, label, kind, chosen.map { $0.rawValue == 0 ? usual : $0.word } ?? "")
    }
    return FormRow(path, flag, field) { values, job in
      var changed = job[keyPath: rule].orEmpty
      changed[keyPath: value] = values.choice(path)
      job[keyPath: rule] = values[path].isEmpty ? nil : changed
    }
  }
}

extension Job {
  var requestFacts: [(String, HTML?)] {
    let approvalFact = approval.map { rule -> HTML in
      .line(
        rule.by == .admin ? "by an admin" : "by an operator", rule.notSelf ? "not who asked" : nil,
        rule.expiresAfter.map { "within \($0.exact)" })
    }
    let duplicates = deduplication.map { rule -> HTML in
      .line(
        .text(rule.conflict == .unspecified ? "keep" : rule.conflict.word.lowercased()),
        rule.window.map { .text($0.exact) },
        rule.keyPointer.isEmpty ? nil : "by \(HTML.code(rule.keyPointer))")
    }
    return [("Approval", approvalFact), ("Duplicates", duplicates)]
  }
}

internal import Definitions
internal import Masking
internal import Messages
internal import StateMachine
internal import Units

extension Checks {
  /// Whether a job in an encoded request sets `masking.rules`.
  static func hasMaskingRules(inJobsOf request: Bytes) -> Bool {
    WireView(request).messages(1).contains { $0.messages(59).contains { $0.last(2) != nil } }
  }

  /// Whether an encoded request sets `settings.redaction_rules`.
  static func hasMaskingRules(inSettingsOf request: Bytes) -> Bool {
    WireView(request).messages(1).contains { $0.last(39) != nil }
  }

  static func masking(rules: [String], at path: String) throws(Failure) {
    if let first = failures(ofRules: rules, field: { "\(path)[\($0)]" }).first { throw first }
  }

  /// - Parameter prefix: the text that precedes the JSON pointer in a failure's field.
  static func maskingFailures(in manifest: JSON, prefix: String = "") -> [Failure] {
    var found: [Failure] = []
    for list in ["/capabilities/jobs/handlers", "/capabilities/events/listeners"] {
      guard case .array(let jobs)? = manifest.value(at: list) else { continue }
      for (index, job) in jobs.prefix(ManifestCheck.maxItems).enumerated() {
        guard case .array(let rules)? = job["masking"]?["rules"] else { continue }
        found += failures(ofRules: rules.map(\.text)) {
          "\(prefix)\(list)/\(index)/masking/rules/\($0)"
        }
      }
    }
    return found
  }

  /// Skips rules that exceed the limits or are not strings, because apply rejects those.
  private static func failures(ofRules rules: [String?], field: (Int) -> String) -> [Failure] {
    rules.prefix(MaskingCheck.maxRules).enumerated().compactMap { index, rule in
      guard let rule, rule.utf8.count <= MaskingCheck.maxRuleBytes else { return nil }
      return MaskingRules.problem(of: rule).map { .field(field(index), .fieldInvalid, $0) }
    }
  }
}

/// Checks the limits on masking rules. `Services` checks their syntax.
public enum MaskingCheck {
  /// The maximum number of rules. It applies separately to each job and to the cluster.
  public static let maxRules = 32
  public static let maxRuleBytes = 1_024

  package static func check(rules: [String], _ field: String) throws(Refusal) {
    guard rules.count <= maxRules else {
      throw .tooMany(field, count: rules.count, maximum: maxRules)
    }
    for (index, rule) in rules.enumerated() {
      try Bounds.check(text: rule, "\(field)[\(index)]", maxRuleBytes)
    }
  }
}

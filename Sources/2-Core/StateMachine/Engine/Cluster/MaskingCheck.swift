import Messages

/// Checks the limits on masking rules. `Services` checks their syntax.
public enum MaskingCheck {
  /// The maximum number of rules. It applies separately to each job and to the cluster.
  public static let maxRules = 32
  public static let maxRuleBytes = 1_024

  static func check(rules: [String], _ field: String) throws(Refusal) {
    guard rules.count <= maxRules else {
      throw .tooMany(field, count: rules.count, maximum: maxRules)
    }
    for (index, rule) in rules.enumerated() {
      try Bounds.check(text: rule, "\(field)[\(index)]", maxRuleBytes)
    }
  }
}

extension MachineSettings {
  /// Returns the masking policy for a lease: the job's policy combined with the cluster's settings.
  func masking(with job: MaskingPolicy?) -> MaskingPolicy? {
    guard noDefaultMasking != 0 || !redactionRules.isEmpty else { return job }
    var policy = job ?? MaskingPolicy()
    if policy.defaults == nil, noDefaultMasking != 0 { policy.defaults = false }
    policy.rules += redactionRules
    return policy
  }
}

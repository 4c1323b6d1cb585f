public import Units

/// What is hidden in the output of one attempt.
public struct Masker: Hashable, Sendable {
  /// Stands for what is hidden.
  public static let marker = "***"
  /// A shorter value would match everywhere, and could be read from the words around it.
  public static let minSecretBytes = 4

  public let secrets: SecretValues
  let usesDefaults: Bool
  let rules: MaskingRules

  public init(secrets: [Bytes] = [], usesDefaults: Bool = true, rules: [String] = []) {
    self.secrets = SecretValues(secrets)
    self.usesDefaults = usesDefaults
    self.rules = MaskingRules(rules)
  }

  init(only secrets: SecretValues) {
    (self.secrets, usesDefaults, rules) = (secrets, false, MaskingRules([]))
  }

  /// - Parameter isCut: the text may end in the middle of a secret.
  public func mask(_ text: String, isCut: Bool = false) -> String {
    var stream = MaskedStream(self)
    let shown = stream.append(Bytes(text.utf8)[...]) + stream.close(isCut: isCut)
    return String(decoding: shown, as: UTF8.self)
  }
}

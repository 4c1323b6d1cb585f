public import Units

/// Defines what is masked in the output of one attempt.
public struct Masker: Hashable, Sendable {
  /// The text that replaces a hidden value.
  public static let marker = "***"
  /// The minimum length of a secret that is masked. A shorter value would match everywhere, and
  /// could be inferred from the surrounding words.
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

  /// Returns the text with its secrets masked.
  /// - Parameter isCut: Whether the text may end in the middle of a secret.
  public func mask(_ text: String, isCut: Bool = false) -> String {
    var stream = MaskedStream(self)
    let shown = stream.append(Bytes(text.utf8)[...]) + stream.close(isCut: isCut)
    return String(decoding: shown, as: UTF8.self)
  }
}

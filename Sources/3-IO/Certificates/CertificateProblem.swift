/// An error message for operators that says why certificates cannot be created, read or used.
public struct CertificateProblem: Error, Hashable, Sendable, CustomStringConvertible {
  /// Names the file and says what is wrong with it.
  public var sentence: String
  /// Says how to fix the problem.
  public var hint: String?
  /// Whether the file is intact but in another format, which the command in `hint` converts.
  var isConvertible = false

  public init(_ sentence: String, hint: String? = nil) {
    self.sentence = sentence
    self.hint = hint
  }

  static func convertible(_ sentence: String, by command: String) -> CertificateProblem {
    var problem = CertificateProblem(sentence, hint: "convert it with '\(command)'")
    problem.isConvertible = true
    return problem
  }

  public var description: String {
    guard let hint else { return sentence }
    return "\(sentence): \(hint)"
  }
}

import Messages
import Units

@testable import Console
@testable import Control

extension EveryField {
  /// Like `sample`, but with a decimal number for the fields that the API stores in thousandths, and
  /// with the step editor's form of a step.
  static func formSample(for leaf: MessageType.Leaf) -> (text: String, json: JSON) {
    if leaf.path == "steps" { return (#"{"name":"a","job":"b"}"#, sample(for: leaf).json) }
    return leaf.path.hasSuffix("_permille") ? ("7.0", .number("7000")) : sample(for: leaf)
  }
}

extension FormValues {
  /// What a browser sends after somebody has typed into some of the fields.
  init(posting typed: [String: String], to fields: [Field]) {
    var input = Parameters()
    for field in fields {
      input.set(FormValues.fingerprintName(field.name), FormValues.fingerprint(field.initial))
      input.set(field.name, typed[field.name] ?? field.initial)
    }
    self.init(fields: fields, input: input, isPosted: true)
  }
}

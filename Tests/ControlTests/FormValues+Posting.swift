@testable import Console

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

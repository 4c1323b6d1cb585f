package import Messages

extension Module.Route {
  /// Names the values that identify a duplicate call.
  package var dedupText: String {
    if !dedupPointers.isEmpty { return dedupPointers.joined(separator: ", ") }
    let signsID = [.standardWebhooks, .svix, .stripe, .slack].contains(signatureScheme)
    return signsID ? "message IDs" : "payloads"
  }
}

import Messages
import Units

// How earlier machine versions changed settings, released a restored cluster and granted roles. This code
// is frozen.

extension SettingsValidation {
  static func readUpToVersion8(
    _ message: Settings, over settings: MachineSettings, _ mask: [String], version: UInt32
  ) throws(Refusal) -> MachineSettings {
    // A field option in proto/ cannot refuse this field, because `retention` has fields of the same
    // type and release 0.1.0 silently accepted the value there.
    guard message.eventRetention?.bytes ?? 0 == 0 else {
      throw .unsupportedHere("settings.event_retention.bytes", instead: ["event_retention.age"])
    }
    let wanted = values(message, version: version)
    try check(mask: mask, names: wanted)
    return try merge(wanted, into: settings, mask, version: version)
  }
}

extension StateMachine {
  mutating func releaseUpToVersion8(
    _ request: ReleaseRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard request.rerunRunning else { throw .rerunNotConfirmed }
    let response = ReleaseResponse(held: false, snapshotTime: heldSince)
    guard let since = heldSince else { return .success(response.encoded()) }
    endHold(since: since, command, &output)
    return .success(output.wantsAnswers ? response.encoded() : [])
  }
}

extension AccessValidation {
  static func bindingUpToVersion9(_ message: Binding, at version: UInt32) throws(Refusal)
    -> BindingRecord
  {
    try check(principal: message.principal, "binding.principal")
    if [.runner, .backup].contains(message.role) {
      throw .unknownValue("binding.role", value: message.role.rawValue)
    }
    return try binding(message, holder: message.principal, at: version)
  }
}

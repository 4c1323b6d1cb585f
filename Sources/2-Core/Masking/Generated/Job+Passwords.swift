// Made by tools/generate from proto/; do not edit.
// swift-format-ignore-file

package import Messages
import Units

extension Job {
  package var withoutPasswords: Job {
    var shown = self
    shown.config = Passwords().hiding(in: config)
    shown.payloadSchema = Passwords().hiding(in: payloadSchema)
    shown.command = Passwords.hiding(inText: command)
    shown.input = Passwords.hiding(inText: input)
    shown.environment = Passwords.hiding(inVariables: environment)
    shown.steps = steps.map(\.withoutPasswords)
    shown.launcherOptions = Passwords.hiding(inVariables: launcherOptions)
    return shown
  }
}

extension FlowStep {
  package var withoutPasswords: FlowStep {
    var shown = self
    shown.payload = Passwords().hiding(in: payload)
    shown.command = Passwords.hiding(inText: command)
    shown.environment = Passwords.hiding(inVariables: environment)
    shown.launcherOptions = Passwords.hiding(inVariables: launcherOptions)
    return shown
  }
}

// Made by tools/generate from proto/; do not edit.
// swift-format-ignore-file

import Messages
import Units

extension Job {
  var withoutPasswords: Job {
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
  var withoutPasswords: FlowStep {
    var shown = self
    shown.payload = Passwords().hiding(in: payload)
    shown.command = Passwords.hiding(inText: command)
    shown.environment = Passwords.hiding(inVariables: environment)
    shown.launcherOptions = Passwords.hiding(inVariables: launcherOptions)
    return shown
  }
}

extension JobEditor {
  static func hidingPasswords(_ field: Field) -> Field {
    switch field.name {
    case "config": field.hiding(Passwords().hiding(in:))
    case "payload_schema": field.hiding(Passwords().hiding(in:))
    case "command": field.hiding(Passwords.hiding(inText:))
    case "input": field.hiding(Passwords.hiding(inText:))
    case "environment": field.hiding(Passwords.hiding(inVariables:))
    case "launcher_options": field.hiding(Passwords.hiding(inVariables:))
    default: field
    }
  }
}

// Made by tools/generate from proto/; do not edit.
// swift-format-ignore-file

import Masking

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

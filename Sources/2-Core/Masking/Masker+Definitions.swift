public import Messages

/// Hides the passwords in the settings of jobs, where the name of a value can mark it as a password.
extension Masker {
  public func mask(_ value: String, named name: String) -> String {
    value.isEmpty || PasswordName(name) == nil ? mask(value) : Masker.marker
  }

  /// - Parameter key: the name of the member that holds the value.
  public func mask(_ json: JSON, key: String = "") -> JSON {
    maskByName(PasswordSchema(root: json)?.hidingDefaults() ?? json, key: key)
  }

  private func maskByName(_ json: JSON, key: String) -> JSON {
    // In a JSON Schema, `default` holds a value of the property that contains it.
    func name(of member: JSON.Member) -> String {
      member.key == "default" && json["enum"] == nil ? key : member.key
    }
    return switch json {
    case .string(let text): .string(mask(text, named: key))
    case .number where PasswordName(key) == .password: .string(Masker.marker)
    case .array(let items): .array(items.map { maskByName($0, key: key) })
    case .object(let members):
      .object(members.map { JSON.Member($0.key, maskByName($0.value, key: name(of: $0))) })
    default: json
    }
  }

  /// Masks both values, and then shortens them, so that no password is cut before it is recognized.
  /// The values are equal afterwards if only a password has changed.
  public func mask(_ change: FieldChange, maxBytes: Int = 4_096) -> FieldChange {
    func shown(_ value: String) -> String {
      for map in Job.passwordMaps {
        // A step has maps of the same names.
        guard !change.field.hasSuffix(".payload"),
          let found = change.field.firstRange(of: map.path + "."),
          found.lowerBound == change.field.startIndex || change.field.hasPrefix("steps.")
        else { continue }
        return mask(value, named: String(change.field[found.upperBound...]))
      }
      guard let json = try? JSON(parsing: value) else { return mask(value) }
      let masked = mask(json)
      return mask(masked == json ? value : masked.encoded)
    }
    return FieldChange(
      field: change.field, before: shown(change.before), after: shown(change.after)
    )
    .shortened(to: maxBytes)
  }

  public func mask(_ all: ExecutionChanges, maxBytes: Int = 4_096) -> ExecutionChanges {
    var all = all
    for (index, change) in all.changes.enumerated()
    where change.kind == .definition || change.kind == .parameter {
      // A parameter becomes a variable, so its name can mark it as a password in the same way.
      let field = (change.kind == .parameter ? "environment." : "") + change.subject
      let shown = mask(
        FieldChange(field: field, before: change.before, after: change.after), maxBytes: maxBytes)
      (all.changes[index].before, all.changes[index].after) = (shown.before, shown.after)
    }
    return all
  }
}

internal import Masking
internal import Messages
internal import StateMachine
internal import Units

/// Masks the values of an audit event, and then limits their size.
struct AuditMasker {
  private static let maxValueBytes = 4_096
  private static let maxEventBytes = 32 << 10
  private static let maxValues = 200

  private let masker: Masker
  private let schemas: [PasswordSchema]

  init(_ masking: AuditMasking) {
    masker = Masker(rules: masking.rules)
    // The payload of a listener contains that of its event.
    schemas = masking.schemas.flatMap {
      [PasswordSchema($0), PasswordSchema($0, under: ["payload"])]
    }
    .compactMap { $0 }
  }

  /// Returns the values that the leader attaches to a command.
  func event(of values: AuditValues) -> AuditEvent {
    var event = AuditEvent(truncated: values.isIncomplete)
    let text = hiding(inPayload: values.payload)
    if let members = (try? JSON(parsing: text))?.objectMembers {
      event.changes = members.prefix(Self.maxValues + 1).map { member in
        // A rule may match the name together with the value.
        let value = masker.mask(member.value, key: member.key)
        let line = masker.mask("\(member.key)=\(value.text ?? value.encoded)")
        let rest =
          line.hasPrefix(member.key + "=")
          ? String(line.dropFirst(member.key.count + 1)) : Masker.marker
        return FieldChange(field: "payload." + member.key, after: rest.isEmpty ? "\"\"" : rest)
      }
    } else if !text.isEmpty {
      event.changes = [masker.mask(FieldChange(field: "payload", after: text), maxBytes: .max)]
    }
    event.changes += values.fields.prefix(Self.maxValues + 1).map(mask)
    return limited(event)
  }

  /// Returns the event to attach to a one-off command. It is empty if there is nothing to mask.
  func event(ofCommand text: String) -> AuditEvent {
    let masked = masker.mask(text)
    guard masked != text else { return AuditEvent() }
    return AuditEvent(
      note: masked.prefix(bytes: Self.maxEventBytes),
      truncated: masked.utf8.count > Self.maxEventBytes)
  }

  /// Returns a stored event as clients see it.
  func shown(_ stored: AuditEvent) -> AuditEvent {
    var event = stored
    event.changes = stored.changes.prefix(Self.maxValues + 1).map(mask)
    event.note = masker.mask(stored.note)
    return limited(event)
  }

  private func mask(_ change: FieldChange) -> FieldChange {
    let name = String(change.field.split(separator: ".").last ?? "")
    func hiding(_ value: String) -> String {
      if change.field.contains("labels.") { return masker.mask(value, named: name) }
      return name == "payload" ? self.hiding(inPayload: Bytes(value.utf8)) : value
    }
    return masker.mask(
      FieldChange(field: change.field, before: hiding(change.before), after: hiding(change.after)),
      maxBytes: .max)
  }

  private func hiding(inPayload bytes: Bytes) -> String {
    if let json = try? JSON(parsing: bytes) {
      return schemas.reduce(json) { $1.hiding(in: $0) }.encoded
    }
    // JSON with duplicate keys is accepted as a payload, but no schema can be applied to it here.
    guard schemas.isEmpty || bytes.isEmpty else { return Masker.marker }
    return String(validating: bytes, as: UTF8.self) ?? "(\(bytes.count) bytes of binary data)"
  }

  /// Shortens the longest values first, so that one large value cannot push out the others.
  private func limited(_ whole: AuditEvent) -> AuditEvent {
    var (event, limit) = (whole, Self.maxValueBytes)
    repeat {
      event.changes = whole.changes.prefix(Self.maxValues).map {
        // The strings of a message cannot hold NUL.
        let texts = [$0.field.prefix(bytes: 128), $0.before, $0.after].map {
          String(decoding: $0.utf8.map { $0 == 0 ? UInt8(ascii: " ") : $0 }, as: UTF8.self)
        }
        return FieldChange(field: texts[0], before: texts[1], after: texts[2]).shortened(to: limit)
      }
      limit /= 2
    } while event.encoded().count > Self.maxEventBytes && limit >= 8
    if event.changes != whole.changes { event.truncated = true }
    return event
  }
}

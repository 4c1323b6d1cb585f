internal import Messages
internal import Units

/// The value of a field, whatever its message.
enum FieldValue: Hashable, Sendable {
  /// Also a size, a choice, and a bool as 0 or 1.
  case number(UInt64)
  case text(String)
  case texts([String])
  /// JSON, unless a content type beside it says otherwise.
  case bytes(Bytes)
  case duration(TimeSpan)
  case time(Instant)
  case labels([Label])
  case list([FieldValues])
}

/// What a request may set of a message, by the paths of an update mask.
typealias FieldValues = [String: FieldValue]

extension FieldValues {
  init<Message: WireMessage>(of message: Message) {
    self.init(WireFields(message.encoded()[...]), MessageType(Message.self))
  }

  func message<Message: WireMessage>(_: Message.Type = Message.self) throws(Problem) -> Message {
    do throws(Failure) {
      return try Message(decoding: encoded(as: MessageType(Message.self)))
    } catch {
      var problem = Problem(error.message, status: .data)
      problem.field = error.violations.first?.field ?? ""
      throw problem
    }
  }

  func text(_ path: String) -> String {
    if case .text(let text)? = self[path] { text } else { "" }
  }

  /// Whether the payload is JSON by its content type.
  var hasJSONPayload: Bool { ["", "application/json"].contains(text("content_type")) }

  private init(_ wire: WireFields, _ type: MessageType) {
    self.init()
    for field in type.fields {
      let inner = wire.messages(field.kind.holdsMessages ? field.number : 0)
      var value: FieldValue?
      switch field.kind {
      case .bool, .number, .size, .choice: value = wire.number(field.number).map { .number($0) }
      case .text: value = wire.text(field.number).map { .text($0) }
      case .texts: value = wire.texts(field.number).map { .texts($0) }
      case .choices(let all):
        value = wire.packedNumbers(field.number).map { numbers in
          .texts(numbers.map { FieldValue.number($0).text(as: .choice(all)) })
        }
      case .numbers: value = wire.packedNumbers(field.number).map { .texts($0.map { String($0) }) }
      case .json: value = wire.bytes(field.number).map { .bytes($0) }
      case .duration: value = inner.last.map { .duration(.microseconds(Self.microseconds($0))) }
      case .time: value = inner.last.map { .time(Instant(microseconds: Self.microseconds($0))) }
      case .labels:
        let labels = inner.map { Label($0.text(1) ?? "", $0.text(2) ?? "") }
        value = labels.isEmpty ? nil : .labels(labels)
      case .list(let name):
        value = inner.isEmpty ? nil : .list(inner.map { Self($0, MessageType(named: name)) })
      case .message(let name):
        for (path, value) in Self(inner.last ?? WireFields(), MessageType(named: name)) {
          self["\(field.name).\(path)"] = value
        }
      case .other: break
      }
      self[field.name] = value
    }
  }

  private func encoded(as type: MessageType, under prefix: String = "") -> Bytes {
    type.fields.flatMap { field -> Bytes in
      func encode(_ content: Bytes) -> Bytes { WireFields.encode(field.number, content: content) }
      switch (self[prefix + field.name], field.kind) {
      case (_, .message(let name)):
        let inner = encoded(as: MessageType(named: name), under: "\(prefix)\(field.name).")
        return inner.isEmpty ? [] : encode(inner)
      case (.number(let number)?, _):
        return number == 0 && field.oneof == nil
          ? [] : WireFields.encode(field.number, number: number)
      case (.text(let text)?, _): return encode(Bytes(text.utf8))
      case (.texts(let words)?, .choices(let all)):
        return words.compactMap { word in all.first { FieldValue.word($0.name) == word } }
          .flatMap { WireFields.encode(field.number, number: $0.number) }
      case (.texts(let texts)?, .numbers):
        return texts.compactMap { UInt64($0) }.flatMap {
          WireFields.encode(field.number, number: $0)
        }
      case (.texts(let texts)?, _): return texts.flatMap { encode(Bytes($0.utf8)) }
      case (.bytes(let bytes)?, _): return encode(bytes)
      case (.duration(let duration)?, _):
        return encode(
          Self.encoded(seconds: duration.microseconds / 1_000_000, of: duration.microseconds))
      case (.time(let time)?, _):
        return encode(Self.encoded(seconds: time.seconds, of: time.microseconds))
      case (.labels(let labels)?, _):
        return labels.flatMap {
          encode(
            WireFields.encode(1, content: Bytes($0.key.utf8))
              + WireFields.encode(2, content: Bytes($0.value.utf8)))
        }
      case (.list(let items)?, .list(let name)):
        return items.flatMap { encode($0.encoded(as: MessageType(named: name))) }
      case (.list?, _), (nil, _): return []
      }
    }
  }

  /// Of a Duration or a Timestamp.
  private static func microseconds(_ wire: WireFields) -> Int64 {
    Int64(bitPattern: wire.number(1) ?? 0) * 1_000_000
      + Int64(bitPattern: wire.number(2) ?? 0) / 1_000
  }

  private static func encoded(seconds: Int64, of microseconds: Int64) -> Bytes {
    let nanoseconds = (microseconds - seconds * 1_000_000) * 1_000
    return WireFields.encode(1, number: UInt64(bitPattern: seconds))
      + WireFields.encode(2, number: UInt64(bitPattern: nanoseconds))
  }
}

extension MessageType.Field.Kind {
  fileprivate var holdsMessages: Bool {
    switch self {
    case .duration, .time, .labels, .list, .message: true
    case .bool, .number, .size, .choice, .choices, .numbers, .text, .texts, .json, .other: false
    }
  }
}

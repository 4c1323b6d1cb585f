package import Messages
package import Units

/// The value of a field of any message.
package enum FieldValue: Hashable, Sendable {
  /// Also holds a size, a choice, or a Boolean as 0 or 1.
  case number(UInt64)
  case text(String)
  case texts([String])
  /// JSON, unless the message's content type says otherwise.
  case bytes(Bytes)
  case duration(TimeSpan)
  case time(Instant)
  case labels([Label])
  case list([FieldValues])
}

/// The writable fields of a message, keyed by their paths in an update mask.
package typealias FieldValues = [String: FieldValue]

extension FieldValues {
  package init<Message: WireMessage>(of message: Message) {
    self.init(WireView(message.encoded()), MessageType(Message.self))
  }

  package func message<Message: WireMessage>(_: Message.Type = Message.self) throws(Problem)
    -> Message
  {
    do throws(Failure) {
      return try Message(decoding: encoded(as: MessageType(Message.self)))
    } catch {
      var problem = Problem(error.message, status: .data)
      problem.field = error.violations.first?.field ?? ""
      throw problem
    }
  }

  package func text(_ path: String) -> String {
    if case .text(let text)? = self[path] { text } else { "" }
  }

  /// Whether the content type says that the payload is JSON.
  package var hasJSONPayload: Bool { ["", "application/json"].contains(text("content_type")) }

  private init(_ wire: WireView, _ type: MessageType) {
    self.init()
    for field in type.fields {
      guard let last = wire.last(field.number) else { continue }
      let (all, content) = (
        wire.messages(field.number), WireView(wire.bytes, last.content ?? 0..<0)
      )
      var value: FieldValue?
      switch field.kind {
      case .bool, .number, .size, .choice: value = .number(last.value)
      case .text: value = .text(wire.text(field.number))
      case .texts: value = .texts(all.map { String(decoding: $0.bytes[$0.range], as: UTF8.self) })
      case .choices(let choices):
        value = .texts(
          content.packed(.varint).map { FieldValue.number($0).text(as: .choice(choices)) })
      case .numbers: value = .texts(content.packed(.varint).map { String($0) })
      case .json: value = .bytes(Bytes(wire.content(field.number)))
      case .duration: value = .duration(.microseconds(Self.microseconds(content)))
      case .time: value = .time(Instant(microseconds: Self.microseconds(content)))
      case .labels: value = .labels(all.map { Label($0.text(1), $0.text(2)) })
      case .list(let name): value = .list(all.map { Self($0, MessageType(named: name)) })
      case .message(let name):
        for (path, value) in Self(content, MessageType(named: name)) {
          self["\(field.name).\(path)"] = value
        }
      case .other: break
      }
      self[field.name] = value
    }
  }

  private func encoded(as type: MessageType, under prefix: String = "") -> Bytes {
    var bytes = Bytes()
    for field in type.fields {
      func add(_ content: some Collection<UInt8>) {
        bytes.appendField(field.number, content: content)
      }
      func add(number: UInt64) { bytes.appendField(field.number, varint: number) }
      switch (self[prefix + field.name], field.kind) {
      case (_, .message(let name)):
        let path = "\(prefix)\(field.name)."
        guard keys.contains(where: { $0.hasPrefix(path) }) else { continue }
        let inner = encoded(as: MessageType(named: name), under: path)
        if !inner.isEmpty { add(inner) }
      case (.number(let number)?, _): if number != 0 || field.oneof != nil { add(number: number) }
      case (.text(let text)?, _): add(text.utf8)
      case (.texts(let words)?, .choices(let all)):
        for word in words {
          if let choice = all.first(where: { FieldValue.word($0.name) == word }) {
            add(number: choice.number)
          }
        }
      case (.texts(let texts)?, .numbers):
        for number in texts.compactMap({ UInt64($0) }) { add(number: number) }
      case (.texts(let texts)?, _): for text in texts { add(text.utf8) }
      case (.bytes(let content)?, _): add(content)
      case (.duration(let duration)?, _):
        add(Self.encoded(seconds: duration.microseconds / 1_000_000, of: duration.microseconds))
      case (.time(let time)?, _): add(Self.encoded(seconds: time.seconds, of: time.microseconds))
      case (.labels(let labels)?, _):
        for label in labels {
          bytes.appendMessage(field.number) {
            $0.appendField(1, content: label.key.utf8)
            $0.appendField(2, content: label.value.utf8)
          }
        }
      case (.list(let items)?, .list(let name)):
        for item in items { add(item.encoded(as: MessageType(named: name))) }
      case (.list?, _), (nil, _): break
      }
    }
    return bytes
  }

  /// Reads a Duration or a Timestamp.
  private static func microseconds(_ wire: WireView) -> Int64 {
    Int64(bitPattern: wire.number(1)) * 1_000_000 + Int64(bitPattern: wire.number(2)) / 1_000
  }

  private static func encoded(seconds: Int64, of microseconds: Int64) -> Bytes {
    var bytes = Bytes()
    bytes.appendField(1, varint: UInt64(bitPattern: seconds))
    bytes.appendField(2, varint: UInt64(bitPattern: (microseconds - seconds * 1_000_000) * 1_000))
    return bytes
  }
}

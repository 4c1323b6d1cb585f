internal import Messages
internal import Units

/// A message of the API with the fields that a request may set, from the embedded descriptors.
struct MessageType: Sendable {
  struct Field: Sendable {
    enum Kind: Hashable, Sendable {
      case bool, text, texts, json, duration, time, labels
      case number(max: UInt64)
      /// A number of bytes.
      case size
      /// The values that are served, by their names in the proto.
      case choice([Choice])
      /// Several of them. Its value is `texts`, with their words.
      case choices([Choice])
      /// Several small numbers. Its value is `texts`, with their digits.
      case numbers
      case message(String)
      case list(of: String)
      /// A type that no field with a flag has.
      case other
    }

    struct Choice: Hashable, Sendable {
      var name: String
      var number: UInt64
    }

    var name: String
    var jsonName: String
    var number: Int
    var kind: Kind
    /// The index of its `oneof`. Such a field tells zero from absent.
    var oneof: UInt64?
  }

  /// A field that holds a value, at any depth.
  struct Leaf: Sendable {
    /// As in an update mask: `retry.max_delay`.
    var path: String
    var field: Field
  }

  /// The fields that are served, and are not output only.
  private(set) var fields: [Field] = []
  /// The others, by both their names: whether they are output only.
  private(set) var unwritable: [String: Bool] = [:]

  init(_ message: (some WireMessage).Type) { self.init(named: message.typeName) }

  init(named name: String) {
    guard let type = MessageType.all[name] else { preconditionFailure("no message is \(name)") }
    self = type
  }

  var leaves: [Leaf] {
    fields.flatMap { field -> [Leaf] in
      guard case .message(let name) = field.kind else {
        return [Leaf(path: field.name, field: field)]
      }
      return MessageType(named: name).leaves.map {
        Leaf(path: "\(field.name).\($0.path)", field: $0.field)
      }
    }
  }

  /// The field at a path; nil if a request cannot set it.
  subscript(path: String) -> Field? {
    let parts = path.split(separator: ".", maxSplits: 1)
    guard let field = fields.first(where: { $0.name == parts.first ?? "" }) else { return nil }
    guard parts.count == 2 else { return field }
    guard case .message(let name) = field.kind else { return nil }
    return MessageType(named: name)[String(parts[1])]
  }

  // MARK: Reading descriptors; descriptor.proto and options.proto have the numbers.

  private static let (json, since, valueSince, outputOnly) = (50_002, 50_004, 50_006, 50_008)

  private static let all: [String: MessageType] = {
    var messages: [String: WireFields] = [:]
    var enums: [String: WireFields] = [:]
    func add(_ declared: [WireFields], _ declaredEnums: [WireFields], in scope: String) {
      for one in declaredEnums { enums["\(scope).\(one.text(1) ?? "")"] = one }
      for message in declared {
        let name = "\(scope).\(message.text(1) ?? "")"
        messages[name] = message
        add(message.messages(3), message.messages(4), in: name)
      }
    }
    for name in [
      "types", "jobs", "schedules", "executions", "settings", "events", "consumers", "notices",
      "secrets", "queues", "options",
    ] {
      let file = WireFields(Descriptors.file(named: "carillon/v1/\(name).proto")?[...] ?? [])
      add(file.messages(4), file.messages(5), in: "carillon.v1")
    }
    return messages.mapValues { MessageType($0, messages, enums) }
  }()

  private init(
    _ message: WireFields, _ messages: [String: WireFields], _ enums: [String: WireFields]
  ) {
    for field in message.messages(2) {
      let options = field.messages(8).first ?? WireFields()
      let (name, jsonName) = (field.text(1) ?? "", field.text(10) ?? "")
      let isOutputOnly = options.number(MessageType.outputOnly) == 1
      guard options.number(MessageType.since) != nil, !isOutputOnly else {
        (unwritable[name], unwritable[jsonName]) = (isOutputOnly, isOutputOnly)
        continue
      }
      let isJSON = options.number(MessageType.json) == 1
      fields.append(
        Field(
          name: name, jsonName: jsonName, number: Int(field.number(3) ?? 0),
          kind: isJSON ? .json : MessageType.kind(of: field, messages, enums),
          oneof: field.number(9)))
    }
  }

  private static func kind(
    of field: WireFields, _ messages: [String: WireFields], _ enums: [String: WireFields]
  ) -> Field.Kind {
    let type = String((field.text(6) ?? "").dropFirst())
    if let values = enums[type]?.messages(2) {
      let served = values.filter { $0.messages(3).first?.number(valueSince) != nil }
        .map { Field.Choice(name: $0.text(1) ?? "", number: $0.number(2) ?? 0) }
      return field.number(4) == 3 ? .choices(served) : .choice(served)
    }
    if field.number(4) == 3 {
      if field.number(5) == 9 { return .texts }
      if field.number(5) == 5 { return .numbers }
      guard let element = messages[type] else { return .other }
      return element.messages(7).first?.number(7) == 1 ? .labels : .list(of: type)
    }
    if type == "google.protobuf.Duration" { return .duration }
    if type == "google.protobuf.Timestamp" { return .time }
    if messages[type] != nil { return .message(type) }
    switch field.number(5) {
    case 4: return field.text(1)?.contains("bytes") == true ? .size : .number(max: .max)
    case 8: return .bool
    case 9: return .text
    case 13: return .number(max: UInt64(UInt32.max))
    default: return .other
    }
  }
}

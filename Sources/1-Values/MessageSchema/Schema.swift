import Units

/// The message types of the API. Each is read from the embedded descriptors when it is first used,
/// because a command of `clusterctl` needs only a few. The field numbers in this file are those of
/// descriptor.proto.
package final class Schema: Sendable {
  package static let api = Schema(files: Descriptors.fileNames.filter(Schema.isUsed))
  /// Also has the messages between nodes, and those of gRPC's own services.
  package static let all = Schema(files: Descriptors.fileNames)

  package let messages: LazyTable<MessageType>
  package let enums: LazyTable<EnumType>
  private let declared: Declarations

  package subscript(name: String) -> MessageType? { index(of: name).map { messages[$0] } }

  /// Returns the index in `messages` of the message that has this full name.
  package func index(of name: String) -> Int? {
    guard case .message(let index)? = declared.named[name] else { return nil }
    return index
  }

  /// Returns the message type of a field, or nil if the field does not hold a message.
  package func type(of field: Field) -> MessageType? {
    guard case .message(let index) = field.kind else { return nil }
    return messages[index]
  }

  /// Returns the name of a field's message type, without reading that type.
  package func typeName(of field: Field) -> String? {
    guard case .message(let index) = field.kind else { return nil }
    return declared.messages[index].name
  }

  /// Returns the enum type of a field, or nil if the field does not hold an enum.
  package func enumType(of field: Field) -> EnumType? {
    guard case .enumeration(let index) = field.kind else { return nil }
    return enums[index]
  }

  package static func shortName(_ name: String) -> String {
    name.split(separator: ".").dropFirst(2).joined(separator: ".")
  }

  private init(files: [String]) {
    let declared = Declarations(files: files)
    let fields = LazyTable(count: declared.messages.count) {
      declared.fields(of: declared.messages[$0].descriptor)
    }
    messages = LazyTable(count: declared.messages.count) { index in
      let name = declared.messages[index].name
      return MessageType(
        name: name, fields: fields[index],
        aliases: ShortNames.spellings(of: name, fields[index]) { fields[$0] })
    }
    enums = LazyTable(count: declared.enums.count) { declared.enumType(at: $0) }
    self.declared = declared
  }

  private static func isUsed(_ file: String) -> Bool {
    file.hasPrefix("carillon/v1/") || file == "google/rpc/error_details.proto"
      || file == "google/protobuf/empty.proto"
  }
}

private struct Declarations {
  /// The numbers of the options in `options.proto`.
  private static let (sealed, json, outputOnly) = (50_001, 50_002, 50_008)
  private static let (until, valueUntil) = (50_020, 50_021)
  private static let (notStored, valueNotStored) = (50_022, 50_023)
  private static let (isSize, label, flag, clearFlag) = (50_010, 50_011, 50_012, 50_013)
  private static let (valueName, fieldGroup, noFlag, valueLabel) = (50_014, 50_015, 50_016, 50_017)
  /// The requests that keep the existing payload if they have none. A null payload counts as absent
  /// in them, because some clients write null for every field that they have not set.
  private static let keepingPayloads = ["TriggerScheduleRequest", "RequeueExecutionsRequest"]
  private static let scalars: [UInt64: Field.Kind] = [
    3: .int64, 4: .uint64, 5: .int32, 6: .fixed64, 7: .fixed32, 8: .bool, 9: .string, 12: .bytes,
    13: .uint32,
  ]

  private(set) var messages: [(name: String, descriptor: WireView)] = []
  private(set) var enums: [(name: String, descriptor: WireView)] = []
  private(set) var named: [String: Field.Kind] = [
    "google.protobuf.Timestamp": .timestamp, "google.protobuf.Duration": .duration,
    "google.protobuf.FieldMask": .mask,
  ]

  init(files: [String]) {
    for name in files {
      let file = WireView(Descriptors.file(named: name) ?? [])
      add(messages: file.messages(4), enums: file.messages(5), in: file.text(2))
    }
  }

  private mutating func add(messages new: [WireView], enums newEnums: [WireView], in scope: String)
  {
    for descriptor in newEnums {
      let name = "\(scope).\(descriptor.text(1))"
      named[name] = .enumeration(enums.count)
      enums.append((name, descriptor))
    }
    for descriptor in new {
      // Every message is visited at each start of `clusterctl`, so its descriptor is read in one pass.
      var (name, isMap) = ("", false)
      var (innerMessages, innerEnums) = ([WireView](), [WireView]())
      for record in descriptor {
        guard let range = record.content else { continue }
        switch record.number {
        case 1: name = scope + "." + String(decoding: descriptor.bytes[range], as: UTF8.self)
        case 3: innerMessages.append(WireView(descriptor.bytes, range))
        case 4: innerEnums.append(WireView(descriptor.bytes, range))
        case 7: isMap = WireView(descriptor.bytes, range).number(7) == 1
        default: break
        }
      }
      // The well-known types have JSON forms of their own.
      guard named[name] == nil else { continue }
      named[name] = isMap ? .map : .message(messages.count)
      if isMap { continue }
      messages.append((name, descriptor))
      add(messages: innerMessages, enums: innerEnums, in: name)
    }
  }

  func enumType(at index: Int) -> EnumType {
    let values = enums[index].descriptor.messages(2)
    let unsupported = values.filter {
      $0.messages(3).first?.last(Declarations.valueNotStored) != nil
    }
    let deleted = values.filter { $0.messages(3).first?.last(Declarations.valueUntil) != nil }
    var labels: [String: String] = [:]
    for value in values {
      labels[value.text(1)] = value.messages(3).first?.option(Declarations.valueLabel)
    }
    return EnumType(
      name: enums[index].name,
      values: values.map { (name: $0.text(1), number: Int32(truncatingIfNeeded: $0.number(2))) },
      unsupportedValues: unsupported.map { $0.text(1) },
      deletedValues: deleted.map { $0.text(1) }, labels: labels)
  }

  func fields(of message: WireView) -> [Field] {
    let all = message.messages(2)
    func number(_ name: String) -> Int? {
      all.first { $0.text(1) == name }.map { Int($0.number(3)) }
    }
    return all.map { descriptor in
      let name = descriptor.text(1)
      let declared = descriptor.messages(8).first ?? WireView([])
      guard
        let kind = Declarations.scalars[descriptor.number(5)]
          ?? named[String(descriptor.text(6).dropFirst())]
      else { preconditionFailure("unsupported type of the field \(message.text(1)).\(name)") }
      var options = Field.Options()
      options.isRepeated = descriptor.number(4) == 3 && kind != .map
      options.isSealed = declared.number(Declarations.sealed) != 0
      options.isOutputOnly = declared.number(Declarations.outputOnly) != 0
      options.group = descriptor.last(9).map { Int($0.value) }
      if name == "payload" || name == "result" {
        options.contentType = number("\(name)_content_type") ?? number("content_type")
        options.holdsNull = !Declarations.keepingPayloads.contains(message.text(1))
      }
      options.sendsDefault = name == "network" && message.text(1) == "ResourceLimits"
      options.isDeleted = declared.last(Declarations.until) != nil
      options.isNotStored = declared.number(Declarations.notStored) != 0
      options.isSize = declared.number(Declarations.isSize) != 0
      options.label = declared.option(Declarations.label)
      options.flag = declared.option(Declarations.flag)
      options.clearFlag = declared.option(Declarations.clearFlag)
      options.valueName = declared.option(Declarations.valueName)
      options.fieldGroup = declared.option(Declarations.fieldGroup)
      options.hasNoFlag = declared.number(Declarations.noFlag) != 0
      return Field(
        name: name, jsonName: descriptor.text(10), number: Int(descriptor.number(3)),
        kind: declared.number(Declarations.json) != 0 ? .json : kind, options: options)
    }
  }
}

extension WireView {
  /// Returns the value of a string option, or nil if the option is not set.
  fileprivate func option(_ number: Int) -> String? { last(number) == nil ? nil : text(number) }
}

package import MessageSchema
package import Units

/// Writes encoded messages as proto3 JSON, as their schema describes them. Sealed fields and fields
/// that this build does not know are omitted.
package struct MessageWriter {
  package enum Style {
    /// Has the fields in the order of their declarations, and payloads exactly as they were given.
    case canonical
    /// Has the fields in the order of their numbers, adds the short names and the empty list of a page,
    /// and has no line breaks.
    case rest
  }

  package var output = JSONOutput()
  private let schema: Schema
  private let style: Style
  /// A stack of the fields of the messages that are being written, with the innermost message last.
  private var records: [WireRecord] = []

  package init(_ schema: Schema, style: Style = .rest) {
    (self.schema, self.style) = (schema, style)
  }

  package static func json(
    _ message: Bytes, as type: MessageType, in schema: Schema, style: Style = .rest
  ) -> Bytes {
    var writer = MessageWriter(schema, style: style)
    writer.output.bytes.reserveCapacity(message.count * 2 + 512)
    writer.object(WireView(message), as: type)
    return writer.output.bytes
  }

  private mutating func object(_ message: WireView, as type: MessageType) {
    output.put("{")
    members(of: message, as: type)
    output.put("}")
  }

  package mutating func members(of message: WireView, as type: MessageType) {
    let own = push(message, as: type)
    defer { records.removeLast(own.count) }
    if style == .rest, let items = type.pageItems, run(of: items, in: own).isEmpty {
      output.member(items.key)
      output.put(text: "[]")
    }
    var start = own.lowerBound
    while start < own.upperBound {
      let number = records[start].number
      var end = start + 1
      while end < own.upperBound, records[end].number == number { end += 1 }
      if let field = shown(number, of: type) {
        output.member(field.key)
        write(start..<end, of: field, in: message)
      }
      start = end
    }
    guard style == .rest else { return }
    var hashes: [String] = []
    for alias in type.aliases {
      guard let record = write(alias, in: message, own), type.hasReadValues,
        // A schedule's job needs no hash, because no update changes it and the path may also name
        // it.
        !alias.field.options.isOutputOnly, alias.field.name != "job"
      else { continue }
      hashes.append(ReadValues.hash(alias.field, record.encoded(in: message.bytes)))
    }
    guard !hashes.isEmpty else { return }
    output.member(ReadValues.key)
    output.string(hashes.joined(separator: "."))
  }

  private func shown(_ number: Int, of type: MessageType) -> Field? {
    guard number < type.shown.count else { return nil }
    guard style == .canonical else { return type.shown[number] }
    let field = type.declarationOrder[number].map { type.declaredFields[$0] }
    return field?.options.isSealed == false ? field : nil
  }

  /// Pushes the fields of a message onto the stack, in the style's order, and returns their range.
  private mutating func push(_ message: WireView, as type: MessageType) -> Range<Int> {
    let start = records.count
    var (last, isSorted) = (0, true)
    for record in message {
      isSorted = isSorted && last <= record.number
      last = record.number
      records.append(record)
    }
    if style == .canonical {
      let order = type.declarationOrder
      func place(_ record: WireRecord) -> Int {
        record.number < order.count ? order[record.number] ?? .max : .max
      }
      records[start...].sort { place($0) < place($1) }
    } else if !isSorted {
      records[start...].sort { $0.number < $1.number }
    }
    return start..<records.count
  }

  private func run(of field: Field, in own: Range<Int>) -> Range<Int> {
    let number = field.number
    var start = own.lowerBound
    while start < own.upperBound, records[start].number < number { start += 1 }
    var end = start
    while end < own.upperBound, records[end].number == number { end += 1 }
    return start..<end
  }

  private mutating func write(_ run: Range<Int>, of field: Field, in message: WireView) {
    if field.kind == .map { return writeMap(run, in: message.bytes) }
    if field.options.isRepeated { return writeList(run, of: field, in: message) }
    guard run.count > 1, let type = schema.type(of: field) else {
      return value(records[run.upperBound - 1], of: field, in: message)
    }
    // Protobuf merges the occurrences of a message field that appears more than once.
    object(WireView(records[run].flatMap { message.bytes[$0.content ?? 0..<0] }), as: type)
  }

  private mutating func writeList(_ run: Range<Int>, of field: Field, in message: WireView) {
    output.put("[")
    for index in run {
      guard field.kind.wireType != 2, let packed = records[index].content else {
        output.separate()
        value(records[index], of: field, in: message)
        continue
      }
      let wire = FieldCursor.Wire(rawValue: UInt8(field.kind.wireType)) ?? .varint
      for number in WireView(message.bytes, packed).packed(wire) {
        output.separate()
        value(WireRecord(number: field.number, value: number), of: field, in: message)
      }
    }
    output.put("]")
  }

  private mutating func writeMap(_ run: Range<Int>, in bytes: Bytes) {
    output.put("{")
    for index in run {
      let entry = WireView(bytes, records[index].content ?? 0..<0)
      output.separate()
      output.string(bytes[entry.last(1)?.content ?? 0..<0])
      output.put(":")
      output.string(bytes[entry.last(2)?.content ?? 0..<0])
    }
    output.put("}")
  }

  /// Writes a field under its short name. Returns the field's record, or nil if nothing was
  /// written.
  private mutating func write(_ alias: Spelling, in message: WireView, _ own: Range<Int>)
    -> WireRecord?
  {
    let run = run(of: alias.parents.first ?? alias.field, in: own)
    guard run.count == 1 else { return nil }
    var (record, holder) = (records[run.lowerBound], message)
    for step in alias.parents.indices {
      let field = step + 1 < alias.parents.count ? alias.parents[step + 1] : alias.field
      holder = WireView(message.bytes, record.content ?? 0..<0)
      guard let inner = holder.last(field.number) else { return nil }
      record = inner
    }
    guard alias.isMilliseconds else {
      output.member(alias.key)
      value(record, of: alias.field, in: holder)
      return record
    }
    let time = MessageWriter.time(WireView(message.bytes, record.content ?? 0..<0))
    // Omit a rounded value, which would conflict with the exact one if a client sent both back.
    guard time.nanos % 1_000_000 == 0 || alias.name == alias.field.jsonName else { return nil }
    output.member(alias.key)
    output.number(signed: time.seconds &* 1_000 &+ Int64(time.nanos / 1_000_000))
    return record
  }

  private mutating func value(_ record: WireRecord, of field: Field, in message: WireView) {
    let content = record.content ?? 0..<0
    switch field.kind {
    case .bool: output.put(text: record.value != 0 ? "true" : "false")
    case .int32: output.number(signed: Int64(Int32(truncatingIfNeeded: record.value)))
    case .uint32, .fixed32: output.number(record.value)
    case .int64: output.string(String(Int64(bitPattern: record.value)))
    case .uint64, .fixed64:
      output.put("\"")
      output.number(record.value)
      output.put("\"")
    case .string: output.string(message.bytes[content])
    case .bytes: output.base64(message.bytes[content])
    case .json: payload(Bytes(message.bytes[content]), of: field, in: message)
    case .timestamp: output.timestamp(MessageWriter.time(WireView(message.bytes, content)))
    case .duration: output.duration(MessageWriter.time(WireView(message.bytes, content)))
    case .enumeration(let place):
      let number = Int32(truncatingIfNeeded: record.value)
      let name = schema.enums[place].values.first { $0.number == number }?.name
      if let name { output.put(text: "\"\(name)\"") } else { output.number(signed: Int64(number)) }
    case .message(let place): object(WireView(message.bytes, content), as: schema.messages[place])
    case .mask:
      let paths = WireView(message.bytes, content).messages(1).map { $0.bytes[$0.range] }
      output.string(MessageWriter.lowerCamel(paths.joined(separator: ",".utf8))[...])
    // `writeMap` writes maps.
    case .map: output.put(text: "null")
    }
  }

  private mutating func payload(_ blob: Bytes, of field: Field, in message: WireView) {
    let contentType = field.options.contentType.map { message.text($0) } ?? ""
    let isJSON = contentType.isEmpty || contentType == "application/json"
    if isJSON, (try? JSON.validate(blob)) != nil {
      if style == .rest { output.json(blob) } else { output.bytes += blob }
    } else {
      output.base64(blob[...])
    }
  }

  private static func time(_ message: WireView) -> (seconds: Int64, nanos: Int32) {
    (Int64(bitPattern: message.number(1)), Int32(truncatingIfNeeded: message.number(2)))
  }

  private static func lowerCamel(_ paths: some Sequence<UInt8>) -> Bytes {
    var (result, isUpper) = (Bytes(), false)
    for byte in paths {
      let isLetter = byte >= UInt8(ascii: "a") && byte <= UInt8(ascii: "z")
      if byte != UInt8(ascii: "_") { result.append(isUpper && isLetter ? byte - 32 : byte) }
      isUpper = byte == UInt8(ascii: "_")
    }
    return result
  }
}

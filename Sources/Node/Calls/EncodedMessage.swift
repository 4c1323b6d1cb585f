package import Units

/// Reads single fields of a message by their numbers. Unlike a decoder, it tells an explicit zero from
/// an absent field. Each call reads the whole message.
package struct EncodedMessage {
  private let bytes: ArraySlice<UInt8>

  package init(_ bytes: Bytes) { self.bytes = bytes[...] }

  private init(slice: ArraySlice<UInt8>) { bytes = slice }

  package func messages(_ field: UInt64) -> [EncodedMessage] {
    values(field) { EncodedMessage(slice: $0.blob()) }
  }

  package func number(_ field: UInt64) -> UInt64? { values(field) { $0.number() }.last }

  func text(_ field: UInt64) -> String { values(field) { $0.text() }.last ?? "" }

  private func values<Value>(_ field: UInt64, _ read: (inout FieldReader) -> Value) -> [Value] {
    var (reader, values) = (FieldReader(bytes), [Value]())
    while reader.next() {
      if reader.field == field { values.append(read(&reader)) }
    }
    return values
  }
}

import ArgumentParser

@testable import Control

extension FieldFlags {
  /// Looks `words` up in the flag table directly. ArgumentParser inspects every option of a command
  /// by reflection for each command line, which is too slow to repeat for each of a job's fields.
  /// `EveryFieldTests` checks that the parser reads the same values.
  init(typed words: [String]) throws {
    try self.init(from: TypedWords(words: words))
  }
}

private struct TypedWords: Decoder {
  struct Unsupported: Error {}

  let words: [String]
  let codingPath: [any CodingKey] = []
  var userInfo: [CodingUserInfoKey: Any] { [:] }

  func container<Key: CodingKey>(keyedBy: Key.Type) -> KeyedDecodingContainer<Key> {
    KeyedDecodingContainer(Container(words: words))
  }
  func unkeyedContainer() throws -> any UnkeyedDecodingContainer { throw Unsupported() }
  func singleValueContainer() throws -> any SingleValueDecodingContainer { throw Unsupported() }

  private struct Container<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let words: [String]
    let codingPath: [any CodingKey] = []
    let allKeys: [Key] = []

    func decode<Value: Decodable>(_ type: Value.Type, forKey key: Key) throws -> Value {
      let flag = "--\(key.stringValue)"
      let values = zip(words, words.dropFirst()).filter { $0.0 == flag }.map(\.1)
      let decoded: Any
      if type == Flag<Bool?>.self {
        var argument = Flag<Bool?>(inversion: .prefixedNo)
        let isOff = words.contains("--no-\(key.stringValue)")
        argument.wrappedValue = words.contains(flag) ? true : isOff ? false : nil
        decoded = argument
      } else if type == Flag<Bool>.self {
        var argument = Flag<Bool>(wrappedValue: false)
        argument.wrappedValue = words.contains(flag)
        decoded = argument
      } else if type == Option<[String]>.self {
        var argument = Option<[String]>(wrappedValue: [], parsing: .singleValue)
        argument.wrappedValue = values
        decoded = argument
      } else {
        var argument = Option<String?>(name: .long)
        argument.wrappedValue = values.last
        decoded = argument
      }
      guard let value = decoded as? Value else { throw Unsupported() }
      return value
    }

    func contains(_: Key) -> Bool { true }
    func decodeNil(forKey: Key) -> Bool { false }
    func nestedContainer<Nested: CodingKey>(keyedBy: Nested.Type, forKey: Key) throws
      -> KeyedDecodingContainer<Nested>
    { throw Unsupported() }
    func nestedUnkeyedContainer(forKey: Key) throws -> any UnkeyedDecodingContainer {
      throw Unsupported()
    }
    func superDecoder() throws -> any Decoder { throw Unsupported() }
    func superDecoder(forKey: Key) throws -> any Decoder { throw Unsupported() }
  }
}

import Definitions
import Messages
package import StateMachine
package import Units

/// Points to consecutive log chunks in a range of an object. Its key is that of the last chunk, under
/// another kind. Blocks are small, because one page of a joint log may need a thousand of them.
package struct LogBlock: Sendable {
  package static let maxBytes = 32 << 10

  package var bucket: UInt64
  package var object: String
  package var offset: Int
  package var size: Int
  package var hash: ContentHash
  package var chunks: Int
  package var firstKey: Bytes

  package static func key(ofChunk key: Bytes) -> Bytes {
    [Keys.Kind.logBlock.rawValue] + key.dropFirst()
  }

  package func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.number(bucket)
    record.text(object)
    for number in [offset, size] { record.number(number) }
    record.content(hash)
    record.number(chunks)
    record.blob(firstKey)
    return record.bytes
  }

  package static func decode(_ stored: StoreRecord) -> LogBlock? {
    var record = RecordReader(stored.value)
    guard record.byte() == 1 else { return nil }
    let block = LogBlock(
      bucket: record.number(), object: record.text(), offset: record.count(), size: record.count(),
      hash: record.content(), chunks: record.count(), firstKey: record.blob())
    return record.isDamaged ? nil : block
  }

  /// Returns the contents to read instead of a lost block: one chunk, whose only line is `text`.
  package func substitute(saying text: String) -> Bytes {
    var chunk = RecordWriter()
    chunk.byte(1)
    // These are the chunk's size, and its dropped bytes, which mark the page as truncated.
    for number in [0, size] { chunk.number(number) }
    chunk.blob(LogLines(lines: [LogLine(stream: .system, text: text)]).encoded())
    return StoreRecord.encode([StoreRecord(key: firstKey, value: chunk.bytes)])
  }

  /// Returns the blocks that a query still needs, or none if it has its response. See `withMovedLogs`.
  package static func wanted(by answer: Bytes) -> [LogBlock] {
    answer.last == 1 ? StoreRecord.list(answer.dropLast())?.compactMap(decode) ?? [] : []
  }

  package init(
    bucket: UInt64, object: String, offset: Int, size: Int, hash: ContentHash, chunks: Int,
    firstKey: Bytes
  ) {
    self.bucket = bucket
    self.object = object
    self.offset = offset
    self.size = size
    self.hash = hash
    self.chunks = chunks
    self.firstKey = firstKey
  }
}

extension StoreRecord {
  package var deletion: StoreRecord { StoreRecord(key: key, value: []) }

  package static func encode(_ records: [StoreRecord]) -> Bytes {
    var writer = RecordWriter()
    writer.number(records.count)
    for record in records { for part in [record.key, record.value] { writer.blob(part) } }
    return writer.bytes
  }
}

import Raft
import Replica
import Units

/// `carillon.internal.v1.PeerMessage`: the messages on the stream between two nodes.
enum PeerMessage {
  case raft(Message, payloads: [Bytes])
  case digest(DigestClaim)
  case entriesWanted(from: NodeID, [LogPosition])
  case entriesFound(from: NodeID, [LoggedEntry])
}

extension PeerMessage {
  /// The field that ends every message on the wire: a CRC-32C of all bytes before it. TCP's
  /// checksum has only 16 bits and ends at every middlebox, and one flipped bit in an entry would
  /// make the state of one node differ.
  private static let checksumField = 31
  static let checksumLength = 6
  /// A field that no release defines, so that every receiver skips it.
  static let paddingField = 2_047

  static func checksummed(_ message: consuming Bytes) -> Bytes {
    let sum = CRC32C(message).value
    message.appendField(checksumField, fixed32: sum)
    return message
  }

  /// Returns nil if the checksum does not match.
  init?(checksummed bytes: Bytes) {
    let length = bytes.count - PeerMessage.checksumLength
    guard length > 0 else { return nil }
    var sum = CRC32C()
    sum.update(bytes[..<length])
    var reader = ByteReader(bytes[length...])
    // The tag of the field as a varint: 253, 1.
    guard reader.littleEndian(UInt16.self) == 0x01FD,
      reader.littleEndian(UInt32.self) == sum.value
    else { return nil }
    self.init(bytes)
  }

  /// Encodes a Raft message. `payloads` has one element for each entry of an append request.
  static func encode(_ message: Message, payloads: [Bytes]) -> Bytes {
    var size = 96
    for payload in payloads { size += payload.count + 40 }
    var writer = FieldWriter(capacity: size)
    encode(message, payloads, &writer)
    return writer.bytes
  }

  /// Payloads of this size or more are sent without being copied for each follower.
  static let minPart = 16 << 10

  /// Encodes a Raft message and its checksum in several parts. Large payloads are shared instead of
  /// copied.
  static func checksummedParts(_ message: Message, payloads: [Bytes]) -> [Bytes] {
    var size = 96
    for payload in payloads { size += 40 + (payload.count < minPart ? payload.count : 0) }
    var writer = FieldWriter(capacity: size, minPart: minPart)
    encode(message, payloads, &writer)
    var sum = CRC32C()
    for part in writer.parts { sum.update(part) }
    sum.update(writer.bytes)
    writer.bytes.appendField(checksumField, fixed32: sum.value)
    return writer.parts + [writer.bytes]
  }

  private static func encode(
    _ message: Message, _ payloads: [Bytes], _ writer: inout FieldWriter
  ) {
    writer.number(1, UInt64(message.group.rawValue))
    writer.number(2, message.from.rawValue)
    writer.fixed64(3, message.incarnation.rawValue)
    writer.number(4, message.to.rawValue)
    writer.number(5, message.term.rawValue)
    encode(message.body, payloads, &writer)
  }

  static func encode(
    digest: Hash128, at index: LogIndex, _ kind: DigestClaim.Kind, from: NodeID,
    incarnation: Incarnation, to: NodeID
  ) -> Bytes {
    var writer = FieldWriter(capacity: 96)
    writer.number(1, UInt64(GroupID.main.rawValue))
    writer.number(2, from.rawValue)
    writer.fixed64(3, incarnation.rawValue)
    writer.number(4, to.rawValue)
    writer.small(18) { writer in
      writer.number(1, index.rawValue)
      writer.fixed64(2, digest.high)
      writer.fixed64(3, digest.low)
      writer.number(4, 1)
      writer.flag(5, kind == .contents)
    }
    return writer.bytes
  }

  /// Encodes a request for entries; `from` and `to` as in Raft messages.
  static func encode(
    wanted positions: [LogPosition], from: NodeID, incarnation: Incarnation, to: NodeID
  ) -> Bytes {
    var list = FieldWriter(capacity: positions.count * 24)
    for wanted in positions { position(1, wanted, &list) }
    var writer = head(from, incarnation, to, capacity: list.bytes.count + 48)
    writer.bytes.appendField(20, content: list.bytes)
    return writer.bytes
  }

  static func encode(
    found entries: [LoggedEntry], from: NodeID, incarnation: Incarnation, to: NodeID
  ) -> Bytes {
    var list = FieldWriter(capacity: entries.reduce(0) { $0 + $1.payload.count + 40 })
    for found in entries { entry(1, found.header, found.payload, &list) }
    var writer = head(from, incarnation, to, capacity: list.bytes.count + 48)
    writer.bytes.appendField(21, content: list.bytes)
    return writer.bytes
  }

  private static func head(
    _ from: NodeID, _ incarnation: Incarnation, _ to: NodeID, capacity: Int
  ) -> FieldWriter {
    var writer = FieldWriter(capacity: capacity)
    writer.number(1, UInt64(GroupID.main.rawValue))
    writer.number(2, from.rawValue)
    writer.fixed64(3, incarnation.rawValue)
    writer.number(4, to.rawValue)
    return writer
  }

  private static func encode(
    _ body: Message.Body, _ payloads: [Bytes], _ writer: inout FieldWriter
  ) {
    switch body {
    case .appendRequest(let request): encode(request, payloads, &writer)
    case .appendResponse(let response):
      writer.small(7) { writer in
        switch response.outcome {
        case .accepted(let persisted, let matched):
          writer.small(1) { writer in
            writer.number(1, persisted.rawValue)
            writer.number(2, matched.rawValue)
          }
        case .rejected(let previous, let hint):
          writer.small(2) { writer in
            writer.number(1, previous.rawValue)
            position(2, hint, &writer)
          }
        }
        writer.number(3, UInt64(response.report.epoch))
        writer.number(4, response.report.damagedFrom.rawValue)
      }
    case .heartbeat(let heartbeat):
      writer.small(8) { writer in
        writer.number(1, heartbeat.commit.rawValue)
        writer.number(2, heartbeat.round)
        writer.number(3, heartbeat.sentAt.nanoseconds)
        writer.number(4, UInt64(heartbeat.rank))
        writer.number(5, UInt64(bitPattern: heartbeat.roundTrip.microseconds))
        writer.number(6, UInt64(heartbeat.epoch))
        writer.number(7, heartbeat.isCutOff ? 1 : 0)
      }
    case .heartbeatResponse(let response):
      writer.small(9) { writer in
        writer.number(1, response.round)
        writer.number(2, response.sentAt.nanoseconds)
        writer.number(3, response.persisted.rawValue)
        writer.number(4, response.matched.rawValue)
        writer.number(5, UInt64(bitPattern: response.clock.microseconds))
        writer.number(6, UInt64(response.report.epoch))
        writer.number(7, response.report.damagedFrom.rawValue)
        writer.number(8, UInt64(response.disk.rawValue))
        writer.number(9, UInt64(response.health.impairment?.rawValue ?? 0))
        writer.number(10, UInt64(response.health.fitness.rawValue))
        writer.number(11, UInt64(UInt32(clamping: response.health.syncTime.milliseconds)))
        writer.number(12, UInt64(bitPattern: response.systemClock.microseconds))
        writer.number(13, response.stalledAt?.next().rawValue ?? 0)
      }
    case .readIndexRequest(let request): writer.small(10) { $0.number(1, request.number) }
    case .readIndexResponse(let response):
      writer.small(11) { writer in
        writer.number(1, response.number)
        if let index = response.index { writer.bytes.appendField(2, varint: index.rawValue) }
      }
    case .preVoteRequest(let request):
      writer.small(12) { writer in
        writer.number(1, request.candidateTerm.rawValue)
        position(2, request.last, &writer)
      }
    case .preVoteResponse(let response):
      writer.small(13) { writer in
        writer.number(1, response.candidateTerm.rawValue)
        writer.flag(2, response.granted)
      }
    case .voteRequest(let request):
      writer.small(14) { writer in
        position(1, request.last, &writer)
        writer.flag(2, request.isTransfer)
      }
    case .voteResponse(let response): writer.small(15) { $0.flag(1, response.granted) }
    case .timeoutNow: writer.small(16) { _ in }
    case .installSnapshotResponse(let response):
      writer.small(17) { writer in
        if let index = response.persisted { writer.bytes.appendField(1, varint: index.rawValue) }
      }
    }
  }

  private static func position(
    _ field: Int, _ position: LogPosition, _ writer: inout FieldWriter
  ) {
    writer.small(field) { writer in
      writer.number(1, position.term.rawValue)
      writer.number(2, position.index.rawValue)
    }
  }

  /// Entries are long, so their lengths are added up first and the bytes are written once.
  private static func encode(
    _ request: AppendRequest, _ payloads: [Bytes], _ writer: inout FieldWriter
  ) {
    precondition(
      payloads.count == request.entries.count,
      "\(payloads.count) payloads for \(request.entries.count) entries")
    var head = FieldWriter(capacity: 48)
    position(1, request.previous, &head)
    head.number(2, request.commit.rawValue)
    var length = head.bytes.count
    if request.epoch > 0 { length += 1 + Bytes.varintWidth(UInt64(request.epoch)) }
    for (index, entry) in request.entries.enumerated() {
      let width = width(entry, payloads[index])
      length += 1 + Bytes.varintWidth(UInt64(width)) + width
    }
    writer.bytes.appendFieldHeader(6, length: length)
    writer.bytes.append(contentsOf: head.bytes)
    for (index, header) in request.entries.enumerated() {
      entry(3, header, payloads[index], &writer)
    }
    writer.number(4, UInt64(request.epoch))
  }

  private static func width(_ entry: EntryHeader, _ payload: Bytes) -> Int {
    let count = UInt64(payload.count)
    return 3 + Bytes.varintWidth(entry.term.rawValue) + Bytes.varintWidth(entry.index.rawValue)
      + Bytes.varintWidth(UInt64(entry.kind.rawValue))
      + (count == 0 ? 0 : 1 + Bytes.varintWidth(count) + payload.count)
  }

  private static func entry(
    _ field: Int, _ entry: EntryHeader, _ payload: Bytes, _ writer: inout FieldWriter
  ) {
    writer.bytes.appendFieldHeader(field, length: width(entry, payload))
    // These fields are never zero, because every log entry has a term, an index and a kind.
    writer.number(1, entry.term.rawValue)
    writer.number(2, entry.index.rawValue)
    writer.number(3, UInt64(entry.kind.rawValue))
    writer.blob(4, payload)
  }
}

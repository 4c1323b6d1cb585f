import Messages
import Raft
import Replica
import Testing
import Units

@testable import Node

/// Compares the hand-written codec of the stream between nodes with the one generated from
/// `proto/`.
struct PeerCodecTests {
  @Test(arguments: 0..<UInt64(200))
  func encodingAgreesWithTheGeneratedCodec(seed: UInt64) throws {
    var random = RandomMessages(seed)
    let (message, payloads) = random.message()
    let bytes = PeerMessage.encode(message, payloads: payloads)
    let generated = try Internal.PeerMessage(decoding: bytes)
    #expect(generated.encoded() == bytes)
    #expect(generated.from == message.from.rawValue)
    #expect(generated.term == message.term.rawValue)
  }

  @Test(arguments: 0..<UInt64(200))
  func encodedMessageIsReadBack(seed: UInt64) throws {
    var random = RandomMessages(seed)
    let (message, payloads) = random.message()
    let read = try #require(PeerMessage(PeerMessage.encode(message, payloads: payloads)))
    guard case .raft(let back, let bodies) = read else {
      Issue.record("read as a digest")
      return
    }
    #expect(back == message)
    #expect(bodies == payloads)
  }

  /// The receiver cannot tell such a message from one in one piece.
  @Test func largePayloadsArePartsOfTheirOwn() throws {
    let large = Bytes(repeating: 7, count: PeerMessage.minPart)
    let payloads: [Bytes] = [[1, 2], large, [3], large + [4], Bytes(large.dropLast())]
    let previous = LogPosition(term: Term(1), index: LogIndex(4))
    let entries = payloads.enumerated().map { position, payload in
      EntryHeader(
        term: Term(1), index: previous.index.advanced(by: position + 1), kind: .command,
        size: UInt32(payload.count))
    }
    let message = Message(
      group: .main, from: NodeID(1), incarnation: Incarnation(1), to: NodeID(2), term: Term(1),
      body: .appendRequest(
        AppendRequest(
          previous: previous, commit: LogIndex(4), entries: entries, configurations: [], epoch: 3)))
    let parts = PeerMessage.checksummedParts(message, payloads: payloads)
    #expect(parts.count == 5 && parts[1] == payloads[1] && parts[3] == payloads[3])
    let whole = PeerMessage.checksummed(PeerMessage.encode(message, payloads: payloads))
    #expect(Bytes(parts.joined()) == whole)
  }

  @Test func encodedDigestIsReadBack() throws {
    let hash = Hash128(high: 7, low: .max)
    let bytes = PeerMessage.encode(
      digest: hash, at: LogIndex(1_024), .contents, from: NodeID(2), incarnation: Incarnation(9),
      to: NodeID(3))
    guard case .digest(let claim)? = PeerMessage(bytes) else {
      Issue.record("not read as a digest")
      return
    }
    #expect(
      claim
        == DigestClaim(
          node: NodeID(2), index: LogIndex(1_024), kind: .contents, digest: hash))
  }

  @Test(arguments: 0..<UInt64(20))
  func wrongBitAndMissingChecksumAreRejected(seed: UInt64) throws {
    var random = RandomMessages(seed)
    let (message, payloads) = random.message()
    let plain = PeerMessage.encode(message, payloads: payloads)
    let bytes = PeerMessage.checksummed(plain)
    #expect(try Internal.PeerMessage(decoding: bytes).crc32c == CRC32C(plain).value)
    guard case .raft(let back, _)? = PeerMessage(checksummed: bytes) else {
      Issue.record("not read")
      return
    }
    #expect(back == message)
    #expect(PeerMessage(checksummed: plain) == nil)
    for bit in 0..<bytes.count * 8 {
      var wrong = bytes
      wrong[bit / 8] ^= 1 << UInt8(bit % 8)
      #expect(PeerMessage(checksummed: wrong) == nil)
    }
  }

  /// Bytes that are cut off anywhere, or changed, are read or refused, but never cause a trap.
  @Test(arguments: 0..<UInt64(60))
  func damagedBytesNeverTrap(seed: UInt64) {
    var random = RandomMessages(seed)
    let (message, payloads) = random.message()
    let bytes = PeerMessage.encode(message, payloads: payloads)
    for length in 0..<bytes.count { _ = PeerMessage(Bytes(bytes[..<length])) }
    for _ in 0..<400 {
      var changed = bytes
      changed[Int(random.below(UInt64(changed.count)))] = UInt8(random.below(256))
      _ = PeerMessage(changed)
    }
  }

  @Test func entriesWithAGapAreRejected() {
    let position = LogPosition(term: Term(1), index: LogIndex(4))
    let header = EntryHeader(term: Term(1), index: LogIndex(6), kind: .noop, size: 0)
    let message = Message(
      group: .main, from: NodeID(1), incarnation: Incarnation(1), to: NodeID(2), term: Term(1),
      body: .appendRequest(
        AppendRequest(
          previous: position, commit: LogIndex(4), entries: [header], configurations: [])))
    #expect(PeerMessage(PeerMessage.encode(message, payloads: [[]])) == nil)
  }
}

/// Makes random messages from a seed.
private struct RandomMessages {
  var generator: SeededGenerator

  init(_ seed: UInt64) { generator = SeededGenerator(seed: seed) }

  mutating func below(_ bound: UInt64) -> UInt64 { generator.below(bound) }

  /// Small and large numbers alike, zero among them.
  mutating func number() -> UInt64 {
    let bits = below(65)
    return bits == 0 ? 0 : generator.next() >> (64 - bits)
  }

  mutating func position() -> LogPosition {
    LogPosition(term: Term(number()), index: LogIndex(number() >> 1))
  }

  mutating func message() -> (Message, [Bytes]) {
    var payloads: [Bytes] = []
    let body: Message.Body
    switch below(12) {
    case 0: body = .appendRequest(append(&payloads))
    case 1:
      body = .appendResponse(
        AppendResponse(.accepted(persisted: LogIndex(number()), matched: LogIndex(number()))))
    case 2:
      body = .appendResponse(
        AppendResponse(.rejected(previous: LogIndex(number()), hint: position())))
    case 3:
      var heartbeat = Heartbeat(
        commit: LogIndex(number()), round: number(), sentAt: Monotonic(nanoseconds: number()),
        rank: UInt16(below(65_536)), roundTrip: TimeSpan(microseconds: Int64(number() >> 1)))
      heartbeat.isCutOff = below(2) == 0
      body = .heartbeat(heartbeat)
    case 4:
      var response = HeartbeatResponse(
        round: number(), sentAt: Monotonic(nanoseconds: number()),
        persisted: LogIndex(number()), matched: LogIndex(number()),
        clock: Instant(microseconds: Int64(bitPattern: number())),
        disk: DiskLevel(rawValue: UInt8(below(3))) ?? .normal)
      response.health = NodeHealth(
        impairment: Impairment(rawValue: UInt8(below(6))),
        fitness: NodeHealth.Fitness(rawValue: UInt8(below(3))) ?? .fit,
        syncTime: .milliseconds(Int64(below(100_000))))
      response.systemClock = Instant(microseconds: Int64(bitPattern: number()))
      body = .heartbeatResponse(response)
    case 5: body = .readIndexRequest(ReadIndexRequest(number: number()))
    case 6:
      body = .readIndexResponse(
        ReadIndexResponse(number: number(), index: below(2) == 0 ? nil : LogIndex(number())))
    case 7:
      body = .preVoteRequest(PreVoteRequest(candidateTerm: Term(number()), last: position()))
    case 8:
      body = .preVoteResponse(
        PreVoteResponse(candidateTerm: Term(number()), granted: below(2) == 0))
    case 9: body = .voteRequest(VoteRequest(last: position(), isTransfer: below(2) == 0))
    case 10: body = .voteResponse(VoteResponse(granted: below(2) == 0))
    default:
      body =
        below(2) == 0
        ? .timeoutNow(TimeoutNow())
        : .installSnapshotResponse(
          InstallSnapshotResponse(persisted: below(2) == 0 ? nil : LogIndex(number())))
    }
    let message = Message(
      group: .main, from: NodeID(number()), incarnation: Incarnation(number()),
      to: NodeID(number()), term: Term(number()), body: body)
    return (message, payloads)
  }

  private mutating func append(_ payloads: inout [Bytes]) -> AppendRequest {
    let previous = position()
    var request = AppendRequest(
      previous: previous, commit: LogIndex(number()), entries: [], configurations: [])
    for position in 0..<Int(below(6)) {
      let index = previous.index.advanced(by: position + 1)
      var payload: Bytes = []
      var kind = EntryKind.noop
      switch below(3) {
      case 0: break
      case 1:
        kind = .command
        payload = (0..<Int(below(400))).map { UInt8(truncatingIfNeeded: $0) }
      default:
        kind = .configuration
        let configuration = Configuration(voters: [
          Member(id: NodeID(1), incarnation: Incarnation(number()), address: "127.0.0.1:1")
        ])
        payload = configuration.encoded()
        request.configurations.append(
          PlacedConfiguration(index: index, configuration: configuration))
      }
      request.entries.append(
        EntryHeader(
          term: Term(1 + below(1 << 40)), index: index, kind: kind, size: UInt32(payload.count)))
      payloads.append(payload)
    }
    return request
  }
}

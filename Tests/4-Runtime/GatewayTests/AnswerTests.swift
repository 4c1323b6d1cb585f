import Client
import Foundation
import MessageSchema
import Messages
import TestKit
import Testing
import Units

@testable import Gateway

@Suite struct AnswerTests {
  static func json<Message: WireMessage>(_ message: Message) throws -> JSON {
    try json(message.encoded(), as: #require(Schema.api[Message.typeName]))
  }

  static func json(_ bytes: Bytes, as type: MessageType) throws -> JSON {
    try JSON(parsing: MessageWriter.json(bytes, as: type, in: .api))
  }

  /// The value with sorted keys, and without what the gateway adds to proto3 JSON.
  static func plain(_ value: JSON, as type: MessageType?) -> JSON {
    if case .array(let elements) = value { return .array(elements.map { plain($0, as: type) }) }
    guard case .object(let members) = value else { return value }
    let own = members.filter { member in
      member.value != .array([]) && member.key != ReadValues.name
        && type?.aliases.contains { $0.name == member.key } != true
    }
    return .object(
      own.sorted { $0.key < $1.key }.map { member in
        let inner = type?.spellings[member.key].flatMap { Schema.api.type(of: $0.field) }
        return JSON.Member(member.key, plain(member.value, as: inner))
      })
  }

  /// Both directions against bytes and JSON that Google's own library has written.
  @Test func agreesWithGooglesLibrary() throws {
    let file = URL(filePath: Repository.path("Tests/1-Values/MessagesTests/Fixtures/foreign.txt"))
    var compared = 0
    for line in try String(contentsOf: file, encoding: .utf8).split(separator: "\n") {
      let parts = line.split(separator: "\t", maxSplits: 2).map(
        String.init)
      guard let type = Schema.api[parts[0]] else { continue }
      // A dash stands for no bytes.
      let digits = Array(parts[1])
      let bytes = stride(from: 0, to: digits.count - 1, by: 2).compactMap {
        UInt8(String(digits[$0...$0 + 1]), radix: 16)
      }
      let expected = AnswerTests.plain(try JSON(parsing: parts[2]), as: type)
      let draft = Draft()
      try BodyReader(encoder: FieldEncoder(schema: .api)).read(
        JSONSlice(validating: Bytes(expected.encoded.utf8)), as: type, into: draft)
      // No answer has a mask.
      guard type["update_mask"] == nil else { continue }
      for encoded in [bytes, draft.encoded()] {
        let written = AnswerTests.plain(try AnswerTests.json(encoded, as: type), as: type)
        #expect(written.encoded == expected.encoded, "\(type.name)")
      }
      compared += 1
    }
    #expect(compared > 250)
  }

  @Test func shortNamesStandBesideTheOthers() throws {
    let job = try AnswerTests.json(
      Job(
        module: "m", retry: RetryPolicy(retries: 0), timeouts: Timeouts(attempt: .minutes(5)),
        nextRunTime: Instant(microseconds: 1_500)))
    #expect(job["moduleId"] == .string("m") && job["module"] == .string("m"))
    #expect(job["timeout"] == .number("300000") && job["retries"] == .number("0"))
    #expect(job["nextRun"] == .string("1970-01-01T00:00:00.001500Z") && job["lastRun"] == nil)
    let execution = try AnswerTests.json(Execution(state: .failed, duration: .microseconds(2_999)))
    #expect(execution.encoded == #"{"state":"FAILED","status":"FAILED","duration":2}"#)
    #expect(
      try AnswerTests.json(Job(timeouts: Timeouts(attempt: .microseconds(1))))["timeout"] == nil)
  }

  @Test func sealedFieldsAndEmptyPages() throws {
    #expect(try AnswerTests.json(Secret(name: "a", value: [1])).encoded == #"{"name":"a"}"#)
    #expect(try AnswerTests.json(ListJobsResponse()).encoded == #"{"jobs":[]}"#)
  }

  @Test func concatenatedMessagesAreMerged() throws {
    let bytes =
      Job(name: "a", retry: RetryPolicy(jitterPercent: 1)).encoded()
      + Job(name: "b", retry: RetryPolicy(lostLimit: 2)).encoded()
    #expect(
      try AnswerTests.json(bytes, as: #require(Schema.api[Job.typeName])).encoded
        == #"{"name":"b","retry":{"jitterPercent":1,"lostLimit":2}}"#)
  }

  @Test func payloadCannotBreakOutOfItsEvent() throws {
    let event = Event(payload: Bytes("[\r\n\n1]".utf8), key: "\n\nid: 9")
    let item = ResumingStream.Item(
      message: SubscribeResponse(item: .event(event)).encoded(), position: "7")
    let format = EventFormat(
      isEventStream: true, type: try #require(Schema.api[SubscribeResponse.typeName]))
    #expect(
      String(decoding: format.text(of: [item]), as: UTF8.self)
        == "id: 7\ndata: " + #"{"position":"7","event":{"payload":[1],"key":"\n\nid: 9"}}"# + "\n\n"
    )
  }
}

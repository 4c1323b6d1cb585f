import ArgumentParser
import Messages
import Testing
import Units

@testable import Control
@testable import ControlMain

/// The command lines for events and consumers, as far as they go without a cluster.
@Suite struct EventCommandTests {
  private func words(_ line: String) -> [String] { line.split(separator: " ").map(String.init) }

  @Test func everyFieldOfAnEventIsSet() async throws {
    for leaf in EveryField.leaves(of: EventDraft.self) where leaf.path != "name" {
      let row = try #require(EventOptions.rows.first { $0.path == leaf.path }, "\(leaf.path)")
      let (text, json) = EveryField.sample(for: leaf)
      let draft = try await EventPublish.asyncParse(["e", "--\(row.flag)", text]).draft()
      #expect(try EveryField.value(at: leaf.path, in: draft) == json)
    }
  }

  @Test(
    arguments: [
      ("", nil), ("--from-start", .startOffset(1)), ("--from 0", .startOffset(1)),
      ("--from 7", .startOffset(7)), ("--since 2033-05-18T03:33:20Z", .startTime(EveryField.time)),
    ] as [(String, Consumer.Start?)])
  func consumerBeginsWhereItIsTold(_ flags: String, _ start: Consumer.Start?) async throws {
    #expect(try await ConsumerCreate.asyncParse(words("c " + flags)).definition().start == start)
  }

  @Test func updateKeepsTheRestOfAMessage() async throws {
    let stored = Consumer(
      name: "c", filter: EventFilter(names: ["a.*", "b"], key: "k", predicate: "payload.a = 1"),
      maxInFlight: 5)
    let update = try await ResourceUpdate<Consumer>.asyncParse(["c", "--filter", "", "--system"])
    #expect(update.mask == ["filter"])
    let kept = EventFilter(names: ["a.*", "b"], key: "k", includeSystem: true)
    #expect(try await update.edited(stored) == Consumer(name: "c", filter: kept))
    for (flags, names) in [("--events x,y --events z", ["x", "y", "z"]), ("--all-events", [])] {
      let edited = try await ResourceUpdate<Consumer>.asyncParse(words("c " + flags)).edited(stored)
      #expect(edited.filter?.names == names)
    }
  }

  /// A command that got as far as the network would end with 2.
  @Test(arguments: [
    "consumer create c --from-start --from 4", "consumer create c --mode ordered",
    "consumer update c", "consumer seek c", "consumer seek c --to-end --offset 4", "consumer ack c",
    "consumer ack c 4", "consumer ack c 4:x", "consumer ack c 4:1 --up-to 4",
    "consumer reject c 4:1 --final --delay 1s", "consumer fetch c -n 0",
    "consumer fetch c --wait 5",
    "consumer follow c -n 0", "consumer dead-letters discard c --yes",
    "consumer dead-letters discard c 4 --all", "event replay --to c",
    "event replay --to c --from 1 --through 0", "event replay --to c --from 1 --until 1h",
    "event replay --to c --since 1h --through 4", "event replay --to c --since 1h --until 2h",
    "event publish e --delay 1m --not-before 06:00", "event list --delayed --follow",
  ])
  func contradictionIsAUsageError(_ line: String) async {
    #expect(await Control.run(words(line + " --endpoint 127.0.0.1:1")) == 64)
  }

  @Test func deliveryIsOneLineWithItsMarkAndItsWholePayload() throws {
    let payload = #"{"a":"\#(String(repeating: "x", count: 5_000))"}"#
    let event = Event(
      offset: 7, name: "e", payload: Bytes(payload.utf8), key: "a\nb", replayed: true)
    let line = EventText.line(Delivery(event: event, token: .max, count: 2))
    #expect(try DeliveryMark(text: words(line)[0]) == DeliveryMark(offset: 7, token: .max))
    #expect(line.hasSuffix("(replayed)  (delivery 2)  " + payload) && !line.contains("\n"))
  }
}

import HistoryReader
import Testing
import Units

@testable import Checkers

/// Histories of one consumer, written as steps that `;` separates.
///
/// Its events are 1 and 2 with key a, 3 with key b, and 4 and 5 without a key. The filter excludes 6 by
/// its payload and 7 by its name. It allows three deliveries, with a timeout of 10.
///
/// | step | |
/// |---|---|
/// | `get OFFSET TOKEN [COUNT [TIME]]` | a request and its delivery; `again` if it is replayed |
/// | `late …` | the same for a request that was made at the start |
/// | `ack`, `reject`, `release`, `extend`, `final OFFSET TOKEN` | a confirmed reply; with `?` its answer is lost |
/// | `drained OFFSET ACKNOWLEDGED [LOST]` | like `gap`, `replay`, `replayed`, `dead`: the observation |
@Suite struct ConsumerDeliveryTests {
  private static let two = "get 1 1; ack 1 1; get 2 2; ack 2 2"

  static let good: [String] = [
    "strict; \(two); get 3 3; ack 3 3; get 4 4; ack 4 4; get 5 5; ack 5 5; drained 7 5",
    "keyed; get 3 1; get 1 2; get 5 3; get 4 4",
    "free; get 2 1; get 1 2",
    "strict; get 1 1; release 1 1; get 1 2; extend 1 2; get 1 3 2 20",
    "strict; get 1 1; release 1 1; get 1 3 2 10",
    "free; get 2 2; late 1 1",
    // An acknowledgement without an answer may have counted or not.
    "strict; get 1 1; ack? 1 1; get 2 2; ack? 2 2; drained 2 2",
    "strict; get 1 1; ack? 1 1; get 1 2 2 10; ack 1 2; drained 1 1",
    "strict; get 1 1; reject 1 1; get 1 2 2; final 1 2; get 2 3; dead 1 2; drained 1 0",
    // Deliveries that nobody received.
    "strict; get 1 3 3; ack 1 3; drained 1 1",
    "strict; get 2 4; ack 2 4; dead 1 3; drained 2 1",
    "strict; get 1 1; get 2 4 1 30; ack? 1 1; ack 2 4; dead 1 3; drained 2 1",
    "strict; gap 1 2 2; get 3 1; ack 3 1; drained 3 1 2",
    "strict; get 3 1; ack 3 1; drained 3 1 2",
    "strict; \(two); replay 1 2; again 1 3; ack 1 3; again 2 4; ack 2 4; replayed 2 0; drained 2 4",
    "strict; get 1 1; replay 1 1; ack 1 1; replayed 0 1; drained 1 1",
    "strict; get 1 1; final 1 1; replay 1 1; again 1 2; ack 1 2; replayed 1 0; drained 1 1",
    "strict; get 1 1; ack 1 1; replay 1 1; replayed 1 0; dead 1 3; drained 1 1",
  ]

  static let bad: [(steps: String, fault: String)] = [
    ("free; get 1 1; release 1 1; get 1 2 2 9", "handed back, but counted"),
    ("free; get 1 1; extend 1 1; get 1 2 2 19", "was in flight"),
    ("free; get 6 1", "not selected by the consumer"),
    ("free; get 7 1", "not selected by the consumer"),
    ("free; get 8 1", "no subscriber saw"),
    ("free; get 2 1; ack 2 1; drained 2 1", "event 1 was skipped"),
    ("free; get 1 1; drained 1 0", "event 1 was skipped"),
    ("free; get 1 1; final 1 1; drained 1 0", "event 1 was skipped"),
    ("free; get 1 1; get 1 2 2 10; ack 1 1; drained 1 1", "event 1 was skipped"),
    ("free; gap 1 2 1; drained 2 0 1", "event 2 was skipped"),
    ("free; gap 2 3 2; drained 2 0 2", "event 1 was skipped"),
    ("strict; get 3 1; ack 3 1; get 1 2", "event 1 was delivered after event 3"),
    ("keyed; get 2 1; ack 2 1; get 1 2", "event 1 was delivered after event 2"),
    ("keyed; get 1 1; reject 1 1; get 2 2; ack 2 2; get 1 3 2", "after event 2"),
    ("strict; get 4 1; get 5 2", "while event 4 was in flight"),
    ("keyed; get 1 1; get 2 2; reject 1 1", "while event 1 was in flight"),
    ("free; get 1 1; get 1 2 2 9", "while event 1 was in flight"),
    ("keyed; get 1 1; get 2 2 1 10; ack 1 1", "before event 1 was settled"),
    ("free; get 1 1; ack 1 1; get 1 2 2 10", "again after it was settled"),
    ("free; get 1 1; final 1 1; get 1 2 2 10", "again after it was settled"),
    ("free; get 1 1; reject 1 1; get 1 2 1", "follows delivery 1"),
    ("free; get 1 1 4", "more than allowed"),
    ("free; get 1 1; get 2 1", "two deliveries have token"),
    ("free; get 1 2; get 2 1", "has a lower token"),
    ("free; dead 6 3; drained 0 0", "dead letter 6 is not"),
    ("free; get 1 1; ack 1 1; dead 1 3; drained 1 1", "acknowledged and a dead letter"),
    ("free; get 1 1; reject 1 1; dead 1 1; drained 1 0", "after only 1"),
    ("free; \(two); drained 2 1", "counts 1 acknowledgements"),
    ("free; \(two); drained 2 3", "counts 3 acknowledgements"),
    ("free; \(two); again 1 3; replay 1 2", "no replay requested"),
    ("free; \(two); replay 1 1; again 2 3", "no replay requested"),
    ("free; \(two); replay 1 2; get 1 3", "again after it was settled"),
    ("free; \(two); replay 1 2; again 1 3; ack 1 3; again 1 4", "again after it was settled"),
    ("free; replay 1 2; again 1 1; ack 1 1; get 1 2", "unmarked after its replay"),
    ("keyed; get 1 1; ack 1 1; get 2 2; replay 1 1; again 1 3", "while event 2 was in flight"),
    ("free; \(two); replay 1 2; again 1 3; ack 1 3; replayed 1 1; drained 2 3", "omitted event 2"),
    ("free; \(two); replay 1 1; again 1 3; replayed 1 0; drained 2 2", "omitted event 1"),
    ("free; \(two); replay 1 1; again 1 3; ack 1 3; replayed 0 1; drained 2 3", "reports 0 done"),
    ("free; get 1 1; replay 1 1; ack 1 1; replayed 1 0; drained 1 1", "reports 1 done"),
    ("free; get 1 1; replay 1 1; ack 1 1; replayed 0 0; drained 1 1", "0 skipped of 1"),
    ("free; replay 1 1; replay 2 2", "at most one replay"),
    ("get 1 1", "one definition"),
  ]

  @Test(arguments: good) func goodHistoryIsAcceptedAndReadAsWritten(_ steps: String) throws {
    let recording = try recording(steps)
    #expect(CheckerSuite().check(recording).violations == [])
    #expect(try Recording(jsonLines: recording.jsonLines).observations == recording.observations)
  }

  @Test(arguments: bad) func badHistoryIsRefused(_ steps: String, _ fault: String) throws {
    let found = CheckerSuite().check(try recording(steps)).violations
    #expect(
      found.contains { $0.promise == .consumerDelivery && $0.text.contains(fault) }, "\(found)")
  }

  private func marker(_ offset: UInt64) -> UInt64 { offset == 6 ? 100 : 100 + offset }

  private func recording(_ steps: String) throws -> Recording {
    var recording = Recording()
    for (offset, key) in zip(UInt64(1)..., ["a", "a", "b", "", "", "a", "a"]) {
      let event = Observation.Event(
        offset: offset, id: RecordID(offset), name: offset == 7 ? "other" : "order", key: key,
        time: .epoch, marker: marker(offset))
      recording.record(.event(event), process: 0, at: 0)
    }
    recording.record(.consumer("c", .fetching), process: 2, at: 0)
    for step in steps.split(separator: ";") {
      let words = step.split(separator: " ").map(String.init)
      for observation in try observations(words[0], words.compactMap { UInt64($0) } + [0, 0]) {
        recording.record(.consumer("c", observation), process: words[0] == "late" ? 2 : 1, at: 0)
      }
    }
    return recording
  }

  private func observations(_ verb: String, _ numbers: [UInt64]) throws -> [ConsumerObservation] {
    let (first, second) = (numbers[0], numbers[1])
    switch verb {
    case "get", "again", "late":
      let delivery = ConsumerObservation.Delivery(
        offset: first, marker: marker(first), token: second, count: max(numbers[2], 1),
        deadline: Instant(microseconds: Int64(numbers[3]) + 10), isReplayed: verb == "again")
      return verb == "late" ? [.delivery(delivery)] : [.fetching, .delivery(delivery)]
    case "ack?": return [.replying(.acknowledge, offset: first, token: second)]
    case "ack", "reject", "final", "release", "extend":
      let reply = ConsumerObservation.Reply(rawValue: verb) ?? .acknowledge
      return [
        .replying(reply, offset: first, token: second),
        .confirmed(reply, offset: first, token: second),
      ]
    case "gap": return [.gap(first: first, last: second, count: numbers[2])]
    case "replay": return [.replaying(first: first, last: second)]
    case "replayed": return [.replayed(done: first, skipped: second)]
    case "dead": return [.deadLetter(offset: first, deliveries: second)]
    case "drained": return [.drained(offset: first, acknowledged: second, lost: numbers[2])]
    default:
      let definition = ConsumerObservation.Definition(
        mode: try #require(ConsumerObservation.Mode(rawValue: verb)), event: "order",
        minMarker: 101,
        firstOffset: 1, maxDeliveries: 3, timeout: .microseconds(10))
      return [.created(definition)]
    }
  }
}

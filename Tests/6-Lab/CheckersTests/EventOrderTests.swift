import Checkers
import Testing
import Units

@Suite struct EventOrderTests {
  typealias InvalidHistory = JobConservationTests.InvalidHistory

  /// Subscriber `a` receives every event. Subscriber `b` has a filter and resumes once.
  static func valid() -> History {
    var history = History()
    history.publishes = [
      .init(marker: 1, began: 1, ended: 2, outcome: .acknowledged(1)),
      .init(marker: 2, began: 3, ended: 4, outcome: .acknowledged(3)),
      .init(marker: 3, began: 3, ended: 9, outcome: .unknown),
      .init(marker: 4, began: 5, ended: 6, outcome: .refused),
    ]
    history.subscribers = [
      .init(
        name: "a",
        records: [
          .resumed(from: 1),
          .event(offset: 1, id: id(10), marker: 1, digest: 1),
          .event(offset: 2, id: id(11), marker: nil, digest: 2),
          .event(offset: 3, id: id(12), marker: 2, digest: 3),
        ], isComplete: true),
      .init(
        name: "b",
        records: [
          .resumed(from: 1),
          .skipped(first: 1, last: 1),
          .event(offset: 2, id: id(11), marker: nil, digest: 2),
          .resumed(from: 2),
          .event(offset: 2, id: id(11), marker: nil, digest: 2),
          .event(offset: 3, id: id(12), marker: 2, digest: 3),
        ], isComplete: false),
    ]
    return history
  }

  /// Gives subscriber `b` other metadata for the event at offset 3 than subscriber `a` got.
  static func changeDetails(
    _ history: inout History, _ change: (inout History.EventDetails) -> Void
  ) {
    var details = History.EventDetails()
    change(&details)
    history.subscribers[1].records[5] = .event(
      offset: 3, id: id(12), marker: 2, digest: 3, details: details)
  }

  @Test func validHistoryPasses() {
    #expect(EventOrder().check(EventOrderTests.valid()) == [])
  }

  @Test(arguments: [
    InvalidHistory("gap", violation: "subscriber a received offset 3 instead of 2") {
      $0.subscribers[0].records.remove(at: 2)
    },
    InvalidHistory(
      "repetition without a resume", violation: "subscriber b received offset 2 instead of 3"
    ) {
      $0.subscribers[1].records.remove(at: 3)
      $0.subscribers[1].records.removeLast()
    },
    InvalidHistory(
      "resumed after a gap", violation: "subscriber b resumed at offset 4 instead of 3"
    ) {
      $0.subscribers[1].records[3] = .resumed(from: 4)
      $0.subscribers[1].records.removeLast(2)
    },
    InvalidHistory(
      "skipped range begins too late", violation: "subscriber b skipped from offset 2 instead of 1"
    ) {
      $0.subscribers[1].records[1] = .skipped(first: 2, last: 1)
    },
    InvalidHistory(
      "another payload at one offset", violation: "subscriber b saw a different event at offset 3"
    ) {
      $0.subscribers[1].records[5] = .event(offset: 3, id: id(12), marker: 2, digest: 4)
    },
    InvalidHistory(
      "another name at one offset", violation: "subscriber b saw a different event at offset 3"
    ) {
      EventOrderTests.changeDetails(&$0) { $0.name = "job.deleted" }
    },
    InvalidHistory(
      "another key at one offset", violation: "subscriber b saw a different event at offset 3"
    ) {
      EventOrderTests.changeDetails(&$0) { $0.key = "other" }
    },
    InvalidHistory(
      "another stamp at one offset", violation: "subscriber b saw a different event at offset 3"
    ) {
      EventOrderTests.changeDetails(&$0) { $0.time = Instant(seconds: 13) }
    },
    InvalidHistory(
      "another cause at one offset", violation: "subscriber b saw a different event at offset 3"
    ) {
      EventOrderTests.changeDetails(&$0) { $0.cause = id(1) }
    },
    InvalidHistory(
      "stamped time goes back",
      violation: "event 3 is stamped before event 2, at \(Instant(seconds: 10))"
    ) {
      for (number, index) in [(0, 3), (1, 5)] {
        $0.subscribers[number].records[index] = .event(
          offset: 3, id: id(12), marker: 2, digest: 3,
          details: .init(time: Instant(seconds: 10)))
      }
      for (number, index) in [(0, 2), (1, 2), (1, 4)] {
        $0.subscribers[number].records[index] = .event(
          offset: 2, id: id(11), marker: nil, digest: 2,
          details: .init(time: Instant(seconds: 11)))
      }
    },
    InvalidHistory("event with an older id", violation: "event 3 is older than event 2") {
      $0.subscribers[0].records[3] = .event(offset: 3, id: id(9), marker: 2, digest: 3)
      $0.subscribers.removeLast()
    },
    InvalidHistory(
      "one event at two offsets", violation: "the event with marker 1 appears at offsets 1 and 4"
    ) {
      $0.publishes[0].outcome = .unknown
      $0.subscribers[0].records.append(.event(offset: 4, id: id(13), marker: 1, digest: 1))
    },
    InvalidHistory(
      "lost acknowledgement", violation: "the acknowledged event with marker 9 is lost"
    ) {
      $0.publishes.append(.init(marker: 9, began: 7, ended: 8, outcome: .acknowledged(4)))
    },
    InvalidHistory(
      "another offset than acknowledged",
      violation: "the event with marker 2 is at offset 3, but was acknowledged at 2"
    ) {
      $0.publishes[1].outcome = .acknowledged(2)
    },
    InvalidHistory(
      "refused event was published",
      violation: "the rejected event with marker 4 appears at offset 4"
    ) {
      $0.subscribers[0].records.append(.event(offset: 4, id: id(13), marker: 4, digest: 4))
    },
    InvalidHistory(
      "offsets contradict the order of the calls",
      violation: "marker 9 at offset 2 precedes the earlier marker 2 at 3"
    ) {
      $0.subscribers = []
      $0.publishes.append(.init(marker: 9, began: 7, ended: 8, outcome: .acknowledged(2)))
    },
  ])
  func invalidHistoryIsReported(_ invalid: InvalidHistory) {
    var history = EventOrderTests.valid()
    invalid.change(&history)
    #expect(texts(EventOrder().check(history)) == [invalid.violation])
  }
}

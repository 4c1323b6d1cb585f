import Checkers
import Leader
import Messages
import Queries
import Replica
import StateMachine
import Units
import Workload

/// A subscriber that reads all events in order, from the first one.
struct EventReader {
  var process: UInt32
  /// The next offset.
  var next: UInt64 = 1
  var isReading = false
  /// How many times the subscriber has requested events.
  var polls = 0
}

extension Simulation {
  /// Requests the next events from any node. Sometimes it requests earlier events again, like a
  /// subscriber that has lost its offset.
  func poll(_ number: Int) {
    guard !clients.isClosing else { return }
    queue.add(
      .client(.subscriber(number)), at: now + .milliseconds(Int64(random.clients.draw(200...600))))
    guard !clients.subscribers[number].isReading else { return }
    let next = clients.subscribers[number].next
    if clients.subscribers[number].polls == 0 || random.clients.happens(50) {
      let from = next - random.clients.below(min(next, 20))
      clients.subscribers[number].next = from
      clients.recording.record(
        .resumed(offset: from), process: clients.subscribers[number].process, at: timestamp)
    }
    clients.subscribers[number].polls += 1
    clients.subscribers[number].isReading = true
    let range = EventRange(from: clients.subscribers[number].next, limit: 200)
    ask(
      Ask(
        request: .query(
          Query(.eventRange, range.encoded()),
          random.clients.happens(500) ? .stale : .linearizable),
        owner: .events(subscriber: number), asked: now))
  }

  func received(_ bytes: Bytes, by number: Int) {
    clients.subscribers[number].isReading = false
    guard let response = try? ListEventsResponse(decoding: bytes) else {
      return fail("invalid response to a request for events: \(bytes)")
    }
    for event in response.events {
      guard let id = RecordID(text: event.id) else { return fail("invalid event ID '\(event.id)'") }
      clients.recording.record(
        .event(
          Observation.Event(
            offset: event.offset, id: id, name: event.name, key: event.key,
            time: event.time ?? .epoch, cause: RecordID(text: event.causation) ?? .none,
            payload: event.payload)),
        process: clients.subscribers[number].process, at: timestamp)
      clients.subscribers[number].next = event.offset + 1
    }
  }
}

extension Observation.Event {
  /// Creates an event as a subscriber records it, with only the part of the payload that the
  /// checkers read.
  init(
    offset: UInt64, id: RecordID, name: String, key: String, time: Instant, cause: RecordID,
    payload: Bytes
  ) {
    // The checkers model neither calendars nor operator actions, so these schedules have their own
    // checks.
    let isApart =
      key == QuietJob.schedule || WatchedJobs.schedules.contains(key)
      || name.hasPrefix("schedule.") && key.hasPrefix(RunJobs.prefix)
    let name = isApart ? "apart.\(name)" : name
    let isSchedule = name.hasPrefix("schedule.")
    self.init(
      offset: offset, id: id, name: name, key: key, time: time, cause: cause,
      marker: Marker.read(payload), digest: Hash128(of: payload, seed: offset ^ id.rawValue).low,
      payload: isSchedule ? String(decoding: payload, as: UTF8.self) : "")
  }
}

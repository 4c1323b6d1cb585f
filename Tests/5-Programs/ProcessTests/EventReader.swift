import Checkers
import Client
import Messages
import Synchronization
import Units

/// Reads all events from the first on, system events included, and resumes after each disconnect.
actor EventReader {
  private let cluster: LiveCluster
  private let name: String
  private(set) var records: [History.Received] = []
  private(set) var next: UInt64 = 1
  private(set) var disconnects = 0

  init(_ cluster: LiveCluster, _ name: String) {
    self.cluster = cluster
    self.name = name
  }

  var history: History.Subscriber {
    History.Subscriber(name: name, records: records, isComplete: true)
  }

  /// Reads until the task is cancelled.
  func run() async {
    while !Task.isCancelled {
      var options = CallOptions()
      options.isRead = true
      options.timeout = .zero
      let request = SubscribeRequest(
        start: .offset(next), filter: EventFilter(includeSystem: true))
      let stream = cluster.client.stream(
        Methods.EventService.subscribe.path, request.encoded(), options)
      records.append(.resumed(from: next))
      do {
        for try await bytes in stream { receive(try SubscribeResponse(decoding: bytes)) }
      } catch { disconnects += 1 }
      stream.cancel()
      try? await Task.sleep(for: .milliseconds(10))
    }
  }

  private func receive(_ response: SubscribeResponse) {
    switch response.item {
    case .event(let event):
      // A hash of what every subscriber must receive alike.
      var digest: UInt64 = 0xcbf2_9ce4_8422_2325
      for byte in Bytes(event.name.utf8) + event.payload + Bytes(event.id.utf8) {
        digest = (digest ^ UInt64(byte)) &* 0x100_0000_01b3
      }
      records.append(
        .event(
          offset: event.offset, id: RecordID(text: event.id) ?? .none,
          marker: event.name == "load.told" ? Marker.read(event.payload) : nil, digest: digest,
          details: .init(
            name: event.name, key: event.key, time: event.time,
            cause: RecordID(text: event.causation) ?? .none)))
      next = event.offset + 1
    case .gap(let gap):
      records.append(.skipped(first: gap.firstOffset, last: gap.lastOffset))
      next = gap.lastOffset + 1
    case .mark(let mark): if mark.offset >= next { next = mark.offset + 1 }
    case nil: break
    }
  }
}

/// Publishes events one at a time, each after the answer to the previous one.
final class Publisher: Sendable {
  private let cluster: LiveCluster
  private let clock: LogicalClock
  private let answered = Atomic<Int>(0)

  init(cluster: LiveCluster, clock: LogicalClock) {
    self.cluster = cluster
    self.clock = clock
  }

  /// How many were acknowledged so far.
  var acknowledged: Int { answered.load(ordering: .relaxed) }

  /// Publishes until the task is cancelled. Markers count from 1.
  func run() async -> [History.Publish] {
    var published: [History.Publish] = []
    while !Task.isCancelled {
      let marker = UInt64(published.count + 1)
      let request = PublishEventsRequest(
        events: [EventDraft(name: "load.told", payload: Marker.bytes(marker))])
      let began = clock.next()
      var outcome = History.Outcome<UInt64>.unknown
      do {
        let response: PublishEventsResponse = try await cluster.write(
          Methods.EventService.publishEvents, request)
        if let item = response.items.first {
          outcome = .acknowledged(item.offset)
          answered.add(1, ordering: .relaxed)
        }
      } catch {}
      published.append(
        History.Publish(marker: marker, began: began, ended: clock.next(), outcome: outcome))
      try? await Task.sleep(for: .milliseconds(20))
    }
    return published
  }
}

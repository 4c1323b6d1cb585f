import Definitions
import Messages
import Units

/// All consumers and the indexes over them. Every change goes through `change`, which keeps the
/// indexes up to date.
package struct ConsumerTable: Sendable {
  package private(set) var resources = ResourceTable<ConsumerState>()
  /// The earliest timer of each consumer that has one.
  private(set) var timers = SortedDeque<DueItem<RecordID>>()
  /// The deliveries to jobs, by execution id.
  var deliveries: [RecordID: (consumer: RecordID, offset: UInt64)] = [:]
  /// The total number of pending events and dead letters of all consumers.
  private var size = 0
  /// The consumers that the current entry has changed.
  private var changed = SortedDeque<RecordID>()

  private static let maxSize = 2_000_000
  /// The number of events that a consumer may always hold, so that other consumers cannot starve
  /// it.
  private static let reservedSize = 100

  package subscript(index: Int) -> ConsumerState { _read { yield resources[index] } }

  /// Returns how many more of a consumer's events may be pending.
  package func capacity(_ index: Int) -> Int {
    let limit = Int(self[index].definition.message.maxInFlight) + ConsumerState.maxWaiting
    return capacity(used: self[index].window.count, of: limit)
  }

  package func acceptsDeadLetter(_ index: Int) -> Bool {
    capacity(used: self[index].deadLetters.count, of: ConsumerState.maxDeadLetters) > 0
  }

  private func capacity(used: Int, of limit: Int) -> Int {
    max(0, min(limit - used, ConsumerTable.maxSize - size), ConsumerTable.reservedSize - used)
  }

  // MARK: Changes

  mutating func insert(_ consumer: ConsumerState, _ output: inout ApplyOutput) -> Int {
    changed.insert(consumer.id)
    return resources.insert(consumer, &output)
  }

  mutating func change(_ index: Int, _ body: (inout ConsumerState) -> Void) {
    changed.insert(self[index].id)
    reindex(index, body)
  }

  private mutating func reindex(_ index: Int, _ body: (inout ConsumerState) -> Void) {
    let (id, before) = (self[index].id, self[index].soonestTimer)
    size -= self[index].size
    body(&resources[index])
    size += self[index].size
    let after = self[index].soonestTimer
    guard before != after else { return }
    if let before { timers.remove(DueItem(when: before, subject: id)) }
    if let after { timers.insert(DueItem(when: after, subject: id)) }
  }

  /// Removes a consumer's pending events. Executions that are running for these events continue.
  mutating func forgetPendingEvents(_ index: Int, _ output: inout ApplyOutput) {
    let items = self[index].window.all
    for item in items where item.execution != .none { deliveries[item.execution] = nil }
    change(index) { for item in items { $0.remove(item, &output) } }
  }

  mutating func remove(at index: Int, _ output: inout ApplyOutput) {
    forgetPendingEvents(index, &output)
    change(index) { consumer in
      for offset in consumer.deadOffsets { consumer.removeDeadLetter(offset, &output) }
      consumer.definition.message.pause = nil
    }
    output.delete(Keys.key(.consumerProgress, self[index].id))
    resources.remove(at: index, &output)
  }

  mutating func writeChanges(_ output: inout ApplyOutput) {
    while let id = changed.first {
      changed.remove(id)
      output.leaderEffects.append(.consumerChanged(id))
      guard let index = resources.index(of: id) else { continue }
      output.put(Keys.key(.consumerProgress, id), self[index].progress.encoded())
    }
  }

  // MARK: Loading

  /// Returns false if the record cannot be read.
  mutating func load(_ kind: Keys.Kind, _ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    if kind == .consumer {
      guard resources.load(key, value), let consumer = resources.all.last else { return false }
      if let when = consumer.soonestTimer {
        timers.insert(DueItem(when: when, subject: consumer.id))
      }
      return true
    }
    guard
      let (id, serial) = kind == .consumerProgress ? key.number().map({ ($0, 0) }) : key.numbers(),
      let index = resources.index(of: RecordID(id))
    else { return false }
    if kind == .consumerProgress, let progress = ConsumerProgress(value) {
      resources[index].progress = progress
    } else if kind == .pendingEvent, let item = PendingEvent(serial: serial, value) {
      reindex(index) { $0.load(item) }
      if item.execution != .none { deliveries[item.execution] = (RecordID(id), item.offset) }
    } else if kind == .deadEvent, let letter = DeadEvent(value) {
      reindex(index) { $0.load(letter) }
    } else {
      return false
    }
    return true
  }

  var memoryLines: [String] {
    var lines = resources.memoryLines + timers.map { "consumer timer \($0.when) \($0.subject)" }
    if size != 0 || !deliveries.isEmpty { lines.append("held \(size) \(deliveries.keys.sorted())") }
    for consumer in resources.all {
      let window = consumer.window
      let records =
        [consumer.progress.encoded()] + window.all.map { $0.encoded() }
        + consumer.deadOffsets.compactMap { consumer.deadLetters[$0]?.encoded() }
      lines.append(
        "progress \(consumer.id) \(Hash128(of: Bytes(records.joined()))) \(window.inFlight) "
          + "\(Array(window.ready)) \(window.timers.map(\.subject))")
    }
    return lines
  }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for index in resources.all.indices {
      change(index) { consumer in
        rewind.clamp(&consumer.definition.message.updateTime)
        rewind.clamp(&consumer.progress.lastDelivery)
        rewind.clamp(&consumer.progress.backlogTime)
        for var item in consumer.window.all where item.due != nil {
          rewind.shift(&item.due)
          rewind.clamp(&item.deliveryTime)
          consumer.put(item, &output)
        }
      }
      resources.write(index, &output)
    }
  }
}

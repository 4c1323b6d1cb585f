import Units

extension StateMachine {
  /// The maximum number of ended executions that one retention step examines, and the maximum
  /// number that it deletes.
  static let maxScanned = 1_000
  static let maxDeleted = 250

  /// Plans one bounded retention step for machine versions before 9, which retain by age only.
  /// Examines the oldest events, and ended executions from `start` on in creation order, and
  /// returns those that may be deleted at `time`.
  func retention(from start: RecordID, at time: Instant) -> QueryStep {
    let completed = time - .milliseconds(Int64(settings.keepCompleted))
    let failed = time - .milliseconds(Int64(settings.keepFailed))
    let oldest = time - .milliseconds(Int64(settings.keepEvents))
    let oldestAudit = time - .milliseconds(Int64(settings.keepAudit))
    let ended = Keys.Range(
      lower: Keys.key(.finished, start), upper: Keys.all(.finished).upper)
    let events = Keys.Range(
      lower: Keys.key(.event, events.first), upper: Keys.all(.event).upper)
    // An ended execution's record shows that it became a dead letter, but not whether it still is
    // one.
    let letters = Keys.Range(
      lower: Keys.key(.deadLetter, start), upper: Keys.all(.deadLetter).upper)
    let minutes = Keys.Range(
      lower: Keys.key(.outcomes), upper: Keys.key(.outcomes, OutcomeMinute.oldest(at: time) / 60))
    return .read(
      [
        .scan(ended, reversed: false, limit: StateMachine.maxScanned, bytes: 4 << 20),
        .scan(events, reversed: false, limit: StateMachine.maxScanned, bytes: 4 << 20),
        .scan(letters, reversed: false, limit: StateMachine.maxScanned, bytes: 4 << 20),
        .scan(Keys.all(.audit), reversed: false, limit: StateMachine.maxScanned, bytes: 4 << 20),
        .scan(minutes, reversed: false, limit: StateMachine.maxScanned, bytes: 4 << 20),
      ],
      QueryRun { found in
        var command = RetentionReads.events(found.count > 1 ? found[1] : [], before: oldest)
        command.audit = (found.count > 3 ? found[3] : [])
          .prefix { AuditRecord($0.value).map { $0.time < oldestAudit } ?? false }
          .compactMap { Keys.id($0.key) }
        command.outcomes = (found.count > 4 ? found[4] : []).map(\.key)
        var old: [(id: RecordID, ended: FinishedExecution)] = []
        var last = RecordID.none
        var isOver = false
        let letters = found.count > 2 ? found[2].compactMap { Keys.id($0.key) } : []
        let waiting = Set(letters)
        // Executions after the last dead letter that was read may be dead letters too.
        let edge = letters.count >= StateMachine.maxScanned ? letters.last : nil
        for record in found.first ?? [] {
          guard let id = Keys.id(record.key), let ended = FinishedExecution(record.value) else {
            continue
          }
          // Executions are sorted by creation time and cannot end before they are created, so all
          // that follow are too young as well.
          isOver = ended.created >= max(completed, failed)
          if isOver || old.count == StateMachine.maxDeleted { break }
          if let edge, id > edge { break }
          last = id
          if !waiting.contains(id), ended.ended < (ended.state == .completed ? completed : failed) {
            old.append((id, ended))
          }
        }
        if last != .none && !isOver { command.next = RecordID(last.rawValue + 1) }
        guard let first = old.first, let final = old.last else {
          return .answer(
            command.isEmpty && command.next == .none ? [] : command.encoded())
        }
        let wanted = old
        let base = command
        return .read(
          RetentionReads.parts(from: first.id, through: final.id),
          QueryRun { found in
            let parts = RetentionReads(found)
            var command = base
            for (id, ended) in wanted {
              guard let item = parts.item(id, ended) else {
                // This execution's keys were not read, so the next step starts here.
                command.next = id
                break
              }
              command.executions.append(item)
              if !item.isWhole {
                command.next = id
                break
              }
            }
            return .answer(command.encoded())
          })
      })
  }
}

/// The attempt and log keys of ended executions that one retention step has read.
struct RetentionReads: Sendable {
  /// The maximum number of keys and of bytes that are read at once for each kind of record.
  static let maxKeys = 2_000
  static let maxBytes = 4 << 20

  private var keys: [RecordID: [Bytes]] = [:]
  /// The execution at which the reads reached a limit. It is the first execution that may have
  /// unread keys.
  private var edge: RecordID?

  static func parts(from first: RecordID, through last: RecordID) -> [StoreRead] {
    [Keys.Kind.attempt, .log].map { kind in
      .scan(
        Keys.Range(
          lower: Keys.key(kind, first),
          upper: Keys.starting(with: Keys.key(kind, last)).upper),
        reversed: false, limit: maxKeys, bytes: maxBytes)
    }
  }

  init(_ found: QueryRun.Found) {
    for records in found {
      var bytes = 0
      for record in records {
        guard let id = Keys.id(Bytes(record.key.prefix(9))) else { continue }
        keys[id, default: []].append(record.key)
        bytes += record.key.count + record.value.count
      }
      guard records.count >= RetentionReads.maxKeys || bytes >= RetentionReads.maxBytes,
        let last = records.last.flatMap({ Keys.id(Bytes($0.key.prefix(9))) })
      else { continue }
      edge = edge.map { min($0, last) } ?? last
    }
  }

  /// Returns nil if the execution's keys were not read.
  func item(_ id: RecordID, _ ended: FinishedExecution) -> RetainCommand.Item? {
    if let edge, id > edge { return nil }
    var item = RetainCommand.Item(
      execution: id, job: ended.job, keys: keys[id] ?? [], isWhole: id != edge)
    if ended.root != .none && item.isWhole {
      item.keys.append(Keys.key(.correlation, ended.root.rawValue, id.rawValue))
    }
    if item.isWhole { item.keys += ExecutionIndex.keys(of: id, ended) }
    return item
  }

  /// Returns a command with the events to delete and the keys that refer to them.
  static func events(_ records: [StoreRecord], before oldest: Instant) -> RetainCommand {
    var command = RetainCommand()
    var entry: LogIndex?
    for record in records {
      guard let offset = Keys.number(record.key),
        let event = EventRecord(offset: offset, record.value)
      else { break }
      if let entry, entry != event.id.index {
        // All events of this entry are deleted, so its index record is deleted too.
        command.eventKeys.append(Keys.key(.eventIndex, entry.rawValue))
      }
      entry = nil
      guard event.time < oldest else { break }
      entry = event.id.index
      command.firstEvent = offset + 1
      if event.root != event.id {
        command.eventKeys.append(
          Keys.key(.correlation, event.root.rawValue, event.id.rawValue))
      }
    }
    return command
  }
}

extension StateMachine {
  /// Deletes the records that the leader found to be expired. Live executions and dead letters are
  /// kept.
  mutating func retain(_ command: RetainCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    for item in command.executions.prefix(RetainCommand.maxExecutions) {
      deleteRecords(of: item, &output)
    }
    trim(command, maxEvents: StateMachine.eventsPerRetention, &output)
    return .success([])
  }

  /// Deletes the command's events, audit events and per-minute outcome counts.
  mutating func trim(_ command: RetainCommand, maxEvents: UInt64, _ output: inout ApplyOutput) {
    for id in command.audit.prefix(StateMachine.maxScanned) { output.delete(Keys.key(.audit, id)) }
    for key in command.outcomes.prefix(StateMachine.maxScanned)
    where key.first == Keys.Kind.outcomes.rawValue {
      output.delete(key)
    }
    // A step that was planned before machine version 9 would not update the totals of event types.
    guard eventLedger.position.revision == 0 else { return }
    if command.firstEvent > events.first && command.firstEvent <= events.next {
      let passed = events.trim(below: command.firstEvent, maximum: maxEvents)
      for range in passed {
        for offset in range { output.delete(Keys.key(.event, offset)) }
      }
      for key in command.eventKeys.prefix(2 * Int(maxEvents)) {
        guard
          key.first == Keys.Kind.eventIndex.rawValue && key.count == 9
            || key.first == Keys.Kind.correlation.rawValue && key.count == 17
        else { continue }
        output.delete(key)
      }
    }
  }

  /// The maximum number of events that one command deletes.
  static let eventsPerRetention: UInt64 = 10_000
  /// The maximum number of attempts and log chunks that are deleted with one execution.
  static let keysPerExecution = 10_000

  /// Deletes all stored records of an ended execution.
  mutating func deleteRecords(of item: RetainCommand.Item, _ output: inout ApplyOutput) {
    guard executions.slot(of: item.execution) == nil, deadLetters.job(of: item.execution) == nil
    else { return }
    let attempts = Keys.key(.attempt, item.execution)
    let logs = Keys.key(.log, item.execution)
    let byID = [Keys.Kind.correlation, .byState, .byLabel].map(\.rawValue)
    for key in item.keys.prefix(StateMachine.keysPerExecution)
    where key.starts(with: attempts) || key.starts(with: logs)
      || Keys.secondID(key) == item.execution && byID.contains(key[0])
    {
      output.delete(key)
    }
    guard item.isWhole else { return }
    if !logArchive.buckets.isEmpty { output.put(LogArchive.queueKey(item.execution), [1]) }
    if let key = item.keys.last, LedgerEntry.isKey(key) { ledger.note(.deleted(key: key), &output) }
    output.delete(Keys.key(.finished, item.execution))
    output.delete(Keys.key(.creation, item.job.rawValue, item.execution.rawValue))
    output.delete(Keys.key(.payload, item.execution))
    output.delete(Keys.key(.result, item.execution))
    output.delete(Keys.key(.requeued, item.execution))
    if version.follows(.flows) { forgetFlow(item.execution, &output) }
    if version.follows(.partsAreKeptWithRun) {
      ledger.note(.runRemoved(item.execution, job: item.job), &output)
    }
  }
}

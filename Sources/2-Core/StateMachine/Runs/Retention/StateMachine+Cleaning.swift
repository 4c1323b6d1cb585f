import Definitions
import Units

/// The part of retention that runs in apply. It maintains the ledger and executes the leader's
/// steps.
extension StateMachine {
  /// Adds an execution that has just ended to the ledger.
  mutating func enter(
    _ live: borrowing LiveExecution, _ ended: borrowing FinishedExecution,
    _ output: inout ApplyOutput
  ) {
    if !logArchive.buckets.isEmpty, live.footprint?.logBytes ?? .max >= LogArchive.minBytes {
      output.put(LogArchive.queueKey(live.id, ended: ended.ended), [1])
    }
    guard ledger.isOpen, !ended.isDeadLetter else { return }
    guard let footprint = live.footprint else {
      return ledger.note(.unmeasured(live.id), &output)
    }
    // The last attempt has no separate record, unless the execution ended while it was waiting for
    // another attempt.
    var parts: LedgerEntry.Parts = live.attempt > min(1, ended.last.number) ? .attempts : []
    if ended.flow != nil {
      // The index of a flow's joint log is stored with the parent's log.
      parts.insert(.logChunks)
    } else if footprint.logChunks > 0 {
      let isOne = footprint.logChunks == 1 && ended.last.number == 1
      parts.insert(isOne ? .oneLogChunk : .logChunks)
    }
    let entry = LedgerEntry(live.id, ended, footprint, parts: parts)
    guard version.follows(settled: .partsAreKeptWithRun), let run = run(ofPart: live),
      flows[run]?.progress.isDeleted == false
    else { return ledger.add(entry, job: ended.job, &output) }
    ledger.add(part: entry, of: run, &output)
    flows.update(run, &output) { $0.partBytes += Int(clamping: entry.bytes) }
  }

  mutating func clean(_ command: CleanCommand, _ output: inout ApplyOutput) -> CommandOutcome {
    guard heldSince == nil, command.revision == ledger.revision,
      command.settings == settings.number, ledger.isOpen || command.opens
    else { return .success([]) }
    ledger.advanceRevision()
    if command.opens { openLedger() }
    for removal in command.removals { remove(removal, &output) }
    deleteRevisions(command.versions, &output)
    trim(command.history, maxEvents: RetentionWork.max.events, &output)
    ledger.removeEvents(bytes: command.trimmedEventBytes)
    if let step = command.events { clean(events: step, &output) }

    for item in command.entered where deadLetters.job(of: item.entry.id) == nil {
      ledger.add(item.entry, job: item.job, &output)
    }
    for item in command.withdrawn { ledger.remove(item.entry, job: item.job, &output) }
    ledger.removeNotes(below: command.notesEnd, &output)
    ledger.markCounted(below: command.countedEnd)
    if command.firstCountedEvent > 0 {
      ledger.countEvents(from: command.firstCountedEvent, bytes: command.countedEventBytes)
    }
    return .success([])
  }

  private mutating func openLedger() {
    if !ledger.isOpen {
      let end = RecordID(index: index.next(), position: 0).rawValue
      ledger.open(uncounted: 0..<(counts.ended.allSatisfy { $0 == 0 } ? 0 : end))
    }
    if needsEventCount { ledger.countEvents(from: events.next, bytes: 0) }
  }

  package var needsEventCount: Bool {
    settings.eventBound.bytes > 0 && ledger.firstCountedEvent == 0
  }

  private mutating func remove(_ removal: CleanCommand.Removal, _ output: inout ApplyOutput) {
    // Skip the removal if the job has changed, so that a step in progress cannot delete executions
    // whose retention was just extended.
    let isOfParts = removal.run != .none
    guard
      isOfParts
        || ledger.contains(removal.series)
          && rule(of: removal.series).jobVersion == removal.jobVersion
    else { return }
    for key in removal.keys
    where key.first == Keys.Kind.attempt.rawValue || key.first == Keys.Kind.log.rawValue {
      output.delete(key)
    }
    let job = removal.series.job
    for entry in removal.entries {
      let id = entry.id
      if isOfParts {
        output.delete(entry.key(job: removal.run))
      } else {
        ledger.remove(entry, job: job, &output)
        if entry.parts.contains(.flow) { ledger.note(.runRemoved(id, job: job), &output) }
      }
      output.delete(.finished, id)
      output.delete(.creation, job.rawValue, id)
      output.delete(.requeued, id)
      if entry.parts.contains(.flow) { forgetFlow(id, &output) }
      if entry.parts.contains(.payload) { output.delete(.payload, id) }
      if entry.parts.contains(.result) { output.delete(.result, id) }
      if entry.parts.contains(.oneLogChunk) { output.delete(Keys.log(id, attempt: 1, offset: 0)) }
      if !logArchive.buckets.isEmpty,
        entry.logBytes >= LogArchive.minBytes || entry.parts.contains(.logChunks)
      {
        output.put(LogArchive.queueKey(id), [1])
      }
      if entry.parts.contains(.index) { output.delete(.byState, UInt64(entry.state.rawValue), id) }
      for label in entry.labelHashes { output.delete(.byLabel, label, id) }
      if entry.root != .none {
        output.delete(.correlation, entry.root.rawValue, id)
      }
    }
    if !isOfParts { ledger.setOldest(of: removal.series, to: removal.oldest) }
  }
}

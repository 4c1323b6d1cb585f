import Queries
import Raft
package import StateMachine
import Units

/// Applies committed entries to the state, and passes on the resulting responses and leader
/// effects.
extension Replica {
  mutating func applyCommitted() {
    // A stalled node may follow a leader of the previous release for days.
    guard !isStalled else {
      return log.window.evict(
        to: Int(limits.windowBytes.rawValue), upTo: min(committed.index, raft.persistedIndex))
    }
    guard machine.index < committed.index, !snapshots.isInstalling, digests.freezesAt == nil
    else { return }
    var budget = limits.applyCommands
    while machine.index < committed.index {
      if isOverlayFull { break }
      if budget <= 0 {
        effects.append(.yield)
        break
      }
      guard applyNext(&budget) else { break }
    }
    guard !hasUnknownEntry else { return }
    if machine.index > raft.appliedIndex { raftStep(.applied(machine.index)) }
    log.window.evict(
      to: Int(limits.windowBytes.rawValue), upTo: min(machine.index, raft.persistedIndex))
    // A follower that catches up may receive entries faster than it applies them. It reads them back.
    if log.window.bytes > limits.backlogBytes, !isLeader {
      log.window.evict(to: limits.backlogBytes, upTo: min(committed.index, raft.persistedIndex))
    }
    if isLeader, !leadership.isReady, machine.index >= leadership.noop, machine.isFounded {
      becameReady()
    }
  }

  /// Applies the next entry. Returns false if apply has to stop, because the entry's payload must
  /// be read first, this build cannot apply the entry, or the state must be frozen.
  private mutating func applyNext(_ budget: inout Int) -> Bool {
    let index = machine.index.next()
    guard let header = raft.header(at: index) else {
      preconditionFailure("entry \(index) is committed but neither applied nor in the log")
    }
    guard header.kind == .command else {
      if log.replay.first?.header.index == index { log.replay.removeFirst() }
      machine.advance(index: index, term: header.term)
      budget -= 1
      finishEntry(index)
      return true
    }
    guard let payload = payloadToApply(header) else { return false }
    isStalled = machine.needsConversion(toApply: payload)
    if isStalled, mutations.contains(.passesBarriers), machine.isFounded {
      isStalled = false
      machine.advance(index: index, term: header.term)
      return true
    }
    guard !isStalled else { return false }
    let entry = removeProposed(header)
    output.wantsAnswers = entry?.hasCallers ?? false
    let isAuthor = authored?.includes(header.term) == true
    output.wantsGrants = isAuthor || leadership.isLeading
    let accessRevision = machine.access.revision
    machine.apply(index: index, term: header.term, batch: payload, into: &output)
    if machine.access.revision != accessRevision { store.accessIndex = index }
    if let unknown = output.unknown {
      stop(before: index, unknown)
      return false
    }
    if let one = output.maxCommand,
      one.size > (maxCommand?.size ?? ApplyOutput.progressInterval)
    {
      maxCommand = one
    }
    if isAuthor { authored?.report.add(payload, output, machine) }
    if machine.hasJustConfirmedTime { timeConfirmed() }
    store.logged += UInt64(payload.count)
    if store.dirtySince == nil, !output.changes.isEmpty { store.dirtySince = now }
    overlay.put(output.changes)
    let grants = output.leaderEffects.count { if case .granted = $0 { true } else { false } }
    load.add(commands: output.outcomes.count + grants + output.omittedGrants, at: now)
    // One command may create thousands of records.
    budget -= max(1, output.outcomes.count, output.changes.count / 4)
    if let entry { answer(entry, output.outcomes) }
    answerHeld()
    if !output.leaderEffects.isEmpty {
      if isReady { for leaderEffect in output.leaderEffects { act(on: leaderEffect) } }
      leaderEffects.append(contentsOf: output.leaderEffects)
    }
    // Entries without changes fill the log too, and cannot be compacted before the next flush.
    if output.changes.isEmpty { store.unflushedBytes += payload.count }
    if let entry { finishTasks(entry) }
    let check = output.check
    output.removeAll()
    finishEntry(index)
    guard let check else { return true }
    self.check(check)
    return digests.freezesAt == nil
  }

  /// Returns and clears the kind of the largest command that was applied, if any was large.
  package mutating func popLargestCommand() -> CommandKind? {
    defer { maxCommand = nil }
    return maxCommand?.kind
  }

  private mutating func finishEntry(_ index: LogIndex) {
    if store.unflushedSince == nil { store.unflushedSince = now }
    if index.rawValue % limits.digestInterval == 0 { reportDigest() }
  }

  private mutating func payloadToApply(_ header: EntryHeader) -> Bytes? {
    // A damaged body must be repaired before it is applied.
    if let damaged = raft.firstDamaged, header.index >= damaged,
      !mutations.contains(.appliesDamaged)
    {
      return nil
    }
    if let payload = log.window.payload(at: header.index) { return payload }
    while let first = log.replay.first {
      if first.header.index > header.index { break }
      log.replay.removeFirst()
      if first.header == header { return first.payload }
    }
    guard !log.isReading(.apply) else { return nil }
    log.replay.removeAll()
    var through = min(committed.index, log.window.first.previous())
    if let damaged = raft.firstDamaged, !mutations.contains(.appliesDamaged) {
      through = min(through, damaged.previous())
    }
    effects.append(
      .readLog(
        log.newRead(.apply), from: header.index, through: through, bytes: limits.logReadBytes))
    return nil
  }
}

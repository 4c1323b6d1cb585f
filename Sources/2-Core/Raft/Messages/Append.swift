public import Units

/// AppendEntries with entries, or an empty probe (section 3.5). The transport adds the payload of
/// each header, identified by (term, index).
public struct AppendRequest: Hashable, Sendable {
  /// The entry right before `entries`.
  public var previous: LogPosition
  public var commit: LogIndex
  /// The entries, consecutive from `previous.index + 1`.
  public var entries: [EntryHeader]
  /// The configurations of the entries of kind `configuration`, in order. They are not sent
  /// separately: the receiver decodes them from the payloads (`Configuration.init(decoding:)`).
  public var configurations: [PlacedConfiguration]
  /// A counter per term and follower, which increases whenever the leader discards what that
  /// follower reported about its log. Responses echo it.
  public var epoch: UInt32

  public init(
    previous: LogPosition, commit: LogIndex, entries: [EntryHeader],
    configurations: [PlacedConfiguration], epoch: UInt32 = 0
  ) {
    self.previous = previous
    self.commit = commit
    self.entries = entries
    self.configurations = configurations
    self.epoch = epoch
  }
}

/// The part of each response that says which request epoch it belongs to, and where the follower's
/// damage begins.
public struct FollowerReport: Hashable, Sendable {
  /// The epoch of the leader's last request.
  public var epoch: UInt32
  /// The sender's first entry with a damaged body, or zero if there is none.
  public var damagedFrom: LogIndex

  public init(epoch: UInt32 = 0, damagedFrom: LogIndex = .zero) {
    self.epoch = epoch
    self.damagedFrom = damagedFrom
  }
}

public struct AppendResponse: Hashable, Sendable {
  public enum Outcome: Hashable, Sendable {
    /// Entries up to `persisted` are durable here and equal to the leader's. Entries up to
    /// `matched` are equal, but may still be on their way to disk.
    case accepted(persisted: LogIndex, matched: LogIndex)
    /// The follower's log has no entry equal to `previous`. The leader backs off to `hint`: the
    /// follower's last position at or before it whose term is not above `previous.term` (section
    /// 3.5).
    case rejected(previous: LogIndex, hint: LogPosition)
  }
  public var outcome: Outcome
  public var report: FollowerReport

  public init(_ outcome: Outcome, _ report: FollowerReport = FollowerReport()) {
    self.outcome = outcome
    self.report = report
  }
}

extension Raft {
  /// Section 3.5, receiver implementation.
  mutating func receive(_ request: AppendRequest, from peer: NodeID) {
    receivedFromLeader(peer)
    epoch = request.epoch
    guard installing == nil, isWellFormed(request) else { return }
    guard isKnown(request.previous) else {
      let hint = log.newest(
        atOrBefore: request.previous.index, termAtMost: request.previous.term)
      let rejection = AppendResponse.Outcome.rejected(
        previous: request.previous.index, hint: hint)
      return answerAppend(rejection, to: peer)
    }
    appendMissingEntries(request)
    let end = request.previous.index.advanced(by: request.entries.count)
    matched = max(matched, end)
    // Entries after `matched` were never compared with this leader's log (section 3.5).
    let bound = mutations.contains(.commitsUnmatched) ? log.last.index : matched
    advanceCommit(to: min(request.commit, bound))
    // Otherwise the response is sent once the entries are durable.
    if persistence.index >= end && staging.entries.isEmpty { answerAppend(acceptance, to: peer) }
  }

  mutating func answerAppend(_ outcome: AppendResponse.Outcome, to peer: NodeID) {
    let report = FollowerReport(epoch: epoch, damagedFrom: damagedFrom)
    send(.appendResponse(AppendResponse(outcome, report)), to: peer)
  }

  /// Whether this log contains `previous`. Every leader has all committed entries, compacted or not
  /// (Leader Completeness, section 3.6.3).
  private func isKnown(_ previous: LogPosition) -> Bool {
    previous.index <= commitIndex || log.term(at: previous.index) == previous.term
  }

  /// Section 3.5: a conflicting entry and all that follow it are truncated; equal entries stay.
  private mutating func appendMissingEntries(_ request: AppendRequest) {
    var offset = 0
    while offset < request.entries.count {
      let entry = request.entries[offset]
      let known = log.term(at: entry.index)
      if entry.index > commitIndex && known != entry.term { break }
      precondition(
        known == nil || known == entry.term,
        "the leader contradicts committed entry \(entry.index) with term \(entry.term)")
      offset += 1
    }
    guard offset < request.entries.count else { return }
    let first = request.entries[offset].index
    if first <= log.last.index { truncate(from: first) }
    for entry in request.entries[offset...] { log.append(entry) }
    staging.entries.append(contentsOf: request.entries[offset...])
    let placed = request.configurations.filter { $0.index >= first }
    for configuration in placed { configurations.append(configuration) }
    if !placed.isEmpty { adoptConfiguration() }
  }

  private mutating func truncate(from index: LogIndex) {
    precondition(
      index > commitIndex, "cannot truncate at \(index): the commit index is \(commitIndex)")
    precondition(
      index > matched, "cannot truncate at \(index): the log matches the leader's up to \(matched)")
    log.truncate(from: index)
    persistence.truncate(from: index)
    damage.truncate(from: index)
    staging.truncateFrom = index
    if configurations.truncate(from: index) { adoptConfiguration() }
  }

  /// Returns false for a request with gaps, decreasing or future terms, or missing configurations.
  /// Such a request is dropped.
  private func isWellFormed(_ request: AppendRequest) -> Bool {
    var position = request.previous
    var placed = request.configurations[...]
    for entry in request.entries {
      guard entry.index == position.index.next(), entry.term >= position.term,
        entry.term <= hardState.term
      else { return false }
      if entry.kind == .configuration {
        guard placed.popFirst()?.index == entry.index else { return false }
      }
      position = LogPosition(term: entry.term, index: entry.index)
    }
    return placed.isEmpty
  }

  mutating func receive(_ response: AppendResponse, at slot: Int?) {
    guard role == .leader, let slot, slot != tracker.own else { return }
    let peer = tracker.peers[slot].member.id
    guard accept(response.report, from: slot) else { return replicate(to: peer) }
    switch response.outcome {
    case .accepted(let persisted, let matched):
      guard persisted <= matched, matched <= log.last.index else { return }
      let durable = mutations.contains(.countsMatched) ? matched : persisted
      acknowledged(durable, matched: matched, at: slot)
    case .rejected(let previous, let hint):
      backOff(previous: previous, hint: hint, at: slot)
    }
    replicate(to: peer)
  }

  mutating func accept(_ report: FollowerReport, from slot: Int) -> Bool {
    mutations.contains(.keepsOldMatch) || tracker.peers[slot].accept(report)
  }

  /// Section 3.5: the leader searches for the last position where the logs may agree, one term at a
  /// time.
  private mutating func backOff(previous: LogIndex, hint: LogPosition, at slot: Int) {
    let peer = tracker.peers[slot]
    switch peer.state {
    case .snapshot: return
    case .replicate where previous <= peer.match: return
    case .probe where previous != peer.next.previous(): return
    case .replicate, .probe: break
    }
    let agreed = log.newest(atOrBefore: hint.index, termAtMost: hint.term)
    let last = min(agreed.index, hint.index, previous.previous())
    if previous <= peer.match, !mutations.contains(.keepsForgotten) {
      // The follower rejects entries that it acknowledged, so it has lost them.
      tracker.peers[slot].loseEntries(after: last)
      emit(.lostEntries(peer.member.id, acknowledged: peer.match, has: tracker.peers[slot].match))
    } else {
      tracker.peers[slot].probe(next: last.next(), isPaused: previous <= peer.match)
    }
  }
}

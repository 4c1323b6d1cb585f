internal import Units

/// Checks promise 2: repeating a request under its idempotency key returns the first success, and
/// a deduplication key leads to one execution.
///
/// - Complexity: O(n) in the history's length.
public struct Idempotency: Sendable {
  public init() {}

  public func check(_ recording: Recording) -> [Violation] {
    checkKeys(recording) + checkDedup(recording)
  }

  private func violation(_ text: String) -> Violation { Violation(.idempotency, text) }

  private func checkKeys(_ recording: Recording) -> [Violation] {
    var first: [Recording.Name: Call] = [:]
    var found: [Violation] = []
    for call in recording.calls where !call.key.isEmpty {
      // A request that was not admitted, for example because of a full disk, has no response to
      // compare.
      guard let answer = call.answer else { continue }
      let name = Recording.Name(process: call.process, key: call.key)
      guard let known = first[name] else {
        // A rejected request does not use up its key.
        if case .refused = answer { continue }
        first[name] = call
        continue
      }
      if let before = known.answer, before != answer {
        found.append(
          violation(
            """
            key '\(call.key)' of process \(call.process) got two responses: \(before), then \
            \(answer)
            """))
      }
    }
    return found
  }

  /// Checks that if a deduplication key is taken, the response names an execution that really has
  /// the key.
  private func checkDedup(_ recording: Recording) -> [Violation] {
    var markers: [UInt64: String] = [:]
    var holders: [String: Set<RecordID>] = [:]
    var kept: [(name: String, id: RecordID, marker: UInt64)] = []
    for call in recording.calls {
      guard case .enqueue(let marker, let job, let dedup) = call.operation, !dedup.isEmpty else {
        continue
      }
      let name = "\(job)/\(dedup)"
      markers[marker] = name
      guard case .execution(let id, let isNew)? = call.answer else { continue }
      if isNew { holders[name, default: []].insert(id) } else { kept.append((name, id, marker)) }
    }
    // Add the executions whose acknowledgement was lost.
    var isSwept = false
    for entry in recording.observations {
      guard case .final(let final) = entry.observation else { continue }
      isSwept = true
      if let name = final.marker.flatMap({ markers[$0] }) {
        holders[name, default: []].insert(final.execution)
      }
    }
    guard isSwept else { return [] }
    return kept.filter { !(holders[$0.name] ?? []).contains($0.id) }.map {
      violation(
        """
        marker \($0.marker) was deduplicated to \($0.id), which does not have the key \
        '\($0.name)'
        """)
    } + checkOverlaps(recording, holders)
  }

  /// Checks that two executions with the same deduplication key are never live at the same time. An
  /// event shows when the older one ended.
  private func checkOverlaps(
    _ recording: Recording, _ holders: [String: Set<RecordID>]
  ) -> [Violation] {
    var ends: [RecordID: RecordID] = [:]
    for entry in recording.observations {
      guard case .event(let event) = entry.observation, event.isEnd else { continue }
      ends[event.cause] = event.id
    }
    guard !ends.isEmpty else { return [] }
    var found: [Violation] = []
    for name in holders.keys.sorted() {
      let ids = (holders[name] ?? []).sorted()
      for (older, newer) in zip(ids, ids.dropFirst()) {
        guard let end = ends[older] else {
          found.append(violation("\(older) and \(newer) are both live with the key '\(name)'"))
          continue
        }
        if end > newer {
          found.append(
            violation("\(newer) was created with the key '\(name)' while \(older) was live"))
        }
      }
    }
    return found
  }
}

extension Observation.Event {
  /// Whether the event reports the end of an execution.
  var isEnd: Bool {
    switch name {
    case "execution.completed", "execution.failed", "execution.timeout", "execution.cancelled",
      "execution.expired":
      cause != .none
    default: false
    }
  }

  var endState: History.State? {
    isEnd ? History.State(rawValue: String(name.dropFirst("execution.".count))) : nil
  }
}

import Definitions
package import Units

/// The order of a flow's joint log. It has one entry for each log chunk of the flow's parent and of
/// every execution below it, in the order in which the cluster stored them.
///
/// The entries use the keys of the parent's log under attempt 0, which no attempt has, so they are
/// deleted with that log.
package enum JointLogIndex {
  package struct Entry: Sendable {
    package var chunk: JointLogCursor
    /// The size of the chunk's record.
    package var bytes = 0
    /// The name of the part, relative to the flow's parent.
    package var part = ""
    /// The jobs of the part and of the executions between it and the flow's parent.
    package var jobs: [RecordID] = []

    func encoded() -> Bytes {
      var record = RecordWriter(capacity: 48 + part.utf8.count)
      record.byte(2)
      chunk.write(to: &record)
      record.number(bytes)
      record.text(part)
      record.numbers(jobs.map(\.rawValue))
      return record.bytes
    }

    package static func decode(_ bytes: Bytes) -> Entry? {
      var record = RecordReader(bytes)
      guard record.byte() == 2 else { return nil }
      let entry = Entry(
        chunk: JointLogCursor(from: &record), bytes: record.count(), part: record.text(),
        jobs: record.numbers().map { RecordID($0) })
      return record.isDamaged ? nil : entry
    }
  }

  /// The indexes that list a log chunk.
  package struct Listing: OptionSet, Sendable {
    package let rawValue: UInt8

    /// The index of the execution's own flow.
    package static let own = Listing(rawValue: 1)
    /// The indexes of all flows above the execution.
    package static let enclosing = Listing(rawValue: 2)

    package init(rawValue: UInt8) { self.rawValue = rawValue }
  }

  /// The key of a marker that exists if the index lists every chunk of the joint log.
  package static func completeKey(of run: RecordID) -> Bytes {
    Keys.log(run, attempt: 0, offset: 0)
  }
}

extension FlowMember {
  /// The member's name in a joint log. Children are numbered, because many may run the same job.
  package func partName(at index: Int) -> String {
    let label = label
    return kind == .children || label.isEmpty ? "\(label)#\(index + 1)" : label
  }
}

extension [FlowMember] {
  fileprivate var hasExecutions: Bool {
    contains { $0.execution != .none || $0.inner.hasExecutions }
  }
}

extension StateMachine {
  /// Marks the index of a new flow as complete, unless its parent or its members have run before.
  func openJointLog(of id: RecordID, plan: [FlowMember], _ output: inout ApplyOutput) {
    guard version.follows(settled: .jointLogs), !plan.hasExecutions,
      executions.slot(of: id).map({ executions[$0].attempt }) ?? 0 == 0
    else { return }
    output.put(JointLogIndex.completeKey(of: id), [0])
  }

  /// Adds a new log chunk to the joint logs of the execution's own flow and of all flows above it.
  mutating func addToJointLogs(
    chunkAt offset: UInt64, bytes: Int, of slot: Int32, _ output: inout ApplyOutput
  ) -> JointLogIndex.Listing {
    guard version.follows(settled: .jointLogs), !flows.isEmpty else { return [] }
    let id = executions[slot].id
    var (options, listing) = (executions[slot].options.flow, JointLogIndex.Listing())
    guard flows[id] != nil || options?.memberIndex != nil else { return [] }
    let sequence = entry.nextID().rawValue
    var item = JointLogIndex.Entry(
      chunk: JointLogCursor(execution: id, attempt: executions[slot].attempt, offset: offset),
      bytes: bytes)
    func add(to run: RecordID) {
      output.insert(Keys.log(run, attempt: 0, offset: sequence), item.encoded())
      output.leaderEffects.append(.logAppended(execution: run, attempt: 0))
    }
    if flows[id] != nil {
      add(to: id)
      listing.insert(.own)
    }
    var job = jobs[job: executions[slot].job].id
    while let run = options?.parent, let index = options?.memberIndex, let flow = flows[run] {
      let name = flow.members[index].partName(at: index)
      item.part = item.part.isEmpty ? name : "\(name)/\(item.part)"
      if !item.jobs.contains(job) { item.jobs.append(job) }
      if !flow.progress.isDeleted {
        add(to: run)
        // A retention step may have read the keys of this ended parent, and would miss the new one.
        if executions.slot(of: run) == nil, ledger.isOpen { ledger.advanceRevision() }
      }
      listing.insert(.enclosing)
      (options, job) = (flow.source.options, flow.source.job)
    }
    return listing
  }
}

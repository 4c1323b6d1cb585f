internal import Conversion
internal import Journal
internal import Messages
internal import Queries
internal import Raft
internal import Replica
internal import StateMachine
package import Storage
package import Units

/// Applies log entries to a store that no node is using, and converts an earlier release's state on the
/// way. A failure leaves the store half changed, so it must be a copy.
package struct StoreReplay {
  private var converter: Converter
  private var output = ApplyOutput(wantsAnswers: false)

  var machine: StateMachine { converter.machine }

  init(_ machine: consuming StateMachine) { converter = Converter(machine) }

  /// Converts the closed store in `directory`, and returns the timestamp of the last batch.
  ///
  /// - Parameter configurations: The encoded `StoredConfigurations` up to `last`.
  package static func convert(
    _ directory: String, through last: LogIndex, configurations: Bytes,
    log: LogWriter
  ) throws(RecoveryFailure) -> Instant {
    let store = try onDisk { () throws(StorageError) in try StateStore(directory: directory) }
    var replay = StoreReplay(try StoredState.load(store))
    try replay.apply(through: last, to: store) { first throws(StorageError) in
      try blocking { log.read(from: first, through: last, maxBytes: 8 << 20, completion: $0) }
    }
    var batch = StateBatch()
    batch.put(StoredConfigurations.key, configurations)
    batch.put(Keys.meta, replay.machine.metaRecord())
    try onDisk { () throws(StorageError) in
      try store.write(batch)
      try store.flush()
    }
    return replay.machine.time
  }

  /// Applies the entries up to and including `last`, and writes their changes.
  mutating func apply(
    through last: LogIndex, to store: borrowing StateStore,
    progress: RecoveryProgress = { _, _ in },
    read: (LogIndex) throws(StorageError) -> [JournalEntry]
  ) throws(RecoveryFailure) {
    let first = machine.index
    while machine.index < last {
      let next = machine.index.next()
      try apply(try onDisk { () throws(StorageError) in try read(next) }, to: store)
      progress(UInt64(machine.index.distance(from: first)), UInt64(last.distance(from: first)))
    }
    guard let difference = converter.difference else { return }
    throw RecoveryFailure(
      .data, "cannot convert the data of an earlier release: \(difference)",
      advice: """
        start all nodes once with release 0.6.0, wait until they have raised the machine version, and \
        then upgrade again; the data was not changed
        """)
  }

  /// Moves the state to a new log, which continues after `position`. An earlier release's state gets a
  /// barrier there, so that the migrations use no ID that the old cluster may have issued.
  mutating func continueLog(at position: LogPosition, _ store: borrowing StateStore)
    throws(RecoveryFailure)
  {
    guard machine.version < StateMachine.oldestVersion else {
      return converter.machine.continueLog(at: position.index, position.term)
    }
    converter.machine.continueLog(at: position.index.previous(), position.term)
    let barrier = JournalEntry(
      term: position.term, index: position.index, kind: EntryKind.command.rawValue,
      payload: CommandBatch.barrier(after: machine.time))
    try apply([barrier], to: store)
  }

  private mutating func apply(_ entries: [JournalEntry], to store: borrowing StateStore)
    throws(RecoveryFailure)
  {
    var batch = StateBatch()
    for entry in entries {
      guard let kind = EntryKind(rawValue: entry.kind) else {
        throw RecoveryFailure(
          .data,
          "log entry \(entry.index) has kind \(entry.kind), which this release does not support",
          advice: "use a newer release")
      }
      converter.apply(
        index: entry.index, term: entry.term, batch: kind == .command ? entry.payload : nil,
        into: &output)
      if let unknown = output.unknown {
        throw RecoveryFailure(
          .data,
          """
          log entry \(entry.index) uses \(unknown), but this program (release \(Release.version)) only \
          supports machine versions up to \(machine.knownVersion)
          """,
          advice: "use \(unknown.remedy); nothing was changed")
      }
      for change in output.changes {
        if let value = change.value {
          batch.put(change.key, value)
        } else {
          batch.delete(change.key)
        }
      }
      output.removeAll()
    }
    try onDisk { () throws(StorageError) in try store.write(batch) }
  }
}

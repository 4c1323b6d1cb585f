import Queries
public import StateMachine
public import Units

extension ReleasedLog.Entry {
  public func apply(to machine: inout StateMachine, into output: inout ApplyOutput) {
    if let batch {
      machine.apply(index: index, term: term, batch: batch, into: &output)
    } else {
      machine.advance(index: index, term: term)
    }
  }
}

extension ReleasedLog {
  /// Applies the log under this build, and returns how the results differ from the recorded ones.
  ///
  /// The state is stored and loaded again eight times on the way, since a restart must change
  /// nothing.
  ///
  /// - Parameter start: the records to begin with, if this build cannot apply the first entries.
  public func replay(from start: [Bytes: Bytes] = [:], adding coverage: inout Coverage) throws
    -> [String]
  {
    var store = start
    var machine = try ReleasedLog.load(store)
    let entries = entries.filter { $0.index > machine.index }
    var output = ApplyOutput(wantsAnswers: true)
    var loaded = LogIndex.zero
    var found: [String] = []
    let duration = max(1, entries.count / 8)
    for (index, entry) in entries.enumerated() {
      let kinds = ReleasedLog.kinds(in: entry.batch)
      let operations = machine.operations.running
      output.removeAll()
      entry.apply(to: &machine, into: &output)
      coverage.add(kinds, output, operations: operations, machine)
      if let difference = ReleasedLog.difference(entry, kinds, machine, output) {
        found.append("loaded last after entry \(loaded): \(difference)")
        // Every later digest would differ too.
        if machine.digest != entry.digest || found.count == 10 { return found }
      }
      // The other records are for queries only.
      for change in output.changes where change.key[0] < Keys.decisions.upper[0] {
        store[change.key] = change.value
      }
      guard index % duration == duration - 1 || index == entries.count - 1 else { continue }
      store[Keys.meta] = machine.metaRecord()
      machine = try ReleasedLog.load(store)
      loaded = entry.index
      guard machine.digest == entry.digest else {
        return found + ["the state that is loaded after entry \(loaded) has another digest"]
      }
    }
    return found
  }

  /// How the results of an entry differ from the recorded ones; nil if they do not.
  private static func difference(
    _ entry: Entry, _ kinds: [CommandKind], _ machine: StateMachine, _ output: ApplyOutput
  ) -> String? {
    let isSameState = machine.digest == entry.digest
    let isSameAnswer =
      OutcomeRecord.hash(output.outcomes, of: kinds, at: machine.version) == entry.outcomes
    if isSameState && isSameAnswer { return nil }
    let what =
      !isSameState && !isSameAnswer ? "state and answers" : isSameState ? "answers" : "state"
    let outcomes = output.outcomes.prefix(20).map { "\n  \(OutcomeRecord.text($0))" }.joined()
    return "entry \(entry.index) (\(entry.commands)), machine version \(machine.version): "
      + "other \(what) than released; now:\(outcomes)"
  }

  public static func load(_ store: [Bytes: Bytes]) throws -> StateMachine {
    var loader = StateMachine.Loader()
    for key in store.keys.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
      try loader.add(key, store[key] ?? [])
    }
    return try loader.finish()
  }
}

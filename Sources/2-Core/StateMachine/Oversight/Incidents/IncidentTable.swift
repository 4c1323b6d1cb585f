import Definitions
import Messages
package import Units

/// The stored incidents. An incident or a thread exists for as long as a source refers to it.
package struct IncidentTable: Sendable {
  private enum Part: UInt64 {
    case source, incident, thread
  }

  /// Maps the key of an incident or a thread to sources.
  package struct Index: Sendable {
    private var members: [UInt64: Set<RecordID>] = [:]

    package subscript(key: UInt64) -> Set<RecordID> { members[key] ?? [] }

    /// Returns the keys that have lost their last source, in ascending order.
    fileprivate mutating func move(_ id: RecordID, from old: [UInt64], to new: [UInt64]) -> [UInt64]
    {
      for key in new where key != 0 { members[key, default: []].insert(id) }
      let left = Set(old).subtracting(new).sorted()
      for key in left { members[key]?.remove(id) }
      let emptied = left.filter { members[$0]?.isEmpty == true }
      for key in emptied { members[key] = nil }
      return emptied
    }
  }

  package private(set) var sources: [RecordID: AlertSource] = [:]
  package private(set) var states: [UInt64: IncidentState] = [:]
  package private(set) var threads: [UInt64: AlertThread] = [:]

  // The following fields are derived from the sources.
  package private(set) var byIncident = Index()
  private var byThread = Index()
  package private(set) var heldByThread = Index()
  package private(set) var unresolvedByThread = Index()
  package private(set) var openFindings: [RecordID: ClusterFinding] = [:]
  /// The sources that have been checked since the leader's last decision about them.
  package private(set) var undecided: Set<RecordID> = []

  /// Stores a source, and returns the threads whose last unresolved problem has thereby ended.
  package mutating func set(
    _ source: AlertSource, of id: RecordID, at time: Instant, _ output: inout ApplyOutput
  )
    -> [UInt64]
  {
    let isEmpty = source.open.isEmpty && source.deliveries.isEmpty && source.facts.isEmpty
    guard sources[id] != (isEmpty ? nil : source) else { return [] }
    if isEmpty {
      output.delete(Self.key(.source, id.rawValue))
    } else {
      output.put(Self.key(.source, id.rawValue), Self.encode(source.write))
    }
    for incident in source.incidents where states[incident.key] == nil {
      set(IncidentState(id: incident, start: time), &output)
    }
    let emptied = store(source, of: id)
    if isEmpty { sources[id] = nil }
    for key in emptied.incidents {
      states[key] = nil
      output.delete(Self.key(.incident, key))
    }
    for key in emptied.threads {
      threads[key] = nil
      output.delete(Self.key(.thread, key))
    }
    return emptied.resolved
  }

  package mutating func set(_ state: IncidentState, _ output: inout ApplyOutput) {
    guard states.updateValue(state, forKey: state.id.key) != state else { return }
    output.put(Self.key(.incident, state.id.key), Self.encode(state.write))
  }

  package mutating func set(_ thread: AlertThread, key: UInt64, _ output: inout ApplyOutput) {
    guard threads.updateValue(thread, forKey: key) != thread else { return }
    output.put(Self.key(.thread, key), Self.encode(thread.write))
  }

  /// Changes a thread if it exists.
  mutating func update(
    thread key: UInt64, _ output: inout ApplyOutput, _ change: (inout AlertThread) -> Void
  ) {
    guard var thread = threads[key] else { return }
    change(&thread)
    set(thread, key: key, &output)
  }

  private mutating func store(_ new: AlertSource, of id: RecordID)
    -> (incidents: [UInt64], threads: [UInt64], resolved: [UInt64])
  {
    let old = sources.updateValue(new, forKey: id) ?? AlertSource()
    openFindings[id] = new.open.isEmpty ? nil : new.finding
    undecided.remove(id)
    if new.facts.contains(where: { $0.kind == .checked }) { undecided.insert(id) }
    _ = heldByThread.move(
      id, from: old.deliveries.filter(\.isHeld).map(\.thread),
      to: new.deliveries.filter(\.isHeld).map(\.thread))
    return (
      byIncident.move(id, from: old.incidents.map(\.key), to: new.incidents.map(\.key)),
      byThread.move(id, from: old.deliveries.map(\.thread), to: new.deliveries.map(\.thread)),
      unresolvedByThread.move(
        id, from: old.deliveries.filter(\.isUnresolved).map(\.thread),
        to: new.deliveries.filter(\.isUnresolved).map(\.thread))
    )
  }

  // MARK: Records

  private static func key(_ part: Part, _ number: UInt64) -> Bytes {
    Keys.key(.incident, part.rawValue, number)
  }

  static func encode(_ write: (inout RecordWriter) -> Void) -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    write(&record)
    return record.bytes
  }

  mutating func load(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    var record = RecordReader(value)
    guard let (part, number) = key.numbers(), record.byte() == 1 else { return false }
    switch Part(rawValue: part) {
    case .source: _ = store(AlertSource(from: &record), of: RecordID(number))
    case .incident: states[number] = IncidentState(from: &record)
    case .thread: threads[number] = AlertThread(from: &record)
    case nil: return false
    }
    return !record.isDamaged
  }

  var memoryLines: [String] {
    var lines = sources.map { "alert source \($0.rawValue) \(Hash128(of: Self.encode($1.write)))" }
    lines += states.map { "incident \($0) \($1) \(byIncident[$0].count)" }
    for (key, thread) in threads {
      let counts = [byThread, heldByThread, unresolvedByThread].map { $0[key].count }
      lines.append("alert thread \(key) \(thread) \(counts)")
    }
    return lines.sorted()
  }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for (id, var source) in sources.sorted(by: { $0.key < $1.key }) {
      for index in source.deliveries.indices {
        rewind.clamp(&source.deliveries[index].sent)
        rewind.clamp(&source.deliveries[index].ended)
      }
      if var recovery = source.recovery {
        rewind.clamp(&recovery.time)
        rewind.clamp(&recovery.firstTime)
        rewind.clamp(&recovery.lastSuccessTime)
        source.recovery = recovery
      }
      _ = set(source, of: id, at: rewind.to, &output)
    }
    for var state in states.values.sorted(by: { $0.id.key < $1.id.key }) {
      rewind.clamp(&state.start)
      if let time = state.acknowledgement?.time {
        state.acknowledgement?.time = min(time, rewind.to)
      }
      set(state, &output)
    }
    for key in threads.keys.sorted() {
      update(thread: key, &output) {
        rewind.clamp(&$0.lastMessage)
        rewind.clamp(&$0.resolved)
      }
    }
  }
}

import Conversion
import Messages
import Queries
import Raft
import Replica
import StateMachine
import Units

/// A state machine outside the cluster that applies each committed entry once. No fault affects it,
/// so it shows the exact order of all commands and their effects, including those whose responses
/// were lost.
struct LogFollower {
  /// A command that has succeeded.
  struct Accepted {
    var kind: CommandKind
    var principal: String
    var body: Bytes
  }

  struct Entry {
    var index: LogIndex
    var term: Term
    /// Nil if the entry has no commands.
    var batch: Bytes?

    var commands: [CommandBatchReader.Item] {
      guard var reader = batch.flatMap({ CommandBatchReader($0) }) else { return [] }
      var items: [CommandBatchReader.Item] = []
      while let item = reader.next() { items.append(item) }
      return items
    }
  }

  private(set) var machine: StateMachine
  /// The records that were written after the follower started.
  private var store = SimulatedStore()

  init(_ machine: StateMachine) {
    self.machine = machine
    self.machine.knownVersion = SimulatedNode.newestBuild
  }

  mutating func apply(_ entry: Entry, wantsAnswers: Bool = false) -> (
    accepted: [Accepted], output: ApplyOutput
  ) {
    var output = ApplyOutput(wantsAnswers: wantsAnswers)
    guard let batch = entry.batch else {
      machine.advance(index: entry.index, term: entry.term)
      return ([], output)
    }
    if machine.needsConversion(toApply: batch) {
      var converter = Converter(machine)
      converter.apply(index: entry.index, term: entry.term, batch: batch, into: &output)
      machine = converter.machine
    } else {
      machine.apply(index: entry.index, term: entry.term, batch: batch, into: &output)
    }
    store.write(unsorted: Array(output.changes))
    let accepted = zip(entry.commands, output.outcomes).compactMap { item, outcome -> Accepted? in
      guard case .success = outcome, let kind = CommandKind(rawValue: item.kind) else { return nil }
      return Accepted(
        kind: kind, principal: String(decoding: item.principal, as: UTF8.self),
        body: Bytes(item.body))
    }
    return (accepted, output)
  }

  /// Applies a command in an entry of its own, as the only node of a cluster would.
  mutating func apply(_ command: Command, at time: Instant, term: Term) -> ApplyOutput {
    var batch = CommandBatch()
    batch.append(command)
    batch.stamp(time: max(time, machine.time + .microseconds(1)), seed: machine.index.rawValue)
    let entry = Entry(index: machine.index.next(), term: term, batch: batch.bytes)
    return apply(entry, wantsAnswers: true).output
  }

  /// Rebuilds the machine from its records. The follower must have applied the whole log.
  mutating func reload(with mutations: StateMutations) throws {
    store.write([Change(key: Keys.meta, value: machine.metaRecord(), isFresh: false)], [])
    machine = try store.load(knows: machine.knownVersion)
    machine.mutations = mutations
  }

  // MARK: Reading

  /// Returns nil if the query fails.
  func answer(_ kind: QueryKind, _ request: some WireMessage) -> Bytes? {
    answer(Query(kind, request.encoded()))
  }

  func answer(_ query: Query) -> Bytes? { answer(machine.begin(query)) }

  func answer(_ first: QueryStep) -> Bytes? {
    var step = first
    while case .read(let reads, let run) = step {
      step = run.resume(reads.map { store.read($0).records })
    }
    guard case .answer(let bytes) = step else { return nil }
    return bytes
  }

  func execution(_ id: RecordID) -> Execution? {
    answer(.getExecution, GetExecutionRequest(execution: id.text)).flatMap {
      try? Execution(decoding: $0)
    }
  }

  func lease(of grant: Grant) -> Lease? {
    let values = grant.payloadReads.map { store.read(.get($0)).records.first?.value }
    return try? Lease(decoding: Rendering.lease(grant, values))
  }

  func records(_ kind: Keys.Kind) -> [StoreRecord] {
    store.read(.scan(Keys.all(kind), reversed: false, limit: 1 << 20, bytes: 1 << 30)).records
  }
}

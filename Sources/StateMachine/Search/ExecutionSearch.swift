import Messages
import Units

/// Finds the executions that match a filter, in the order of their ids. It merges the sources of a
/// `SearchPlan`, and reads of each execution only the records that decide whether it matches.
struct ExecutionSearch: Sendable {
  /// What the caller wants.
  struct Goal: Sendable {
    var maximum: Int
    /// The records that each match needs to have.
    var parts: Candidate.Parts = []
    var finish: @Sendable (Result) -> QueryStep
  }

  struct Result: Sendable {
    var matches: [Candidate] = []
    /// Another search continues behind this id; `none` if there is nothing left.
    var next = RecordID.none
    var examined = 0
  }

  private let filter: ExecutionFilter
  private let isDescending: Bool
  private let time: Instant
  private let goal: Goal
  private var sources: [SearchSource]
  private var live: ArraySlice<Candidate>
  private let isLiveComplete: Bool
  /// Candidates that wait for their records, in order.
  private var open: [Candidate] = []
  /// The last id that was taken from the sources.
  private var taken = RecordID.none
  private var result = Result()
  private var rounds = 0

  /// Candidates in a round, once the first ones have not sufficed. Reading them keeps a processor for
  /// about half a millisecond, and a write that needs it may have to wait that long.
  private static let batch = 64
  private static let maxInFirstBatch = 1_024
  /// No batch starts beyond these bounds, so that a filter without an index costs a call about as much
  /// as ten pages.
  static let maxExamined = 8_192
  private static let maxRounds = 256

  init(_ plan: SearchPlan, _ sources: [SearchSource], _ goal: Goal) {
    filter = plan.filter
    isDescending = plan.isDescending
    time = plan.time
    live = plan.live[...]
    isLiveComplete = plan.isLiveComplete
    self.sources = sources
    self.goal = goal
  }

  private var room: Int { goal.maximum - result.matches.count }

  /// One more than is wanted shows whether there is another page.
  private var batchSize: Int {
    result.examined == 0 ? min(room + 1, ExecutionSearch.maxInFirstBatch) : ExecutionSearch.batch
  }

  private var isExhausted: Bool {
    open.isEmpty && live.isEmpty && isLiveComplete && sources.allSatisfy(\.isExhausted)
  }

  mutating func advance() -> QueryStep {
    while true {
      let wanted = settle()
      if isExhausted { return finish(.none) }
      if room == 0 { return finish(result.matches.last?.id ?? taken) }
      if !open.isEmpty { return readParts(wanted) }
      // Behind the last live execution that was taken from memory there may be others.
      if live.isEmpty && !isLiveComplete { return finish(taken) }
      if result.examined >= ExecutionSearch.maxExamined || rounds >= ExecutionSearch.maxRounds,
        taken != .none
      {
        return finish(taken)
      }
      if sources.contains(where: \.needsRead) { return readSources() }
      takeBatch()
    }
  }

  private mutating func finish(_ next: RecordID) -> QueryStep {
    result.next = next
    return goal.finish(result)
  }

  /// Drops the open candidates that do not match, and accepts those at the front that are complete.
  /// - Returns: the records that the first open candidates need, as far as they may be wanted.
  private mutating func settle() -> [Candidate.Parts] {
    var (left, wanted) = ([Candidate](), [Candidate.Parts]())
    var certain = 0
    let deciding = filter.parts
    for candidate in open {
      let verdict = filter.verdict(candidate)
      if verdict == false { continue }
      if verdict == true, left.isEmpty, room > 0, candidate.parts.isSuperset(of: goal.parts) {
        result.matches.append(candidate)
        continue
      }
      left.append(candidate)
      guard certain < room else { continue }
      if verdict == true { certain += 1 }
      // The request may narrow the state even if the filter does not.
      let parts = candidate.state == nil ? deciding.union(.state) : deciding
      wanted.append(verdict == true ? goal.parts : parts)
    }
    open = left
    return wanted
  }

  private mutating func takeBatch() {
    let size = batchSize
    while open.count < size, !live.isEmpty || isLiveComplete, !sources.contains(where: \.needsRead)
    {
      let heads = sources.lazy.compactMap(\.candidates.first?.id)
      var id = isDescending ? heads.max() : heads.min()
      if let own = live.first?.id, id.map({ isDescending ? own > $0 : own < $0 }) ?? true {
        id = own
      }
      guard let id else { return }
      // Several sources may name an execution. Memory knows most about it, and for that instant.
      var candidate = live.first?.id == id ? live.removeFirst() : nil
      for index in sources.indices where sources[index].candidates.first?.id == id {
        let other = sources[index].candidates.removeFirst()
        if candidate == nil { candidate = other }
      }
      taken = id
      result.examined += 1
      if let candidate { open.append(candidate) }
    }
  }

  // MARK: Reading

  private func round(
    _ reads: [StoreRead], _ add: @escaping @Sendable (inout ExecutionSearch, QueryRun.Found) -> Void
  ) -> QueryStep {
    .read(
      reads,
      QueryRun { found in
        var search = self
        search.rounds += 1
        add(&search, found)
        return search.advance()
      })
  }

  private func readSources() -> QueryStep {
    let places = sources.indices.filter { sources[$0].needsRead }
    // Sixty alternatives must not read sixty batches.
    let limit = max(16, batchSize / max(1, places.count / 2))
    return round(places.map { sources[$0].read(limit: limit, isDescending: isDescending) }) {
      search, found in
      for (index, records) in zip(places, found) {
        search.sources[index].add(records, limit: limit, isDescending: isDescending, at: time)
      }
    }
  }

  private func readParts(_ wanted: [Candidate.Parts]) -> QueryStep {
    let reads = zip(open, wanted).map { $0.reads(for: $1) }
    guard reads.first?.isEmpty == false else {
      return .failure(
        Failure(.internal, .internalError, "the records of \(open[0].id) decide no filter"))
    }
    return round(reads.flatMap(\.self)) { search, found in
      var rest = found[...]
      for index in wanted.indices {
        search.open[index].add(
          rest.prefix(reads[index].count).joined(), for: wanted[index], at: time)
        rest = rest.dropFirst(reads[index].count)
      }
    }
  }
}

import Messages
package import Units

/// Finds the executions that match a filter, in id order. It merges the sources of a `SearchPlan`,
/// and for each execution reads only the records that decide whether it matches.
package struct ExecutionSearch: Sendable {
  /// What the caller needs from the search, and the function that receives the result.
  package struct Goal: Sendable {
    package var maximum: Int
    /// The records that must be read for each match.
    package var parts: Candidate.Parts = []
    package var finish: @Sendable (Result) -> QueryStep

    package init(
      maximum: Int, parts: Candidate.Parts = [], finish: @escaping @Sendable (Result) -> QueryStep
    ) {
      self.maximum = maximum
      self.parts = parts
      self.finish = finish
    }
  }

  package struct Result: Sendable {
    package var matches: [Candidate] = []
    /// The id after which a further search continues, or `none` if nothing is left.
    package var next = RecordID.none
    var examined = 0
  }

  private let filter: ExecutionFilter
  private let isDescending: Bool
  private let time: Instant
  private let goal: Goal
  private var sources: [SearchSource]
  private var live: ArraySlice<Candidate>
  private let isLiveComplete: Bool
  /// The candidates that are waiting for their records, in search order.
  private var open: [Candidate] = []
  /// The last id that was taken from the sources.
  private var taken = RecordID.none
  private var result = Result()
  private var rounds = 0

  /// The number of candidates per round after the first. Reading them occupies a processor for
  /// about half a millisecond, and a write that needs the processor may have to wait that long.
  private static let batch = 64
  private static let maxInFirstBatch = 1_024
  /// No new batch starts beyond these limits. A call with an unindexed filter therefore costs about
  /// as much as ten pages.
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

  /// The first batch has one candidate more than needed, which shows whether there is another page.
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
      // Stop here, because more live executions may follow the last one that was taken from memory.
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

  /// Drops the open candidates that do not match, and accepts the complete ones at the front.
  /// - Returns: the records to read for each of the first open candidates, for as many candidates
  ///   as the caller may still need.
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
      // Read the state too, because the request may restrict it even if the filter expression does
      // not.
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
      // Several sources may list the same execution. Prefer the candidate from memory, which has
      // the most information about the execution at that moment.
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
    let indexes = sources.indices.filter { sources[$0].needsRead }
    // Share the batch among the sources, so that a filter with sixty alternatives does not read
    // sixty batches.
    let limit = max(16, batchSize / max(1, indexes.count / 2))
    return round(indexes.map { sources[$0].read(limit: limit, isDescending: isDescending) }) {
      search, found in
      for (index, records) in zip(indexes, found) {
        search.sources[index].add(records, limit: limit, isDescending: isDescending, at: time)
      }
    }
  }

  private func readParts(_ wanted: [Candidate.Parts]) -> QueryStep {
    let reads = zip(open, wanted).map { $0.reads(for: $1) }
    guard reads.first?.isEmpty == false else {
      return .failure(
        Failure(
          .internal, .internalError,
          """
          cannot evaluate the filter for execution \(open[0].id), although all of its records \
          were read
          """))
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

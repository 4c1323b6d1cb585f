import Definitions
package import Units

/// The events that arrived while their coalescing listener had a live execution for their key.
struct CoalescedEvents: Sendable {
  /// The input of the next execution for one key.
  struct Run: Sendable {
    var newest: EventRecord
    var isReplay: Bool
    var count: UInt64 = 1
    /// The first and the last principal that published or replayed one of the events, if an
    /// approval may need them.
    var requesters: [String] = []
  }

  static let maxBytes = 64 << 20
  /// The beginning of the deduplication key of a coalescing listener's execution.
  static let keyPrefix = "event:"

  /// Keyed by the live execution that each run is waiting for.
  private var runs = PartitionedDictionary<RecordID, Run>()
  private(set) var bytes = 0

  subscript(holder: RecordID) -> Run? {
    get { runs.count == 0 ? nil : runs[holder] }
    set {
      bytes += (newValue?.newest.memorySize ?? 0) - (runs[holder]?.newest.memorySize ?? 0)
      runs[holder] = newValue
    }
  }

  var memoryLines: [String] {
    runs.all().map { "coalesced \($0.key) \(Hash128(of: $0.value.encoded())) of \(bytes)" }.sorted()
  }
}

extension CoalescedEvents.Run {
  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 128 + newest.payload.count)
    record.byte(1)
    record.number(newest.offset)
    record.blob(newest.encoded())
    record.flag(isReplay)
    record.number(count)
    if !requesters.isEmpty { record.texts(requesters) }
    return record.bytes
  }

  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1, let event = EventRecord(offset: record.number(), record.blob()) else {
      return nil
    }
    self.init(newest: event, isReplay: record.flag(), count: record.number())
    if !record.isAtEnd { requesters = record.texts() }
    if record.isDamaged { return nil }
  }
}

extension StateMachine {
  /// Keeps an event for the run that follows `holder`. Returns false if that would exceed the size
  /// limit.
  mutating func coalesce(
    _ event: EventRecord, isReplay: Bool, by requester: String, behind holder: RecordID,
    _ output: inout ApplyOutput
  ) -> Bool {
    let before = coalesced[holder]
    var run = CoalescedEvents.Run(newest: event, isReplay: isReplay)
    if let before {
      // A replayed event must not replace a newer one.
      if before.newest.offset >= event.offset { run = before }
      (run.count, run.requesters) = (before.count + 1, before.requesters)
    }
    if !requester.isEmpty, !run.requesters.contains(requester) {
      run.requesters = run.requesters.prefix(1) + [requester]
    }
    let growth = run.newest.memorySize - (before?.newest.memorySize ?? 0)
    guard coalesced.bytes + growth <= CoalescedEvents.maxBytes else { return false }
    coalesced[holder] = run
    output.put(Keys.key(.coalescedRun, holder), run.encoded())
    holdChain(of: run.newest)
    if let before { releaseChain(of: before.newest) }
    return true
  }

  /// Creates the run that was waiting for an execution to end. Like a retry, the run replaces the
  /// ended execution, so it is not lost to a full queue or a disabled module.
  mutating func startCoalesced(after ended: LiveExecution, _ output: inout ApplyOutput) {
    guard let run = coalesced[ended.id] else { return }
    coalesced[ended.id] = nil
    output.delete(Keys.key(.coalescedRun, ended.id))
    if jobs[job: ended.job].deletion.allowsRetries {
      var new = execution(of: ended.job, for: run.newest, isReplay: run.isReplay, count: run.count)
      new.otherRequesters += run.requesters
      createExecution(new, &output)
    }
    releaseChain(of: run.newest)
  }

  mutating func loadCoalesced(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    guard let holder = key.number(), let run = CoalescedEvents.Run(value) else { return false }
    coalesced[RecordID(holder)] = run
    roots.hold(for: run.newest)
    return true
  }
}

extension RequeueSource {
  /// The hash of the job and the deduplication key, if the source is a coalescing listener's execution.
  package var coalescingKey: Hash128? {
    guard cause?.event ?? .none != .none, dedupKey.utf8.starts(with: CoalescedEvents.keyPrefix.utf8)
    else { return nil }
    return Hash128(of: Bytes(dedupKey.utf8), seed: job.rawValue)
  }
}

extension StateMachine {
  func checkNotSuperseded(_ source: RequeueSource) throws(Refusal) {
    guard version.follows(settled: .supersededEvents), let key = source.coalescingKey,
      let holder = dedup[key]
    else { return }
    for id in [holder] + (successors[key].map(Array.init) ?? [])
    where coalesced[id] != nil || parentExecution(of: id)?.chain.isEmpty == false {
      throw .superseded(source.execution, by: id)
    }
  }
}

import Definitions
package import Units

/// Separates the waiting flows of one job, so that a paused queue holds back only its own flows and
/// urgent flows begin first. Before machine version 10, a job has only one line.
struct FlowLine: Sendable, Hashable {
  var priority: UInt8 = 0
  var queue = ""
  /// A hash of what else decides whether the flow may begin.
  var variant: UInt64 = 0
  /// The `HeldLimits.key` for which the flow has had to step aside, or 0.
  var key: UInt64 = 0
}

/// The live flows, keyed by the id of the parent. Every change goes through a method that also
/// writes the changed record.
package struct FlowTable: Sendable {
  /// The memory limit for all flows. Apply cannot read the store, so the payloads that later
  /// members need must stay in memory.
  static let maxBytes = 512 << 20
  private static let bytesPerFlow = 512
  private static let bytesPerMember = 192

  /// The flows of one line that wait to begin, oldest first.
  private struct Line: Sendable {
    var flows = TimerHeap()
    var count = 0
  }

  package private(set) var all: [RecordID: Flow] = [:]
  private(set) var bytes = 0
  private var agenda = TimerHeap()
  /// The lines by job and `FlowLine.key`.
  private var lines: [RecordID: [UInt64: [FlowLine: Line]]] = [:]
  /// The keys in `lines`, except for those that are known to be full. This set only saves work.
  var openKeys: [RecordID: Set<UInt64>] = [:]
  /// Maps a job to its runs of steps or hosts that have begun.
  private(set) var begun: [RecordID: Set<RecordID>] = [:]
  /// Maps a disabled or frozen job to the flows that it holds back.
  private(set) var paused: [RecordID: Set<RecordID>] = [:]
  /// Maps a job to the number of its flows of steps that have begun.
  private(set) var running: [RecordID: Int] = [:]
  /// Like `running`, but counts every parent whose steps, hosts, items or children are in progress.
  package private(set) var inProgress: [RecordID: Int] = [:]
  var results = ResultStores()
  package var departed = DepartedHosts()
  package var leftOut = LeftOutHosts()
  /// The deleted jobs whose executions have changed in this entry. It is empty between entries.
  var deletedJobs: Set<RecordID> = []

  @inline(__always) package var isEmpty: Bool { all.isEmpty }
  var soonest: Instant? { agenda.soonest }
  var jobsWithLines: [RecordID] { lines.keys.sorted() }

  package subscript(id: RecordID) -> Flow? { all[id] }

  func hasLine(_ job: RecordID) -> Bool { lines[job] != nil }

  package func queuedCount(of job: RecordID) -> Int {
    lines[job]?.values.flatMap(\.values).reduce(0) { $0 + $1.count } ?? 0
  }

  func hasRoom(for size: FlowSize) -> Bool { bytes + Self.cost(size) <= Self.maxBytes }

  private static func cost(_ size: FlowSize) -> Int { size.bytes + size.members * bytesPerMember }

  private static func cost(_ source: Flow.Source) -> Int {
    bytesPerFlow + source.ownPayload.count + cost(source.options.plan.size)
  }

  // MARK: Changing

  mutating func put(_ source: Flow.Source, of id: RecordID, _ output: inout ApplyOutput) {
    set(source, of: id)
    output.put(Keys.key(.flow, id), source.encoded())
  }

  mutating func update(
    _ id: RecordID, _ output: inout ApplyOutput, _ change: (inout Flow.Progress) -> Void
  ) {
    guard let before = all[id]?.progress else { return }
    var progress = before
    change(&progress)
    guard progress != before else { return }
    set(progress, of: id)
    output.put(Keys.key(.flowProgress, id), progress.encoded())
  }

  mutating func wake(_ id: RecordID, at time: Instant, _ output: inout ApplyOutput) {
    update(id, &output) { $0.wake = min($0.wake, time) }
  }

  mutating func append(_ member: FlowMember, to id: RecordID, _ output: inout ApplyOutput) {
    guard let index = all[id]?.members.count else { return }
    all[id]?.members.append(member)
    bytes += Self.cost([member].size)
    write(member, index, of: id, &output)
  }

  mutating func update(
    member index: Int, of id: RecordID, _ output: inout ApplyOutput,
    _ change: (inout FlowMember) -> Void
  ) {
    guard var member = all[id]?.members[index] else { return }
    bytes -= Self.cost([member].size)
    change(&member)
    bytes += Self.cost([member].size)
    all[id]?.members[index] = member
    write(member, index, of: id, &output)
  }

  mutating func remove(_ id: RecordID, _ output: inout ApplyOutput) {
    set(Flow.Progress(), of: id)
    guard let flow = all.removeValue(forKey: id) else { return }
    bytes -= Self.cost(flow.source) + Self.cost(flow.members.size)
    output.delete(Keys.key(.flow, id))
    output.delete(Keys.key(.flowProgress, id))
    for index in flow.members.indices {
      output.delete(Keys.key(.flowMember, id.rawValue, UInt64(index)))
    }
  }

  private func write(
    _ member: FlowMember, _ index: Int, of id: RecordID, _ output: inout ApplyOutput
  ) {
    var record = RecordWriter()
    record.byte(1)
    record.member(member)
    output.put(Keys.key(.flowMember, id.rawValue, UInt64(index)), record.bytes)
  }

  private mutating func set(_ source: Flow.Source, of id: RecordID) {
    bytes += Self.cost(source) - (all[id].map { Self.cost($0.source) } ?? 0)
    all[id, default: Flow(source: source)].source = source
  }

  private mutating func set(_ progress: Flow.Progress, of id: RecordID) {
    guard let before = all[id]?.progress, let source = all[id]?.source else { return }
    all[id]?.progress = progress
    if progress.wake != before.wake, progress.wake != .distantFuture {
      agenda.insert(progress.wake, id, 0)
    }
    if progress.pausedBy != before.pausedBy {
      paused[before.pausedBy]?.remove(id)
      if paused[before.pausedBy]?.isEmpty == true { paused[before.pausedBy] = nil }
      if progress.pausedBy != .none { paused[progress.pausedBy, default: []].insert(id) }
    }
    guard progress.stage != before.stage || progress.line != before.line else { return }
    let job = source.job
    if before.stage == .queued {
      let (line, key) = (before.line, before.line.key)
      lines[job]?[key]?[line]?.count -= 1
      if lines[job]?[key]?[line]?.count == 0 { lines[job]?[key]?[line] = nil }
      if lines[job]?[key]?.isEmpty == true {
        lines[job]?[key] = nil
        openKeys[job]?.remove(key)
      }
      if lines[job]?.isEmpty == true { (lines[job], openKeys[job]) = (nil, nil) }
    }
    if progress.stage == .queued {
      let (line, key) = (progress.line, progress.line.key)
      lines[job, default: [:]][key, default: [:]][line, default: Line()].flows.insert(.epoch, id, 0)
      lines[job]?[key]?[line]?.count += 1
      reopenLines(of: job, key: key)
    }
    if source.countsAsRun || source.kind == .hosts {
      if progress.stage == .running {
        begun[job, default: []].insert(id)
      } else {
        begun[job]?.remove(id)
      }
      if begun[job]?.isEmpty == true { begun[job] = nil }
    }
    guard progress.stage != before.stage else { return }
    let change = progress.stage == .running ? 1 : before.stage == .running ? -1 : 0
    func changed(_ count: Int) -> Int? { count + change == 0 ? nil : count + change }
    if source.countsAsRun { running[job] = changed(running[job] ?? 0) }
    inProgress[job] = changed(inProgress[job] ?? 0)
  }

  // MARK: Finding the next flow

  /// Returns the flow that has been due the longest. After this call, `soonest` is exact.
  mutating func firstDue(at time: Instant) -> RecordID? {
    if agenda.needsRebuild(live: all.count) {
      var seen: Set<RecordID> = []
      agenda.rebuild { [all] in all[$0.id]?.progress.wake == $0.when && seen.insert($0.id).inserted
      }
    }
    while let item = agenda.first {
      if all[item.id]?.progress.wake == item.when { return item.when <= time ? item.id : nil }
      agenda.removeFirst()
    }
    return nil
  }

  /// Notes that a key of the job, or any of its keys, may no longer be full.
  mutating func reopenLines(of job: RecordID, key: UInt64? = nil) {
    guard let keys = lines[job]?.keys else { return }
    openKeys[job, default: []].formUnion(key.map { keys.contains($0) ? [$0] : [] } ?? Array(keys))
  }

  /// Returns the first flow of each of the job's lines that have this key, in no particular order.
  mutating func firstInLines(of job: RecordID, key: UInt64) -> [(priority: UInt8, id: RecordID)] {
    var found: [(priority: UInt8, id: RecordID)] = []
    for line in lines[job]?[key].map({ Array($0.keys) }) ?? [] {
      while let id = lines[job]?[key]?[line]?.flows.first?.id {
        if all[id]?.progress.stage == .queued, all[id]?.progress.line == line {
          found.append((line.priority, id))
          break
        }
        lines[job]?[key]?[line]?.flows.removeFirst()
      }
    }
    return found
  }

  // MARK: Loading

  mutating func load(_ kind: Keys.Kind, _ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    var record = RecordReader(value)
    guard record.byte() == 1, let number = key.numbers()?.0 ?? key.number() else { return false }
    let id = RecordID(number)
    switch kind {
    case .departedHost: departed.load(number, &record)
    case .leftOutHosts: leftOut.load(id, &record)
    case .resultStore: results.load(store: id, &record)
    case .resultHolder: results.load(holder: id, &record)
    case .flow:
      var source = Flow.Source(from: &record)
      if !source.isTooLarge, let owner = all[source.options.payloadOwner] {
        source.payload = owner.source.payload
      }
      set(source, of: id)
    case .flowProgress where all[id] != nil: set(Flow.Progress(from: &record), of: id)
    case .flowMember where all[id] != nil:
      let member = record.member()
      all[id]?.members.append(member)
      bytes += Self.cost([member].size)
    default: return false
    }
    return !record.isDamaged
  }

  var memoryLines: [String] {
    let others = results.memoryLines + departed.memoryLines + leftOut.memoryLines
    return all.sorted { $0.key < $1.key }.map { id, flow in
      var record = RecordWriter()
      record.members(flow.members)
      let (job, line) = (flow.source.job, flow.progress.line)
      return "flow \(id) \(Hash128(of: flow.source.encoded() + record.bytes)) \(flow.progress) "
        + "\(lines[job]?[line.key]?[line]?.count ?? 0) \(running[job] ?? 0)"
    } + (bytes == 0 ? [] : ["flow bytes \(bytes)"]) + others
  }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for (id, flow) in all.sorted(by: { $0.key < $1.key }) {
      update(id, &output) {
        if $0.wake != .distantFuture { rewind.clamp(&$0.wake) }
        rewind.clamp(&$0.began)
        rewind.shift(&$0.waveStart)
        rewind.shift(&$0.hostCheck)
      }
      for index in flow.members.indices where flow.members[index].awaySince > rewind.to {
        update(member: index, of: id, &output) { $0.awaySince = rewind.to }
      }
    }
    departed.correct(rewind, &output)
    leftOut.correct(rewind, &output)
  }
}

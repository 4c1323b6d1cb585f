import Units

@testable import Definitions
@testable import StateMachine

/// What clients and workers can observe of a log's entries, and rely on afterwards. The files `*.trace`
/// hold these results as the releases before 0.6.0 gave them, and a conversion must give the same.
///
/// ```
/// file: (CRC32C of each aspect's sorted lines, cut to u16, little-endian) × aspects × entries
/// ```
struct Trace: Sendable {
  enum Aspect: Int, CaseIterable, Sendable {
    /// Which commands were accepted.
    case acceptance
    /// The IDs of the resources and executions that were created or deleted.
    case records
    /// The name, the ID and the offset of each event.
    case events
    /// The leases with their fencing tokens, the executions that ended, and the totals by state.
    case work
    /// The versions and the main values of the definitions and live executions that changed.
    case values
  }

  private static let resources: Set<Keys.Kind> = [
    .job, .schedule, .session, .token, .binding, .module, .consumer, .operation, .freeze, .secret,
    .pool, .calendar, .eventType, .noticeChannel, .issuer, .silence, .deadLetter, .maintenance,
    .delayedEvent, .pendingEvent, .deadEvent, .live,
  ]

  private var existing: Set<Bytes> = []
  private var known: [Bytes: String] = [:]

  /// Describes an entry that `machine` has just applied, with one list for each aspect.
  mutating func lines(of output: ApplyOutput, _ machine: StateMachine) -> [[String]] {
    var (records, events, work) = ([String](), [String](), [String]())
    var values: Set<String> = []
    let acceptance = output.outcomes.enumerated().map { index, outcome in
      if case .success = outcome { "\(index) accepted" } else { "\(index) not accepted" }
    }
    for change in output.changes {
      guard let kind = Keys.Kind(rawValue: change.key[0]) else { continue }
      if let id = RecordReader.KeyReader(change.key).number(),
        let line = Trace.values(of: kind, RecordID(id), machine),
        known.updateValue(line, forKey: change.key) != line
      {
        values.insert("\(kind) \(id) \(line)")
      }
      if kind == .event, let value = change.value, let event = EventRecord(offset: 0, value) {
        // The alerts of different jobs may change places within an entry.
        let isAlert = ["job.slow", "job.late", "job.stale"].contains(event.name)
        events.append(
          "\(Trace.text(change.key)) \(isAlert ? "alert" : event.name) \(event.id.rawValue)")
        if isAlert { events.append("\(event.name) \(event.key)") }
      } else if kind == .creation, change.value != nil {
        records.append("+\(Trace.text(change.key))")
      } else if Trace.resources.contains(kind), change.value == nil {
        if existing.remove(change.key) != nil { records.append("-\(Trace.text(change.key))") }
      } else if Trace.resources.contains(kind), existing.insert(change.key).inserted {
        records.append("+\(Trace.text(change.key))")
      }
    }
    for effect in output.leaderEffects {
      switch effect {
      case .granted(let grant):
        work.append("lease \(grant.execution.rawValue) \(grant.token.rawValue) \(grant.attempt)")
      case .finished(let execution): work.append("end \(execution.rawValue)")
      default: break
      }
    }
    work.append("\(machine.counts.waiting) \(machine.counts.running) \(machine.counts.ended)")
    return [acceptance, records.sorted(), events.sorted(), work.sorted(), values.sorted()]
  }

  private static func values(of kind: Keys.Kind, _ id: RecordID, _ machine: StateMachine) -> String?
  {
    switch kind {
    case .job:
      machine.jobs.slot(of: id).map { machine.jobs[job: $0] }.map { job in
        let own = machine.jobs[version: job.current].definition
        return
          "\(job.name) \(job.number) \(job.deletion) \(job.owner) \(own.isEnabled) \(own.queue) "
          + "\(own.handler) \(own.bundle) \(own.attempts) \(own.timeout) "
          + "\(text(own.backoff)) \(own.concurrency)"
      }
    case .schedule:
      machine.schedules.index(of: id).map { machine.schedules[$0] }.map {
        "\($0.name) \($0.number) \($0.expression) \($0.zone) \($0.isPaused) \($0.isEnabled) \($0.decided)"
      }
    case .module:
      machine.modules.modules.first { $0.id == id }.map { "\($0.number) \($0.isEnabled)" }
    case .live:
      machine.executions.slot(of: id).map { machine.executions[$0] }.map {
        "\($0.phase) \($0.attempt) \($0.used) \($0.notBefore) \($0.deadline) \($0.priority) "
          + "\(machine.jobs[version: $0.version].number) \(machine.queues[$0.queue].name)"
      }
    default: nil
    }
  }

  /// The form in which the traces have a backoff.
  private static func text(_ backoff: Backoff) -> String {
    "Backoff(kind: StateMachine.Backoff.Kind.\(backoff.kind), initial: \(backoff.initial), "
      + "cap: \(backoff.cap), jitterPercent: \(backoff.jitterPercent), "
      + "multiplierPermille: \(backoff.multiplierPermille))"
  }

  private static func text(_ key: Bytes) -> String {
    key.map { String($0, radix: 16) }.joined(separator: ".")
  }

  /// Returns an entry's part of the file.
  static func encoded(_ lines: [[String]]) -> Bytes {
    var bytes = Bytes()
    for aspect in lines {
      let sum = CRC32C(Bytes(aspect.joined(separator: "\n").utf8)).value
      bytes.append(littleEndian: UInt16(truncatingIfNeeded: sum))
    }
    return bytes
  }
}

import Definitions
package import Messages
package import Units

/// A gate that a handler has closed temporarily.
package struct ActiveHold: Sendable, Hashable {
  static let maxCount = 10_000
  static let maxDuration = TimeSpan.hours(24)

  var gate: GateID
  package var name: String
  /// The job and queue of the execution that requested the hold.
  package var job: String
  package var queue: String
  package var execution: RecordID
  package var since: Instant
  package var until: Instant

  package var id: String { gate.text }
  package var scope: Hold.Scope { gate.scope }

  func write(to record: inout RecordWriter) {
    for text in [name, job, queue] { record.text(text) }
    record.id(execution)
    record.time(since)
    record.time(until)
  }
}

extension ActiveHold {
  init(_ gate: GateID, from record: inout RecordReader) {
    self.init(
      gate: gate, name: record.text(), job: record.text(), queue: record.text(),
      execution: record.id(), since: record.time(), until: record.time())
  }
}

extension GateID {
  fileprivate var scope: Hold.Scope {
    switch kind {
    case .job: .job
    case .queue: .queue
    case .pool: .pool
    case .concurrencyKey, .runKey, .rateKey, .fairnessKey, nil: .key
    }
  }
}

extension StateMachine {
  package var holds: [ActiveHold] {
    gates.buckets.held.sorted().compactMap { gates.buckets[$0]?.hold?.value }
  }

  func checkHold(_ hold: Hold, by slot: Int32) throws(Refusal) {
    guard try Bounds.check(span: hold.span, "hold.span", ActiveHold.maxDuration) != nil else {
      throw .required("hold.span")
    }
    guard let gate = gate(for: hold, by: slot) else {
      throw .gate(GateRefusal(.notItsOwn, name: hold.name))
    }
    guard gates.buckets.held.count < ActiveHold.maxCount || gates.buckets.held.contains(gate.id)
    else {
      throw .gate(GateRefusal(.tooManyHolds, limit: UInt64(ActiveHold.maxCount)))
    }
  }

  /// Places a hold on a gate. If the gate is already held, the hold that ends later wins.
  mutating func hold(_ hold: Hold, by slot: Int32, _ output: inout ApplyOutput) {
    let until = time + (hold.span ?? .zero)
    guard let gate = gate(for: hold, by: slot), until > gates.buckets[gate.id]?.heldUntil ?? .epoch
    else { return }
    let live = executions[slot]
    let active = ActiveHold(
      gate: gate.id, name: gate.name, job: jobs[job: live.job].name, queue: queues[live.queue].name,
      execution: live.id, since: time, until: until)
    gates.buckets.change(gate.id, owner: gate.name, at: time, &output) { $0.hold = Boxed(active) }
    refresh(gate: gate.id)
    guard access.isOn, active.scope == .queue || active.scope == .pool else { return }
    let subject = "hold \(active.scope == .pool ? "pool" : "queue")=\(gate.name) job=\(active.job)"
    entry.audit.add(
      AuditRecord(
        principal: session(live.session)?.principal ?? "", origin: "", method: "FailExecution",
        subject: subject))
  }

  /// Returns false if there is no such hold.
  mutating func releaseHold(_ id: String, _ output: inout ApplyOutput) -> Bool {
    guard let gate = holds.first(where: { $0.id == id })?.gate else { return false }
    gates.buckets.change(gate, owner: "", at: time, &output) { $0.hold = nil }
    refresh(gate: gate)
    return true
  }

  /// Returns the gate that a hold refers to. Without a name, that is the execution's only pool, or
  /// the first of its concurrency, rate and fairness keys.
  private func gate(for hold: Hold, by slot: Int32) -> Gate? {
    let scope = hold.scope == .unspecified ? .key : hold.scope
    let own = allGates(of: slot).filter {
      $0.id.scope == scope && (hold.name.isEmpty || $0.name.utf8.elementsEqual(hold.name.utf8))
    }
    guard scope != .pool || own.count <= 1, let gate = own.last else { return nil }
    let queue = JobEffect(.queue, queues[executions[slot].queue].name)
    let shared: JobEffect? =
      switch gate.id.kind {
      case .queue, .fairnessKey: queue
      case .pool: JobEffect(.pool, gate.name)
      default: nil
      }
    // A hold that would stop the jobs of others stops only the handler's own job.
    let module = jobs[version: executions[slot].version].definition.module
    return shared.map { permits(holding: $0, in: module) } == false
      ? jobGate(executions[slot].job) : gate
  }
}

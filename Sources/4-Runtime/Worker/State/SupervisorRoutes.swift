import Sandbox

/// Decides which of a worker's supervisors receives each command. This is a pure value.
struct SupervisorRoutes: Sendable {
  /// The index of each process's supervisor, by attempt number.
  private var owners: [UInt64: Int] = [:]
  /// The starts and calls that have no answer yet, oldest first.
  private var unanswered: [(number: UInt64, owner: Int)] = []

  /// The supervisor that may be hanging, and so runs the next trial.
  var slowest: Int { owners[TrialAttempt.number] ?? unanswered.first?.owner ?? 0 }

  /// Returns the index of the recipient among `count` supervisors, or nil for all of them. A supervisor
  /// ignores commands for attempts that it does not know.
  mutating func route(_ command: SupervisorCommand, among count: Int) -> Int? {
    switch command {
    case .start(let start):
      let owner = owners[start.attempt] ?? choose(for: start, among: count)
      owners[start.attempt] = owner
      unanswered.append((start.attempt, owner))
      return owner
    case .call(let call):
      if let owner = owners[call.process] { unanswered.append((call.process, owner)) }
      return owners[call.process]
    case .terminate(let number, _), .extend(let number, _), .outputConsumed(let number, _):
      return owners[number]
    case .lease: return nil
    }
  }

  private func choose(for start: HandlerStart, among count: Int) -> Int {
    if start.attempt == TrialAttempt.number { return slowest }
    // These attempts share a user namespace, which one supervisor holds.
    if start.keepsBackground { return 0 }
    var loads = [Int](repeating: 0, count: count)
    for start in unanswered { loads[start.owner] += 1 }
    return loads.indices.min { loads[$0] < loads[$1] } ?? 0
  }

  mutating func receive(_ report: SupervisorReport) {
    switch report {
    case .ended(let exit) where exit.idleMemory == nil: owners[exit.attempt] = nil
    case .refused(let number, _): owners[number] = nil
    case .started, .ended: break
    default: return
    }
    unanswered.removeAll { [number = report.attempt] in $0.number == number }
  }
}

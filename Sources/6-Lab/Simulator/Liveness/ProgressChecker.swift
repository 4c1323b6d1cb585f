import Units

/// Checks that nobody waits too long once a majority is healthy, and that leadership settles.
///
/// The checker knows only what clients wait for, who is elected, and which nodes were given faults. It
/// never asks a node whether it is healthy.
struct ProgressChecker {
  enum Goal: Equatable {
    case write(Int)
    case read(Int)
    case start(execution: String)
    case scheduledRun
    case renewal(worker: Int)

    var failure: String {
      switch self {
      case .write(let number): "write \(number) was not acknowledged"
      case .read(let number): "read \(number) was not answered"
      case .start(let execution): "a job did not start (execution \(execution))"
      case .scheduledRun: "no scheduled run started"
      case .renewal(let worker): "the session of worker \(worker) was not renewed"
      }
    }
  }

  struct Bounds {
    /// Waiting does not count before this time, because no majority was healthy.
    var healthySince: Monotonic
    var wait: TimeSpan
    var renewal: TimeSpan
    /// From this time on, a healthy leader must stay in office.
    var settledAt: Monotonic
    /// The indexes of the nodes that may have faults.
    var minority: [Int]
  }

  /// Nil until the majority is healed.
  var bounds: Bounds?
  private(set) var violation: String?
  private(set) var maxWaitPercent: Int64 = 0
  private var waits: [(goal: Goal, since: Monotonic)] = []
  private var leader: Int?
  private var lateElections = 0

  mutating func expect(_ goal: Goal, since: Monotonic) { waits.append((goal, since)) }

  mutating func reached(_ goal: Goal, at now: Monotonic) {
    check(at: now)
    waits.removeAll { $0.goal == goal }
  }

  mutating func check(at now: Monotonic) {
    guard let bounds else { return }
    for (goal, since) in waits {
      let bound = if case .renewal = goal { bounds.renewal } else { bounds.wait }
      let waited = now - min(now, max(since, bounds.healthySince))
      maxWaitPercent = max(maxWaitPercent, waited.microseconds * 100 / bound.microseconds)
      if waited >= bound { fail("\(goal.failure) within \(bound)") }
    }
  }

  mutating func elected(_ index: Int, at now: Monotonic) {
    defer { leader = index }
    guard let bounds, now >= bounds.settledAt, let leader else { return }
    // A fault may stay harmless for a long time, so each faulty node may still be replaced once.
    lateElections += 1
    if !bounds.minority.contains(leader) || lateElections > bounds.minority.count {
      fail("leadership does not settle: node\(index + 1) was elected after node\(leader + 1)")
    }
  }

  mutating func fail(_ what: String) { violation = violation ?? what }
}

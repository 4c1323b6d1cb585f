import GRPC
import Units

/// The clients that called one method on this node in the last hour, while access control was off.
struct RecentCallers {
  struct Caller: Hashable {
    var host: String
    /// Kept instead of the principal, because grants may change before the report.
    var proof: CallerProof
  }

  /// Each caller's call counts per period, oldest period first.
  private var calls: [Caller: [(period: UInt64, count: UInt64)]] = [:]
  /// The latest consecutive calls by one caller, not yet added to `calls`. Calls tend to come in
  /// runs, and a comparison is cheaper than a hash lookup.
  private var run = (caller: RecentCallers.others, period: UInt64(0), count: UInt64(0))
  private var prunedIn: UInt64 = 0

  private static let period = UInt64(TimeSpan.minutes(5).nanoseconds)
  private static let periods: UInt64 = 12
  static let maximum = 1_000
  /// Represents all callers beyond `maximum`.
  static let others = Caller(host: "other hosts", proof: .nothing)

  mutating func add(_ call: NodeCall) {
    var proof = call.requester.proof
    if case .token(let text) = proof, text.utf8.count > 256 { proof = .nothing }
    add(Caller(host: call.call.host, proof: proof), now: call.call.start)
  }

  mutating func add(_ caller: Caller, now: Monotonic) {
    let period = now.nanoseconds / RecentCallers.period
    if period != run.period || caller != run.caller {
      endRun()
      run = (caller, period, 0)
    }
    run.count += 1
  }

  private mutating func endRun() {
    let (caller, period, added) = run
    guard added > 0 else { return }
    run.count = 0
    if period > prunedIn { prune(period) }
    let isFull = calls.count >= RecentCallers.maximum && calls[caller] == nil
    func count(in periods: inout [(period: UInt64, count: UInt64)]) {
      if periods.last.map({ $0.period < period }) ?? true { periods.append((period, 0)) }
      periods[periods.count - 1].count += added
    }
    count(in: &calls[isFull ? RecentCallers.others : caller, default: []])
  }

  mutating func counts(now: Monotonic) -> [Caller: UInt64] {
    endRun()
    prune(now.nanoseconds / RecentCallers.period)
    return calls.mapValues { $0.reduce(0) { $0 + $1.count } }
  }

  private mutating func prune(_ period: UInt64) {
    prunedIn = period
    calls = calls.mapValues { $0.filter { $0.period + RecentCallers.periods >= period } }
      .filter { !$1.isEmpty }
  }
}

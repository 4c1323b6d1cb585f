public import Checkers
public import Units

/// Clients that exercise every feature for which the cluster gives guarantees. Their requests
/// depend only on the seed and on the responses that they received.
///
/// In the closed loop, each process sends a request, waits for the response, pauses, and sends the
/// next request (`next`, `recordOutcome`, `think`). In the open loop, requests arrive at their own
/// rate, however long the responses take (`arrival`, `gap`).
public struct Workload: Sendable {
  public var mix: WorkloadMix
  public private(set) var processes: [ClientProcess] = []
  private var generator: SeededGenerator
  private var markers = Markers()

  public init(seed: UInt64, mix: WorkloadMix = WorkloadMix()) {
    self.mix = mix
    generator = SeededGenerator(seed: seed)
    func add(_ role: ClientProcess.Role, _ count: Int) {
      for _ in 0..<count {
        processes.append(ClientProcess(number: UInt32(processes.count + 1), role))
      }
    }
    add(.definer, mix.definers)
    add(.planner, mix.planners)
    add(.enqueuer, mix.enqueuers)
    add(.publisher, mix.publishers)
  }

  /// The number of the process that sends the requests of the open loop.
  public var openProcess: UInt32 { UInt32(processes.count + 1) }

  // MARK: Closed loop

  /// Returns the next request of the process at this index.
  public mutating func next(_ index: Int) -> RequestPlan {
    processes[index].next(mix, &markers, &generator)
  }

  /// Gives a process the outcome of its request. A request with an idempotency key is usually
  /// retried if its outcome is unknown.
  public mutating func recordOutcome(
    _ index: Int, _ plan: RequestPlan, _ outcome: History.Outcome<Answer>
  ) {
    processes[index].recordOutcome(plan, outcome, mix, &generator)
  }

  /// Draws how long a process pauses before its next request.
  public mutating func think() -> TimeSpan { mix.think.draw(&generator) }

  /// Draws how long a process waits for a response before it gives up.
  public mutating func callTimeout() -> TimeSpan { mix.callTimeout.draw(&generator) }

  /// A final read of every definition that any request referred to, so that its final state is
  /// known.
  public var finalReads: [RequestPlan] {
    processes.flatMap { $0.definitions }.uniqued().map {
      RequestPlan(.define($0.kind, name: $0.name, .read(.linearizable)))
    }
  }

  // MARK: Open loop

  public mutating func arrival() -> RequestPlan {
    if generator.below(3) == 0 { return RequestPlan(.publish(marker: markers.next()), key: "") }
    let marker = markers.next()
    return RequestPlan(
      .enqueue(marker: marker, job: mix.job, dedup: ""),
      key: generator.below(2) == 0 ? "open \(marker)" : "")
  }

  public mutating func gap() -> TimeSpan { mix.gap.draw(&generator) }

  // MARK: Workers

  /// Draws what a worker does with an attempt that it was granted.
  public mutating func attemptPlan() -> AttemptPlan { AttemptPlan(mix, &generator) }
}

/// Generates unique markers.
struct Markers: Sendable {
  private var last: UInt64 = 0

  mutating func next() -> UInt64 {
    last += 1
    return last
  }
}

extension [ClientProcess.Definition] {
  /// Removes duplicates, keeping the order of first occurrence.
  fileprivate func uniqued() -> [ClientProcess.Definition] {
    var seen: Set<ClientProcess.Definition> = []
    return filter { seen.insert($0).inserted }
  }
}

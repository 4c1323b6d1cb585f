internal import Checkers
internal import Synchronization
internal import Units

/// Records every call, response and observation of one run with its time. They are sorted by time
/// at the end, so that the records of other processes can be merged in.
final class Recorder: Sendable {
  struct Call {
    var process: UInt32
    var key: String
    var operation: ClientOperation
    var began: Monotonic
    var ended: Monotonic?
    var outcome: History.Outcome<Answer>
    var index: LogIndex
    var tries: UInt32
  }

  /// One client operation, as input for the statistics.
  struct Sample: Sendable {
    /// When the operation was due (open loop) or sent (closed loop).
    var due: Monotonic
    var ended: Monotonic
    var isAcknowledged: Bool
    var isWrite: Bool
    var isStock = false
    /// The only node that was contacted, if the call was for one node.
    var node: Int?
    /// The error that the caller got, or nil if the response was valid.
    var error: String?
  }

  struct State {
    var calls: [Call] = []
    var observations: [(time: Monotonic, process: UInt32, observation: Observation)] = []
    var samples: [Sample] = []
    var lastMarker: UInt64 = 0
    var lastProcess: UInt32 = 0
    var resource = FencedResource()
    /// Recently acknowledged executions, which the read load requests.
    var recent: [RecordID] = []
    var acknowledged = 0
  }

  let start: Monotonic
  /// The machine's wall clock at `start`.
  private let wallStart: Instant
  private let state = Mutex(State())

  init(start: Monotonic) {
    self.start = start
    wallStart = System.wallClock + (start - System.now)
  }

  /// Returns a new process number for a caller. `marker()` does the same for a payload.
  func process() -> UInt32 {
    state.withLock { state in
      state.lastProcess += 1
      return state.lastProcess
    }
  }

  func marker() -> UInt64 {
    state.withLock { state in
      state.lastMarker += 1
      return state.lastMarker
    }
  }

  func begin(
    _ operation: ClientOperation, key: String = "", process: UInt32, at time: Monotonic
  ) -> Int {
    state.withLock { state in
      state.calls.append(
        Call(
          process: process, key: key, operation: operation, began: time, ended: nil,
          outcome: .unknown, index: .zero, tries: 1))
      return state.calls.count - 1
    }
  }

  func end(
    _ call: Int, _ outcome: History.Outcome<Answer>, index: LogIndex, tries: UInt32,
    at time: Monotonic
  ) {
    state.withLock { state in
      state.calls[call].ended = time
      state.calls[call].outcome = outcome
      state.calls[call].index = index
      state.calls[call].tries = tries
      if case .acknowledged(.execution(let id, _)) = outcome { state.remember(id) }
    }
  }

  /// Adds a call that another process recorded.
  func add(_ call: Call) { state.withLock { $0.calls.append(call) } }

  func record(_ observation: Observation, process: UInt32, at time: Monotonic) {
    state.withLock { $0.observations.append((time, process, observation)) }
  }

  /// Applies a handler's effect to a resource outside the cluster, and records the result.
  func effect(_ execution: RecordID, token: RecordID, process: UInt32, at time: Monotonic) {
    state.withLock { state in
      let isAccepted = state.resource.apply(execution, token: token)
      state.observations.append(
        (time, process, .effect(execution: execution, token: token, isAccepted: isAccepted)))
    }
  }

  func add(_ sample: Sample) {
    state.withLock { state in
      state.samples.append(sample)
      if sample.isAcknowledged, sample.isWrite { state.acknowledged += 1 }
    }
  }

  /// Returns the longest gap between acknowledged writes during a try. Reads only the samples of
  /// that period, because recording is blocked meanwhile.
  func maxGap(
    from first: Monotonic, since start: Monotonic, to last: Monotonic
  ) -> Gaps.Gap? {
    state.withLock { state in
      var times: [Monotonic] = []
      for sample in state.samples.reversed() where sample.isAcknowledged && sample.isWrite {
        times.append(sample.ended)
        if sample.ended <= first { break }
      }
      return Gaps.longest(from: first, since: start, to: last, times.reversed())
    }
  }

  /// Returns when each execution was first granted to a worker, by the machine's clock.
  func firstGrants() -> [RecordID: Instant] {
    state.withLock { state in
      var first: [RecordID: Monotonic] = [:]
      for entry in state.observations {
        guard case .grant(let execution, _, _) = entry.observation else { continue }
        first[execution] = min(first[execution] ?? entry.time, entry.time)
      }
      return first.mapValues { wallStart + ($0 - start) }
    }
  }

  /// Returns the period from the schedule's acknowledged creation until the request to pause it, by
  /// the machine's clock.
  func schedulePeriod() -> ClosedRange<Instant>? {
    state.withLock { state in
      var (made, paused): (Monotonic?, Monotonic?)
      for call in state.calls {
        switch call.operation {
        case .define(.schedule, _, .create): made = made ?? call.ended
        case .define(.schedule, _, .turn(on: false)): paused = call.began
        default: break
        }
      }
      guard let made, let paused, made <= paused else { return nil }
      return wallStart + (made - start)...wallStart + (paused - start)
    }
  }

  /// The number of writes acknowledged so far.
  var acknowledged: Int { state.withLock { $0.acknowledged } }

  var samples: [Sample] { state.withLock { $0.samples } }

  func recent(_ draw: UInt64) -> RecordID? {
    state.withLock { state in
      state.recent.isEmpty ? nil : state.recent[Int(draw % UInt64(state.recent.count))]
    }
  }

  /// Returns everything that was recorded, in time order.
  func recording() -> Recording {
    let (calls, observations) = state.withLock { ($0.calls, $0.observations) }
    enum Moment {
      case began(Int)
      case ended(Int)
      case observed(Int)
    }
    var moments: [(time: Monotonic, rank: Int, index: Int, moment: Moment)] = []
    moments.reserveCapacity(calls.count * 2 + observations.count)
    for (index, call) in calls.enumerated() {
      // At equal times, requests come before responses, so that the checkers treat the calls as
      // concurrent.
      moments.append((call.began, 1, index, .began(index)))
      if let ended = call.ended { moments.append((ended, 2, index, .ended(index))) }
    }
    for (index, entry) in observations.enumerated() {
      moments.append((entry.time, 0, index, .observed(index)))
    }
    moments.sort {
      ($0.time.nanoseconds, $0.rank, $0.index) < ($1.time.nanoseconds, $1.rank, $1.index)
    }
    var recording = Recording()
    var numbers = [Int](repeating: -1, count: calls.count)
    for (time, _, _, moment) in moments {
      let since = (time - start).microseconds
      switch moment {
      case .began(let index):
        let call = calls[index]
        numbers[index] = recording.begin(
          call.operation, key: call.key, process: call.process, at: since)
      case .ended(let index):
        let call = calls[index]
        recording.end(
          numbers[index], call.outcome, index: call.index, tries: call.tries, at: since)
      case .observed(let index):
        recording.record(
          observations[index].observation, process: observations[index].process, at: since)
      }
    }
    return recording
  }
}

extension Recorder.State {
  mutating func remember(_ id: RecordID) {
    if recent.count < 512 { recent.append(id) } else { recent[Int(id.rawValue >> 16) % 512] = id }
  }
}

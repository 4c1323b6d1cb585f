import Units

/// A legitimate but demanding way to use the cluster. It must not slow other clients down.
protocol Workload: Sendable {
  /// The name on the command line, such as `labelled-batches`.
  var name: String { get }
  var about: String { get }
  /// Creates the state that the habit needs. Not measured.
  func prepare(_ client: WorkloadClient) async throws
  /// Acts until the task is cancelled. Measured.
  func act(_ client: WorkloadClient) async throws
  /// Removes everything that the habit created.
  func cleanUp(_ client: WorkloadClient) async throws
}

extension Workload {
  func prepare(_ client: WorkloadClient) async throws {}
  /// Does nothing, for habits that consist only of their state.
  func act(_ client: WorkloadClient) async throws {}
  func cleanUp(_ client: WorkloadClient) async throws {}
}

/// The scale of the habits.
enum Extent: String, CaseIterable, Sendable {
  case full
  /// A tenth, for a quick test.
  case short

  /// `count` at this scale.
  func of(_ count: Int) -> Int { self == .full ? count : count / 10 }
}

enum Workloads {
  static let all: [any Workload] = [
    WaitingWork(), LabelledBatches(), TooManyLabels(), ManySchedules(), CancelledBatches(),
    EmptySubscriptions(), SmallPages(), EagerWorker(), LargePayloads(), ManyConnections(),
    FrequentLists(), Purges(), Imports(),
  ]
}

import Units

/// A legitimate but demanding way to use the cluster. It must not slow other clients down.
protocol Workload: Sendable {
  /// The name on the command line, such as `labelled-batches`.
  var name: String { get }
  var about: String { get }
  /// Creates the state that the workload needs. This step is not measured.
  func prepare(_ client: WorkloadClient) async throws
  /// Runs the workload until the task is cancelled. Latency is measured during this step.
  func act(_ client: WorkloadClient) async throws
  /// Removes everything that the workload created.
  func cleanUp(_ client: WorkloadClient) async throws
}

extension Workload {
  func prepare(_ client: WorkloadClient) async throws {}
  /// Does nothing, for workloads that consist only of their prepared state.
  func act(_ client: WorkloadClient) async throws {}
  func cleanUp(_ client: WorkloadClient) async throws {}
}

/// The size of the workloads.
enum Extent: String, CaseIterable, Sendable {
  case full
  /// A tenth of the full size, for a quick test.
  case short

  /// Scales `count` to this size.
  func of(_ count: Int) -> Int { self == .full ? count : count / 10 }
}

enum Workloads {
  static let all: [any Workload] = [
    WaitingWork(), LabelledBatches(), TooManyLabels(), ManySchedules(), CancelledBatches(),
    EmptySubscriptions(), SmallPages(), EagerWorker(), LargePayloads(), ManyConnections(),
    FrequentLists(), Purges(), Imports(),
  ]
}

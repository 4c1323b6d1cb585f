import Units

/// A legitimate but demanding way to use the cluster. It must not slow other clients down.
protocol Habit: Sendable {
  /// The name on the command line, such as `labelled-batches`.
  var name: String { get }
  var about: String { get }
  /// Creates the state that the habit needs. Not measured.
  func prepare(_ client: HabitClient) async throws
  /// Acts until the task is cancelled. Measured.
  func act(_ client: HabitClient) async throws
  /// Removes everything that the habit created.
  func cleanUp(_ client: HabitClient) async throws
}

extension Habit {
  func prepare(_ client: HabitClient) async throws {}
  /// Does nothing, for habits that consist only of their state.
  func act(_ client: HabitClient) async throws {}
  func cleanUp(_ client: HabitClient) async throws {}
}

/// The scale of the habits.
enum Extent: String, CaseIterable, Sendable {
  case full
  /// A tenth, for a quick test.
  case short

  /// `count` at this scale.
  func of(_ count: Int) -> Int { self == .full ? count : count / 10 }
}

enum Habits {
  static let all: [any Habit] = [
    WaitingWork(), LabelledBatches(), TooManyLabels(), ManySchedules(), CancelledBatches(),
    EmptySubscriptions(), SmallPages(), EagerWorker(), LargePayloads(), ManyConnections(),
    FrequentLists(), Purges(), Imports(),
  ]
}

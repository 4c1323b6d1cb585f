package import StateMachine
package import Units

/// A retention step that is being assembled from reads of the store. Each stage adds to the step
/// and passes it to the next stage.
package struct RetentionStep: Sendable {
  package typealias Next = @Sendable (RetentionStep) -> QueryStep

  /// The maximum number of scans in one round of reads. It is limited because clients' reads wait
  /// in the same queue.
  package static let maxScans = 256

  package var command: CleanCommand
  package let budget: RetentionWork
  package var done = RetentionWork()
  /// Whether a stage reached a limit before it had finished its work.
  package var hasMore = false
  /// The key after which `VersionTrim` continues. It is empty at the beginning of a pass.
  package var lastVersion: Bytes = []

  package init(
    command: CleanCommand, budget: RetentionWork, done: RetentionWork = RetentionWork(),
    hasMore: Bool = false, lastVersion: Bytes = []
  ) {
    self.command = command
    self.budget = budget
    self.done = done
    self.hasMore = hasMore
    self.lastVersion = lastVersion
  }
}

extension [StoreRecord] {
  /// The size of the records, measured in the same way as the byte limit of a scan.
  package var storedBytes: Int { reduce(0) { $0 + $1.key.count + $1.value.count } }
}

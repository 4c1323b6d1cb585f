import Messages
import Units

/// The results of a job's migration that its owner has to review. The raw values are stored.
public struct MigrationMarks: OptionSet, Hashable, Sendable {
  public let rawValue: UInt32

  public init(rawValue: UInt32) { self.rawValue = rawValue }

  // The changes that no key can prevent. The job warns about them until its next edit.

  public static let values = Self(rawValue: 1 << 0)
  public static let outputs = Self(rawValue: 1 << 1)
  public static let cleanup = Self(rawValue: 1 << 2)
  public static let retriesWholeFlow = Self(rawValue: 1 << 3)
  public static let gainedRetries = Self(rawValue: 1 << 4)
  public static let interruptions = Self(rawValue: 1 << 5)
  public static let integers = Self(rawValue: 1 << 6)
  public static let lists = Self(rawValue: 1 << 7)
  public static let changes = Self(rawValue: 0xFFFF)

  // The keys that keep the job off further hosts. A new definition must state them.

  public static let keptOffSSHHosts = Self(rawValue: 1 << 16)
  public static let keptOnRunsHost = Self(rawValue: 1 << 17)

  /// Each change with the removed key that it concerns, and with what to do about it.
  public var sentences: [(key: String, text: String)] {
    Self.wording.filter { contains($0.mark) }.map { ($0.key, $0.text) }
  }

  var warnings: [Warning] {
    guard !isEmpty else { return [] }
    return sentences.map {
      let text = "since the upgrade, \($0.text). Any edit of the job removes this warning"
      return Warning(.changedByUpgrade, about: $0.key, message: text)
    }
  }

  private static let wording: [(mark: Self, key: String, text: String)] = [
    (
      .values, "inheritValues",
      """
      every step receives the flow's parameters, and an output overrides a parameter of the same \
      name: to choose another value, name it in the step's inputs
      """
    ),
    (
      .outputs, "strictOutputs",
      """
      a step fails if an output or a result that it reads is missing, or if two unordered steps have \
      written it: give the variable a default, or name the writer in the step's inputs
      """
    ),
    (
      .cleanup, "cleanupScope",
      """
      a failure step that undoes work runs after any failure of the run, and a skipped cleanup step \
      does not hold back later steps: set undoes: none on a step that only reports
      """
    ),
    (
      .retriesWholeFlow, "retryScope",
      """
      the retries of a step that runs a flow apply to that flow as a whole: to retry its commands \
      one by one, set retries on its own steps
      """
    ),
    (
      .gainedRetries, "retryScope",
      """
      the job's steps have the retries that were on the step which runs this job, also when the job \
      runs alone: remove them from any step that must not be retried
      """
    ),
    (
      .lists, "repeatOnChange",
      """
      if a requeue repeats the step that writes a list, it keeps the completed items that are still in \
      that list: to repeat them, add their step to the undoes of the cleanup step
      """
    ),
    (
      .interruptions, "interruptionUsesRetry",
      """
      a launcher that is interrupted from outside is repeated like a lost attempt, without using a \
      retry: set onLost: fail if the job must not run twice
      """
    ),
    (
      .integers, "exactIntegers",
      """
      the function receives integers beyond 2^53 as bigint, instead of rounded: if its payloads have \
      such numbers, convert them with Number()
      """
    ),
  ]
}

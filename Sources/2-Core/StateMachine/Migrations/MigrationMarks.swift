public import Messages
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
  public static let narrowCleanup = Self(rawValue: 1 << 8)
  public static let widerCleanup = Self(rawValue: 1 << 9)
  public static let changes = Self(rawValue: 0xFFFF)

  /// The job's file, manifest or program has not stated its `KeptKey`s yet.
  public static let hasKeptKeys = Self(rawValue: 1 << 16)
  /// The job's steps have taken over retries, which a rollback to an earlier version must keep.
  static let hasCallersRetries = Self(rawValue: 1 << 17)

  /// Each change of the migrated job, with the removed key that it concerns and what to do about it.
  public func sentences(about job: Job) -> [(key: String, text: String)] {
    Self.wording.filter { contains($0.mark) }.map { mark, key, text in
      let steps = job.partialFailureSteps.filter {
        mark == ($0.undoesNothing ? .narrowCleanup : .widerCleanup)
      }
      let names = steps.prefix(5).map { "'\($0.name)'" }.joined(separator: ", ")
      return (key, steps.isEmpty ? text : "step\(steps.count > 1 ? "s" : "") \(names): \(text)")
    }
  }

  package func warnings(about job: Job) -> [Warning] {
    sentences(about: job).map {
      let text = "since the upgrade, \($0.text). Any edit of the job removes this warning"
      return Warning(.changedByUpgrade, about: $0.key, message: text)
    }
  }

  private static let wording: [(mark: Self, key: String, text: String)] = [
    (
      .values, "inheritValues",
      """
      steps also receive the flow's parameters, and the values in their payloads and items, as \
      variables, and an output that a script writes overrides a parameter of the same name: to \
      choose another value, name it in the step's inputs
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
      a failure step also runs if the run ends early for another reason, such as a cancellation, and \
      a skipped cleanup step does not hold back later steps: check the steps with 'when'
      """
    ),
    (
      .narrowCleanup, "cleanupScope",
      """
      with undoes: none, such a step still handles only failures of the steps that it needs, but a \
      requeue does not repeat their completed work: if it undoes that work, list those steps in \
      undoes, and it then runs after any failure of the run
      """
    ),
    (
      .widerCleanup, "cleanupScope",
      """
      such a step runs at the end of the run, and after any failure, also of a step that it does not \
      need: to run it only for the steps that it needs, set undoes: none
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

import Messages
import Units

/// The reason why a flow cannot be defined, extended or requeued.
public struct FlowRefusal: Hashable, Sendable {
  public enum Rule: UInt8, Hashable, Sendable, CaseIterable {
    /// `names` lists the steps or jobs that form the cycle.
    case cycle = 1
    /// `names` holds the unknown step, followed by the known steps.
    case unknownStep = 2
    case tooDeep = 3
    /// The job cannot have children, because it has steps or a target.
    case takesNoChildren = 4
    /// `names` holds the child and its parent.
    case childRequeued = 5
    case stillEnding = 6
    case memoryFull = 7
    case notForChild = 8
    /// `names` holds the step's `for_each`.
    case badListPointer = 9
    /// `names` holds the step and its `for_each`.
    case notAList = 10
    /// `names` holds the step and its `for_each`.
    case listTooLong = 11
    /// `names` holds a step with `for_each` whose result another step fans out over.
    case listOfFanOut = 12
    /// `names` holds the condition.
    case badCondition = 30
    /// `names` holds the unknown parameter, followed by the known ones.
    case unknownParameter = 31
    /// `names` holds the step that a condition names, and the step that has the condition.
    case laterStep = 32
    /// `names` holds a step with `for_each` that writes outputs, or that a condition names.
    case valueOfFanOut = 33
    case tooManyResults = 34
    /// `names` holds the job of a step that has a setting of command steps.
    case needsCommand = 35
    /// `limit` is 0 if the memory of all flows is full, and not that of the run.
    case outputsTooLarge = 36
    /// `names` holds a step and, if that is a cleanup step, the step that it claims to undo.
    case cannotUndo = 40
    /// `names` holds the execution that was to be requeued.
    case planChanged = 41
    case resultsGone = 42
    /// `names` holds a secret that was to be deleted, and a run that pins it.
    case secretPinned = 43
    /// `names` holds the name and the source of an input.
    case badInput = 44
    /// `names` holds a step that was to be treated as done.
    case notFailed = 45
    /// `names` holds a step that was to be treated as done.
    case lacksApproval = 46
  }

  public let rule: Rule
  public let field: String
  public let names: [String]
  public let limit: Int

  public init(_ rule: Rule, _ field: String = "", names: [String] = [], limit: Int = 0) {
    (self.rule, self.field, self.names, self.limit) = (rule, field, names, limit)
  }

  init(from record: inout RecordReader) {
    self.init(record.value(), record.text(), names: record.texts(), limit: record.count())
  }

  func write(to record: inout RecordWriter) {
    record.byte(rule.rawValue)
    record.text(field)
    record.texts(names)
    record.number(limit)
  }

  var status: (StatusCode, Reason) {
    switch rule {
    case .badCondition: (.invalidArgument, .filterSyntax)
    case .unknownParameter, .laterStep, .valueOfFanOut, .tooManyResults, .needsCommand,
      .outputsTooLarge:
      (.invalidArgument, .fieldInvalid)
    case .cycle: (.invalidArgument, .flowCycle)
    case .unknownStep, .tooDeep, .takesNoChildren, .notForChild, .badListPointer, .listOfFanOut,
      .notAList,
      .listTooLong:
      (.invalidArgument, .fieldInvalid)
    case .cannotUndo, .badInput: (.invalidArgument, .fieldInvalid)
    case .planChanged: (.failedPrecondition, .versionMismatch)
    case .childRequeued, .resultsGone, .notFailed, .lacksApproval:
      (.failedPrecondition, .fieldInvalid)
    case .stillEnding, .secretPinned: (.failedPrecondition, .executionLive)
    case .memoryFull: (.resourceExhausted, .quotaExceeded)
    }
  }
}

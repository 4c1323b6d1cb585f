import Definitions
import Messages
import Units

/// What a member keeps for the rules about values and repeats.
struct StepTrace: Sendable, Hashable {
  /// An instruction of a requeue that the new run carries out later.
  enum Mark: UInt8, Sendable, CaseIterable {
    case none
    /// The cleanup step runs alone. The flow then plans the rest of the requeue.
    case cleansUpFirst
    /// The step runs again once the cleanup has succeeded.
    case requested
    /// An operator has treated the step as done for this run.
    case done
    /// The step keeps its items, but the step with its list runs again and may change that list.
    case followsList
  }

  var mark = Mark.none
  /// Hashes of the step's command with its own variables, and of its result, or 0 if there is none.
  var command: UInt64 = 0
  var result: UInt64 = 0
  /// A hash of the flow's variables, which a script of the step may have read.
  var variables: UInt64 = 0
  /// A hash of the inputs with which the step's kept work was done, or 0 unless that has yet to be
  /// compared with its new inputs.
  var keptInputs: UInt64 = 0
  /// The outputs of the member's own flow for which it returns no value, and those among them that
  /// unordered steps disagree about.
  var unusableOutputs: [String] = []
  var ambiguousOutputs: [String] = []
  /// The parts of the step's result, as JSON, that conditions compare with other values.
  var resultValues: [Label] = []

  static func hash(_ bytes: some Collection<UInt8>) -> UInt64 {
    bytes.isEmpty ? 0 : Hash128(of: Bytes(bytes)).low | 1
  }

  /// Returns a hash of a text and of named values in any order, or 0 if both are empty.
  static func hash(_ values: [Label], with text: String = "") -> UInt64 {
    if values.isEmpty { return hash(text.utf8) }
    var record = RecordWriter()
    record.text(text)
    record.labels(values.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) })
    return hash(record.bytes)
  }

  func write(to record: inout RecordWriter) {
    record.byte(mark.rawValue)
    for number in [command, result, variables, keptInputs] { record.number(number) }
    record.texts(unusableOutputs)
    record.texts(ambiguousOutputs)
    record.labels(resultValues)
  }
}

extension StepTrace {
  init(from record: inout RecordReader) {
    self.init(
      mark: record.value(), command: record.number(), result: record.number(),
      variables: record.number(), keptInputs: record.number(), unusableOutputs: record.texts(),
      ambiguousOutputs: record.texts(), resultValues: record.labels())
  }
}

import Definitions
package import Messages
package import Units

/// The fields of a `NewExecutionRecord` that differ between executions that are enqueued together.
/// `NewExecution` also has them, so they can be encoded without building that record.
package protocol CreationFields {
  var origin: ExecutionOrigin { get }
  var startBy: Instant { get }
  var trace: String { get }
  var dedupKey: String { get }
  var schedule: RecordID { get }
  var scheduleName: String { get }
  var standsFor: UInt64 { get }
  var zone: String { get }
  var backfill: RecordID { get }
  var cause: RecordID { get }
  var root: RecordID { get }
  var requeuedFrom: RecordID { get }
  var inherited: ExecutionCause? { get }
  var placement: PlacementRule? { get }
  var options: ExecutionOptions { get }
  var labels: [Label] { get }
  /// Nil if the payload is stored in a separate record.
  var inlinePayload: Bytes? { get }
}

extension NewExecutionRecord: CreationFields {
  package var inlinePayload: Bytes? { payload }
}

extension NewExecution: CreationFields {
  package var inlinePayload: Bytes? {
    payload.count <= NewExecutionRecord.inlineLimit ? payload : nil
  }
}

extension CreationFields {
  /// - Parameter labels: Labels that are already encoded, which are used instead of `self.labels`.
  func writeTail(to record: inout RecordWriter, labels encoded: ArraySlice<UInt8> = []) {
    let payload = inlinePayload
    // Requeues and children always inherit a cause. For other origins, an empty schedule announces it.
    var hasSchedule = schedule != .none
    if origin == .listener || origin == .followUp, case .some = inherited { hasSchedule = true }
    let mask: UInt8 =
      (startBy == .epoch ? 0 : 1) | (trace.isEmpty ? 0 : 2) | (dedupKey.isEmpty ? 0 : 4)
      | (hasSchedule ? 8 : 0) | (cause == .none ? 0 : 16)
      | (requeuedFrom == .none ? 0 : 32) | (labels.isEmpty && encoded.isEmpty ? 0 : 64)
      | (payload == nil ? 0 : 128)
    record.byte(mask)
    if mask & 1 != 0 { record.time(startBy) }
    if mask & 2 != 0 { record.text(trace) }
    if mask & 4 != 0 { record.text(dedupKey) }
    if mask & 8 != 0 {
      record.id(schedule)
      record.text(scheduleName)
      record.number(standsFor, after: zone)
    }
    if mask & 16 != 0 {
      record.id(cause)
      record.id(root)
    }
    if mask & 32 != 0 { record.id(requeuedFrom) }
    if !encoded.isEmpty {
      record.append(encoded)
    } else if !labels.isEmpty {
      record.labels(labels)
    }
    if let payload { record.blob(payload) }
    if backfill != .none { record.id(backfill) }
    inherited?.write(to: &record)
    placement?.write(to: &record)
    guard !options.isEmpty else { return }
    if placement == nil { PlacementRule.writeNone(to: &record) }
    options.write(to: &record)
  }
}

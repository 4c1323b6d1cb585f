public import StateMachine

extension Command {
  /// The approximate number of records that the command creates. For a command with many items, it
  /// is estimated from the size.
  public var weight: Int {
    switch header.kind {
    case .enqueueItems: max(1, EnqueueItemsCommand.count(in: body))
    case .enqueueBatch, .applyJobs, .publishEvents, .grant, .requeue, .clean, .archiveLogs:
      max(1, body.count / 24)
    case .startCancel, .startDiscard: max(1, body.count / 8)
    case .operationStep: StateMachine.maxPerStep
    default: 1
    }
  }
}

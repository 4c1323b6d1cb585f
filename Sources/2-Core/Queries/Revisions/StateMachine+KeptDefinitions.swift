import Definitions
import Messages
package import StateMachine
package import Units

extension KeptDefinitions {
  /// Reads the wanted versions in order, until their size reaches the limit. `next` also receives the
  /// number of elements of `wanted` that were covered.
  static func read(
    _ wanted: [(job: RecordID, number: UInt64)],
    then next: @escaping @Sendable (KeptDefinitions, Int) -> QueryStep
  ) -> QueryStep {
    var seen: Set<Bytes> = []
    let distinct = wanted.enumerated().map {
      (index: $0, key: RevisionRecord.key($1.job, $1.number))
    }
    .filter { seen.insert($0.key).inserted }
    return .read(distinct.map { StoreRead.get($0.key) }[...], perRound: 100) { found in
      var (kept, bytes) = (KeptDefinitions(), 0)
      for (item, records) in zip(distinct, found) {
        guard let revision = RevisionRecord(records.first) else { continue }
        guard bytes < maxBytes else { return next(kept, item.index) }
        let definition = revision.snapshot.definition
        bytes += definition.resource.count + definition.config.count
        kept.items.append(
          Item(
            job: revision.job, number: revision.number, definition: definition,
            namedAt: revision.namedAt))
      }
      return next(kept, wanted.count)
    }
  }
}

extension StateMachine {
  /// Adds the definitions to an encoded `RequeueCommand`.
  func addKeptDefinitions(to body: Bytes) -> QueryStep {
    guard let command = RequeueCommand(body[...]), let options = command.options else {
      return .answer(body)
    }
    let wanted = zip(command.sources, options.origins).map { (job: $0.job, number: $1.jobVersion) }
    return KeptDefinitions.read(wanted) { kept, count in
      guard count == wanted.count else {
        return .failure(
          .field(
            "selection.ids", .payloadTooLarge,
            """
            the job definitions of these executions are too large for one request: requeue at most \
            \(count) of them at a time, or select them with a filter
            """))
      }
      var command = command
      command.options?.definitions = kept
      return .answer(command.encoded())
    }
  }

  /// Adds the versions that ran, and their definitions, to an encoded step of a requeue operation.
  package static func addKeptDefinitions(toStep body: Bytes) -> QueryStep {
    guard let step = OperationStepCommand(body[...]) else { return .answer(body) }
    let reads = step.requeues.map { StoreRead.get(Keys.key(.finished, $0.source.execution)) }
    return .read(reads[...], perRound: 250) { found in
      var step = step
      for (index, records) in found.enumerated() {
        let ran = records.first.flatMap { FinishedExecution($0.value) }?.context?.version
        if let ran { step.requeues[index].jobVersion = ran }
      }
      return KeptDefinitions.read(step.requeues.map { ($0.source.job, $0.jobVersion) }) {
        [step] kept, count in
        var step = step
        step.definitions = kept
        if count < step.requeues.count {
          step.requeues.removeSubrange(count...)
          (step.last, step.isFinal) = (step.requeues[count - 1].source.execution, false)
        }
        return .answer(step.encoded())
      }
    }
  }
}

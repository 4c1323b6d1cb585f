import Messages
import Units

/// The stored job versions that a requeue with `keep_definition` runs. The leader reads them, and
/// adds them to the end of the command.
struct KeptDefinitions: Hashable, Sendable {
  struct Item: Hashable, Sendable {
    var job: RecordID
    var number: UInt64
    var definition: JobDefinition
    /// See `RevisionRecord.namedAt`.
    var namedAt = RecordID.none
  }

  /// The approximate limit on the size of the definitions in one command.
  static let maxBytes = 2 << 20

  private(set) var items: [Item] = []

  var isEmpty: Bool { items.isEmpty }

  init() {}

  subscript(job: RecordID, number: UInt64) -> Item? {
    items.first { $0.job == job && $0.number == number }
  }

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

  func write(to record: inout RecordWriter) {
    record.number(items.count)
    for item in items {
      record.id(item.job)
      // No version has the number 0, so it marks this optional field.
      if item.namedAt != .none {
        record.number(UInt64(0))
        record.id(item.namedAt)
      }
      record.number(item.number)
      item.definition.write(to: &record)
    }
  }

  init(from record: inout RecordReader) {
    items = (0..<record.items()).map { _ in
      let (job, first): (RecordID, UInt64) = (record.id(), record.number())
      let (namedAt, number) = first == 0 ? (record.id(), record.number()) : (RecordID.none, first)
      return Item(
        job: job, number: number, definition: JobDefinition(from: &record), namedAt: namedAt)
    }
  }
}

/// Runs an ended execution again with the version of its job that it ran.
///
/// The old version decides what runs and where. The job's newest version still decides whether and
/// when it may start: its queue, approval, deduplication and limits.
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
  static func addKeptDefinitions(toStep body: Bytes) -> QueryStep {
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

  /// Returns the version that the command's source at `index` must run, or nil for the newest.
  func keptVersion(at index: Int, of command: RequeueCommand, job: Int32, for principal: String)
    throws(Refusal) -> KeptDefinitions.Item?
  {
    guard let options = command.options, options.keepsDefinition,
      options.origins.indices.contains(index)
    else { return nil }
    let (id, number) = (jobs[job: job].id, options.origins[index].jobVersion)
    let same = newestVersion(of: job, ifDefinedAs: number)
    let gone = Refusal.definitionGone(
      command.sources[index].execution, version: number, newest: jobs[job: job].number)
    let known = (jobs.version(number, of: job) ?? same).map { jobs[version: $0].definition }
    let stored = options.definitions[id, number].map { item in
      item.definition.following(jobs[job: job].renames, after: number) {
        jobs.directory.renamed.successor(of: $0, since: item.namedAt)
      }
    }
    guard var definition = known ?? stored else { throw gone }
    if version.follows(.oneSetOfDefaults), definition.message.needsMigration {
      definition = definition.converted(
        by: conversion(ofVersionsOf: job, running: definition.steps))
    }
    let name = jobs[job: job].name
    guard mayRun(definition, of: job, principal) else {
      throw .revision(RevisionRefusal(.notPermitted, job: name, version: number))
    }
    let hasFiles = modules.bundle(definition.bundle).map { modules.bundles[$0].isComplete } ?? false
    guard definition.bundle == .zero || hasFiles else {
      throw .revision(RevisionRefusal(.bundleRemoved, job: name, version: number))
    }
    return KeptDefinitions.Item(job: id, number: number, definition: definition)
  }

  /// Running code that has since been replaced needs the same rights as restoring it.
  private func mayRun(_ definition: JobDefinition, of job: Int32, _ principal: String) -> Bool {
    let current = jobs[version: jobs[job: job].current].definition
    guard access.isOn, !principal.isEmpty, definition != current else { return true }
    var old = definition.message
    old.approval = current.message.approval
    var targets =
      (codeItems(from: current.message, to: old) + flowItems(of: [], steps: old.steps, []))
      .map(\.target)
    if definition.bundle != current.bundle || definition.module != current.module {
      targets.append(AccessTarget(module: definition.module))
    }
    let rights = access.rights(of: principal)
    let reserved = adminOnlyItems(in: [definition.module, current.module])
    return targets.allSatisfy { rights.has(.operator, over: $0) }
      && reserved.allSatisfy { rights.has(.admin, over: $0.target) }
  }

  /// Fixes a new execution to an earlier version, which returns to memory until the execution ends.
  mutating func fix(
    _ new: inout NewExecution, to kept: KeptDefinitions.Item, _ output: inout ApplyOutput
  ) {
    let slot = jobs.version(kept.number, of: new.job) ?? restore(kept, of: new.job, &output)
    new.version = slot
    new.queue = new.queue ?? jobs[version: jobs[job: new.job].current].queue
    new.placement = PlacementRule(new.placement, fixedTo: jobs[version: slot].placement)
  }

  private mutating func restore(
    _ kept: KeptDefinitions.Item, of job: Int32, _ output: inout ApplyOutput
  )
    -> Int32
  {
    var restored = JobVersion()
    (restored.job, restored.number, restored.definition) = (job, kept.number, kept.definition)
    restored.queue = queue(named: kept.definition.queue, &output)
    let slot = jobs.insert(restored)
    put(oldVersion: slot, &output)
    output.delete(VersionUse.end.key(kept.job, kept.number))
    return slot
  }
}

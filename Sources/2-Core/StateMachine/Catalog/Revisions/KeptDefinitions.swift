package import Definitions
import Messages
package import Units

/// The stored job versions that a requeue with `keep_definition` runs. The leader reads them, and
/// adds them to the end of the command.
package struct KeptDefinitions: Hashable, Sendable {
  package struct Item: Hashable, Sendable {
    package var job: RecordID
    package var number: UInt64
    package var definition: JobDefinition
    /// See `RevisionRecord.namedAt`.
    package var namedAt = RecordID.none

    package init(
      job: RecordID, number: UInt64, definition: JobDefinition, namedAt: RecordID = RecordID.none
    ) {
      self.job = job
      self.number = number
      self.definition = definition
      self.namedAt = namedAt
    }
  }

  /// The approximate limit on the size of the definitions in one command.
  package static let maxBytes = 2 << 20

  package var items: [Item] = []

  var isEmpty: Bool { items.isEmpty }

  package init() {}

  subscript(job: RecordID, number: UInt64) -> Item? {
    items.first { $0.job == job && $0.number == number }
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

/// A version that is no longer among its job's newest, or whose job has been removed.
package struct ExpiredVersion: Hashable, Sendable {
  package var job: RecordID
  package var number: UInt64

  var key: Bytes { Keys.key(.expiredVersion, job.rawValue, number) }

  package init(job: RecordID, number: UInt64) {
    self.job = job
    self.number = number
  }
}

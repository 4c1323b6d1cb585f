import Definitions
import Messages
package import Units

/// Writes the keys that `JobMigration` chooses into a manifest from before machine version 13, so that a
/// rollback restores what its jobs did. The leader does this, and apply gets an ordinary manifest.
package struct ManifestMigration: Sendable {
  /// The jobs outside the manifest that its steps may run.
  let others: [Job]

  package func converted(_ bytes: Bytes) -> Bytes {
    guard let manifest = try? Manifest(parsing: bytes, at: MachineVersion.v12.rawValue),
      let root = try? JSON(parsing: bytes)
    else { return bytes }
    let handlers = manifest.handlers.map(\.definition.message)
    let listeners = manifest.subscriptions.map(\.definition.message)
    let scheduled = manifest.handlers.filter { !$0.schedule.isEmpty || !$0.schedules.isEmpty }
    let outside = others.filter { other in
      !(handlers + listeners).contains { $0.name == other.name }
    }
    // The jobs outside do not change, so they must not take over any retries.
    let migration = JobMigration(
      of: outside + handlers + listeners,
      scheduled: Set(scheduled.map(\.definition.name) + outside.map(\.name)))
    var result = root.setting("edition", to: nil)
    for (path, jobs) in [(["jobs", "handlers"], handlers), (["events", "listeners"], listeners)] {
      result = result.changingItems(at: ["capabilities"] + path) { index, item in
        Self.write(migration.outcome(of: jobs[index]).job, over: jobs[index], into: item)
      }
    }
    return result == root ? bytes : Bytes(result.encoded.utf8)
  }

  private static func write(_ job: Job, over old: Job, into item: JSON) -> JSON {
    let removed = FieldTable.removedKeys.compactMap(\.manifest?.key.name) + ["edition"]
    var item = removed.reduce(item) { $0.setting($1, to: nil) }
    for (key, value) in KeptKey.ofJobs where value(job) != value(old) {
      item = item.setting(key, to: value(job))
    }
    return item.changingItems(at: ["steps"]) { index, step in
      write(job.steps[index], over: old.steps[index], into: step)
    }
  }

  private static func write(_ step: FlowStep, over old: FlowStep, into item: JSON) -> JSON {
    let others: KeptKey.Table<FlowStep> = [
      ("repeatOnChange", { $0.repeatOnChange.map(JSON.bool) }),
      ("retries", { $0.retries.map { .number(String($0)) } }),
      ("retryDelay", { $0.retryDelay.map { .number(String($0.milliseconds)) } }),
      ("needs", { .array($0.needs.map(JSON.string)) }),
      ("undoes", { $0.undoesNothing ? .string("none") : nil }),
    ]
    var item = item.setting("retryScope", to: nil).setting("undoesAll", to: nil)
    for (key, value) in KeptKey.ofSteps + others where value(step) != value(old) {
      item = item.setting(key, to: value(step))
    }
    return step.undoesAll ? item.setting("undoes", to: .string("all")) : item
  }
}

extension JSON {
  fileprivate func setting(_ key: String, to value: JSON?) -> JSON {
    guard var members = objectMembers else { return self }
    members.set(key, to: value)
    return .object(members)
  }

  fileprivate func changingItems(at path: [String], _ change: (Int, JSON) -> JSON) -> JSON {
    guard let key = path.first else {
      guard case .array(let items) = self else { return self }
      return .array(items.enumerated().map(change))
    }
    guard let inner = self[key] else { return self }
    return setting(key, to: inner.changingItems(at: Array(path.dropFirst()), change))
  }
}

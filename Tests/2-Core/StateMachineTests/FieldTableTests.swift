import Foundation
import Messages
import TestKit
import Testing
import Units

@testable import Definitions
@testable import StateMachine

/// Every field that the API lets clients write in a job or a schedule has a row, and a key in manifests.
@Suite struct FieldTableTests {
  @Test func everyFieldOfAJobHasARowAndAKey() throws {
    let paths = try FieldTableTests.writablePaths(of: "Job").filter { $0 != "name" }
    let leaves = FieldTable.job.leaves
    #expect(Set(paths) == Set(leaves.map(\.path)))
    // A manifest's jobs belong to its module, and no import manages them.
    #expect(
      leaves.filter { $0.manifest == nil }.map(\.path) == ["module", "import_record"])
  }

  @Test func everyFieldOfAScheduleHasARowAndAKey() throws {
    let paths = try FieldTableTests.writablePaths(of: "Schedule")
    let leaves = FieldTable.schedule.leaves
    let interval = ["interval.every", "interval.unit", "interval.anchor_time"]
    #expect(Set(paths + ["interval"]) == Set(leaves.map(\.path) + ["name", "job"] + interval))
    #expect(leaves.allSatisfy { $0.manifest != nil })
  }

  /// A row whose key path leads to another field would change that one in a mask.
  @Test func rowsOfAJobAreIndependent() {
    let rule = Retention.Rule(age: .seconds(1), count: 1, bytes: 1)
    var full = Job(
      module: "m", handler: "h", enabled: true, description: "d", queue: "q", priority: 1)
    (full.config, full.payloadSchema, full.schedule, full.zone) = ([1], [1], "s", "z")
    (full.labels, full.indexedLabels) = ([Label("a", "b")], [IndexedLabel(key: "a")])
    full.retry = RetryPolicy(
      retries: 1, backoff: .fixed, delay: .zero, maxDelay: .zero, jitterPercent: 1, onLost: .fail)
    full.timeouts = Timeouts(attempt: .zero, startWithin: .zero, withoutContact: .zero)
    full.retry?.multiplierPermille = 1
    full.retry?.lostLimit = 1
    full.retry?.finalExitCodes = [1]
    for duration in [\Timeouts.total, \.progress, \.finishWithin, \.killGrace, \.maxOverrun] {
      full.timeouts?[keyPath: duration] = .zero
    }
    full.logs = .init(limitBytes: 1, overflow: .fail)
    full.concurrency = Concurrency(limit: 1, limitPerKey: 1, keyPointer: "/")
    full.rate = RateLimit(permits: 1, period: .zero, burst: 1, keyPointer: "/")
    (full.pools, full.fairnessPointer, full.fairnessWeight) = ([PoolClaim(pool: "p")], "/", 1)
    full.resources = ResourceLimits(
      memoryBytes: 1, cpuTime: .zero, processes: 1, openFiles: 1, fileBytes: 1, scratchBytes: 1,
      cpuPermille: 1, network: true, strict: true)
    full.retention = Retention(completed: rule, failed: rule, cancelled: rule, keepLast: 1)
    (full.command, full.shell, full.input, full.directory, full.user) = ("c", "s", "i", "d", "u")
    (full.environment, full.secrets) = ([Label("a", "b")], [SecretReference(name: "s")])
    (full.waitForBackground, full.atBoot, full.isolation, full.writablePaths) = (
      true, true, .host, ["w"]
    )
    (full.reuse, full.workspace, full.orderGroup, full.watched) = (true, true, "g", true)
    (full.edition, full.stopOnError, full.mayMove, full.inheritValues) = (2027, true, true, true)
    (full.strictOutputs, full.repeatOnChange, full.cleanupScope) = (true, true, .run)
    (full.sshHosts, full.expectReboot, full.interruptionUsesRetry) = (true, true, true)
    (full.exactIntegers, full.awaitWork) = (true, true)
    (full.keepBackground, full.successExitCodes, full.importRecord) = (true, [1], "r")
    (full.launcher, full.launcherOptions) = ("l", [Label("a", "b")])
    (full.event, full.filter, full.coalesce, full.reenter, full.includeParts) = (
      "e", "f", true, 1, true
    )
    (full.steps, full.childPolicy) = ([FlowStep(name: "s")], .ignore)
    full.target = Target(
      mode: .all, count: 1, wave: 1, wavePause: .zero, stopAfter: 1, waitForHost: .zero,
      seenWithin: .zero, wavePercent: 1, canary: 1)
    full.deduplication = Deduplication(conflict: .keep, keyPointer: "/", window: .zero, key: "k")
    full.approval = Approval(by: .admin, notSelf: true, expiresAfter: .zero)
    full.approval?.approvers = ["a"]
    full.approval?.notEditor = true
    full.placement = Placement(required: "r", preferred: "p")
    full.masking = MaskingPolicy(defaults: false, rules: ["r"])
    full.notify = NotifyPolicy(
      to: ["t"], on: [.failed], longerThan: .zero, startWithin: .zero, successWithin: .zero)
    full.notify?.afterFailures = 2
    full.notify?.once = true
    full.notify?.stoppedFor = .zero
    full.notify?.ignoreDisabled = true
    full.notify?.remindEvery = .zero
    var job = Job()
    for field in FieldTable.job.leaves {
      let before = job
      field.copy(full, &job)
      let changed = FieldTable.job.leaves.filter { !$0.isSame(before, job) }
      #expect(changed.map(\.path) == [field.path])
    }
    #expect(job == full)
  }

  /// The paths of the served fields of a message, down to those that a mask replaces as a whole.
  private static func writablePaths(of message: String) throws -> [String] {
    let folder = Repository.path("proto")
    var fields: [String: [(type: String, name: String)]] = [:]
    for file in ["jobs", "schedules", "types"] {
      let text = try String(contentsOfFile: "\(folder)/carillon/v1/\(file).proto", encoding: .utf8)
      var scopes: [String] = []
      for statement in text.replacing(/\/\/.*/, with: "").matches(of: /[^{};]*[{};]/).map(\.output)
      {
        let words = statement.split(whereSeparator: \.isWhitespace).map(String.init)
        if statement.last == "{" {
          scopes.append(
            words[0] == "message" ? words[1] : words[0] == "oneof" ? scopes.last ?? "" : "")
        } else if statement.last == "}" {
          scopes.removeLast()
        } else if words[0] != "option", !statement.contains("(not_stored)"),
          !statement.contains("(output_only)"), let equals = words.firstIndex(of: "="),
          // An enum value has no type before its name.
          equals > 1, let scope = scopes.last
        {
          fields[scope, default: []].append((words[0], words[equals - 1]))
        }
      }
    }
    func paths(_ message: String) -> [String] {
      (fields[message] ?? []).flatMap { type, name in
        fields[type] == nil ? [name] : paths(type).map { "\(name).\($0)" }
      }
    }
    return paths(message)
  }
}

import ArgumentParser
import Foundation
import Messages
import TestKit
import Testing
import Units

@testable import Control

/// Whatever the API can set on a job, a schedule or an execution has a flag, and `get` shows it.
@Suite struct EveryFieldTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  /// The words that set a field to its sample.
  private func words(for leaf: MessageType.Leaf, in rows: [FlagRow]) throws -> [String] {
    let row = try #require(rows.first { $0.path == leaf.path }, "no flag sets \(leaf.path)")
    var text = EveryField.sample(for: leaf).text
    if ["payload_schema", "children"].contains(leaf.path) {
      try text.write(toFile: directory.path + "/s.json", atomically: true, encoding: .utf8)
      text = directory.path + "/s.json"
    }
    return ["--\(row.flag)"] + (leaf.field.kind == .bool ? [] : [text])
  }

  private func expect(_ leaf: MessageType.Leaf, in message: some WireMessage) throws {
    #expect(
      try EveryField.value(at: leaf.path, in: message) == EveryField.sample(for: leaf).json,
      "\(leaf.path)")
  }

  @Test func descriptorsGiveTheServedFields() {
    let paths = MessageType(Job.self).leaves.map(\.path)
    for path in ["handler", "retry.on_lost", "retention.cancelled.count", "target.wave"] {
      #expect(paths.contains(path))
    }
    for path in ["id", "warnings"] {
      #expect(!paths.contains(path))
    }
    let all =
      paths + MessageType(ExecuteJobRequest.self).leaves.map(\.path)
      + MessageType(EnqueueRequest.self).leaves.map(\.path)
    for excluded in EveryField.excluded.keys { #expect(all.contains { $0.isOrIsIn(excluded) }) }
  }

  /// The words that remove a job's field, or switch it off.
  private func clearingWords(for leaf: MessageType.Leaf) throws -> [String] {
    let row = try #require(JobOptions.rows.first { $0.path == leaf.path })
    if leaf.field.kind == .bool, row.clearFlag == nil { return ["--no-\(row.flag)"] }
    return row.clearFlag.map { ["--\($0)"] } ?? ["--\(row.flag)", ""]
  }

  @Test func parserReadsEveryFlagOfAJobAsTheTableDoes() async throws {
    let leaves = EveryField.leaves(of: Job.self).filter { $0.path != "name" }
    func expectSame(_ parsed: GivenFields, _ typed: GivenFields) {
      #expect(parsed.paths.sorted() == leaves.map(\.path).sorted())
      for leaf in leaves { #expect(parsed[leaf.path] == typed[leaf.path], "\(leaf.path)") }
    }
    let setting = try leaves.flatMap { try words(for: $0, in: JobOptions.rows) }
    expectSame(
      try await JobCreate.asyncParse(["j"] + setting).settings.given,
      try FieldFlags<JobOptions>(typed: setting).given)
    for words in [setting, try leaves.flatMap(clearingWords)] {
      expectSame(
        try await JobUpdate.asyncParse(["j"] + words).settings.given,
        try FieldFlags<Updating<JobOptions>>(typed: words).given)
    }
  }

  @Test func everyFieldOfAJobIsSetClearedAndShown() async throws {
    var creating = try await JobCreate.asyncParse(["j", "--handler", "h"])
    var updating = try await JobUpdate.asyncParse(["j"])
    for leaf in EveryField.leaves(of: Job.self) where leaf.path != "name" {
      let words = try words(for: leaf, in: JobOptions.rows)
      creating.settings = try FieldFlags(typed: ["--handler", "h"] + words)
      let job = try await creating.definition()
      #expect(job.name == "j")
      try expect(leaf, in: job)
      updating.settings = try FieldFlags(typed: words)
      let update = try await updating.request(for: Job(name: "j"))
      try expect(leaf, in: try #require(update.job))
      #expect(update.updateMask == StatedJob.mask(for: [leaf.path]))

      updating.settings = try FieldFlags(typed: clearingWords(for: leaf))
      let cleared = try await updating.request(for: job)
      #expect(cleared.updateMask.contains(leaf.path))
      let left = try EveryField.value(at: leaf.path, in: try #require(cleared.job))
      #expect(
        left == (["enabled", "masking.defaults"].contains(leaf.path) ? .bool(false) : nil),
        "\(leaf.path)")

      var without = try FieldValues(of: job).filter { $0.key != leaf.path }.message(Job.self)
      if leaf.path == "enabled" { without.enabled = false }
      #expect(JobText.lines(job) != JobText.lines(without), "'job get' lacks \(leaf.path)")
    }
  }

  @Test func everyFieldOfAScheduleIsSetAndShown() async throws {
    for leaf in EveryField.leaves(of: Schedule.self) where !["name", "job"].contains(leaf.path) {
      var words = leaf.path == "interval.unit" ? [] : try words(for: leaf, in: ScheduleOptions.rows)
      if leaf.path == "interval.every" { words = [] }
      if !["cron", "at_time"].contains(leaf.path) { words += ["--every", "7y"] }
      let schedule = try await ScheduleCreate.asyncParse(["s", "--job", "j"] + words)
        .definition { _, _ in EveryField.time }
      #expect(schedule.name == "s" && schedule.job == "j")
      try expect(leaf, in: schedule)
      var stored = Schedule(name: "s", job: "j")
      stored.timing = .cron("@daily")
      let update = try await ScheduleUpdate.asyncParse(["s"] + words)
        .request(for: stored) { _, _ in EveryField.time }
      try expect(leaf, in: try #require(update.schedule))
      #expect(update.updateMask.contains(leaf.path.topLevelField))

      var without = try FieldValues(of: schedule).filter { $0.key != leaf.path }
        .message(Schedule.self)
      if leaf.path == "enabled" { without.enabled = false }
      if leaf.path == "interval.every" {
        without.timing = .interval(Interval(every: 1, unit: .year))
      }
      #expect(
        ScheduleText.lines(schedule) != ScheduleText.lines(without),
        "'schedule get' lacks \(leaf.path)")
    }
  }

  /// `wait` has no row: `--wait` follows the execution's log instead, which outlasts a leader.
  @Test func everyFieldOfAnExecutionIsSet() async throws {
    func request(_ leaf: MessageType.Leaf, _ more: [String]) async throws -> ExecutionRun.Request {
      let words =
        switch leaf.path {
        case "job": [String]()
        case "validate_only": ["--dry-run"]
        default: try words(for: leaf, in: ExecutionOptions.rows)
        }
      return try await ExecutionRun.asyncParse(["seven"] + more + words).request()
    }
    for leaf in EveryField.leaves(of: ExecuteJobRequest.self) where leaf.path != "wait" {
      guard case .execute(let sent) = try await request(leaf, []) else {
        Issue.record("\(leaf.path) makes no manual run")
        continue
      }
      try expect(leaf, in: sent)
    }
    // For a run, --dedup-key sets dedup_key, which has the same effect as a constant key.
    for leaf in EveryField.leaves(of: EnqueueRequest.self) where leaf.path != "deduplication.key" {
      guard case .enqueue(let sent) = try await request(leaf, ["--dedup-key", "k"]) else {
        Issue.record("a manual run would lose the key")
        continue
      }
      try expect(leaf, in: sent)
    }
  }

  @Test func payloadThatIsNotJSONKeepsItsBytes() async throws {
    let bytes: Bytes = [0xFF, 0xFE, 0, 1]
    let request = try FileTests.with([("p", bytes)]) { folder in
      try Payload.read("@\(folder)/p", isJSON: false)
    }
    #expect(request == bytes)
    try "a,b".write(toFile: directory.path + "/p", atomically: true, encoding: .utf8)
    let words = ["j", "--payload", "@\(directory.path)/p"]
    let sent = try await ExecutionRun.asyncParse(words + ["--content-type", "text/csv"]).request()
    #expect(
      sent
        == .execute(
          ExecuteJobRequest(job: "j", payload: Bytes("a,b".utf8), contentType: "text/csv")))
    await #expect(throws: Problem.self) { try await ExecutionRun.asyncParse(words).request() }
  }
}

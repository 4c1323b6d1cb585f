import ArgumentParser
import Messages
import Testing
import Units

@testable import Control

/// The requests that change a schedule or a queue, or run something with another payload.
@Suite struct UpdateCommandTests {
  private func schedule(_ flags: [String]) async throws -> UpdateScheduleRequest {
    var stored = Schedule(name: "nightly", job: "report")
    (stored.id, stored.version, stored.contentType) = ("0000000D80001", 7, "text/plain")
    stored.timing = .interval(Interval(every: 2, unit: .hour, anchorTime: Instant(seconds: 60)))
    return try await ScheduleUpdate.asyncParse(["nightly"] + flags)
      .request(for: stored) { _, _ in Instant(seconds: 5) }
  }

  /// Zero and the empty text are values too: they take a setting away.
  @Test(arguments: [
    ("--zone", "", "zone"), ("--overlap", "skip", "overlap"), ("--catch-up", "each", "catch_up"),
    ("--max-runs", "0", "max_runs"), ("--payload", "", "payload"),
    ("--description", "", "description"), ("--catch-up", "", "catch_up"), ("--end", "", "end_time"),
  ])
  func scheduleMaskHasOnlyWhatIsGiven(_ flag: String, _ value: String, _ path: String) async throws
  {
    let request = try await schedule([flag, value])
    #expect(request.updateMask == [path] && !request.validateOnly)
  }

  @Test func timingIsMaskedByItsKind() async throws {
    let (anchor, typed) = (Instant(seconds: 60), Instant(seconds: 5))
    let timings: [([String], Schedule.Timing, String)] = [
      (["--cron", "@daily"], .cron("@daily"), "cron"), (["--at", "t"], .atTime(typed), "at_time"),
      (
        ["--every", "1d"], .interval(Interval(every: 1, unit: .day, anchorTime: anchor)), "interval"
      ),
      (
        ["--anchor", "t"], .interval(Interval(every: 2, unit: .hour, anchorTime: typed)), "interval"
      ),
    ]
    for (flags, timing, path) in timings {
      let request = try await schedule(flags)
      #expect(request.updateMask == [path] && request.schedule?.timing == timing)
    }
  }

  @Test func scheduleUpdateCarriesTheValues() async throws {
    let request = try await schedule([
      "--zone", "Asia/Tokyo", "--overlap", "buffer-one", "--catch-up", "nothing", "--max-runs", "3",
      "--payload", "[1]", "--description", "why", "--dry-run",
    ])
    let sent = try #require(request.schedule)
    #expect(sent.zone == "Asia/Tokyo" && sent.maxRuns == 3 && sent.description == "why")
    #expect(sent.overlap == .bufferOne && sent.catchUp == .nothing)
    #expect(sent.payload == Bytes("[1]".utf8) && sent.contentType == "text/plain")
    #expect(sent.id == "0000000D80001" && request.expectedVersion == 7 && request.validateOnly)
  }

  @Test(arguments: [
    [], ["--dry-run"], ["--overlap", "never"], ["--cron", "@daily", "--every", "1h"],
    ["--cron", "@daily", "--anchor", "t"],
  ])
  func scheduleUpdateRefuses(_ flags: [String]) async {
    let problem = await #expect(throws: Problem.self) { try await schedule(flags) }
    #expect(problem?.status == .usage)
  }

  @Test(arguments: [
    (["--concurrency", "0"], ["concurrency"], Queue(name: "q")),
    (["--rate", ""], ["rate"], Queue(name: "q")),
    (
      ["--rate", "9/m", "--weight", "a=b=3"], ["rate.permits", "rate.period", "weights"],
      Queue(
        name: "q", rate: RateLimit(permits: 9, period: .minutes(1)),
        weights: [.init(key: "a=b", weight: 3)])
    ),
    (["--description", ""], ["description"], Queue(name: "q")),
    (
      ["--depth-limit", "9", "--concurrency", "2", "--description", "why", "--dry-run"],
      ["concurrency", "depth_limit", "description"],
      Queue(name: "q", description: "why", concurrency: 2, depthLimit: 9)
    ),
  ])
  func queueMaskHasOnlyWhatIsGiven(_ flags: [String], _ mask: [String], _ sent: Queue) async throws
  {
    let request = try await QueueUpdate.asyncParse(["q"] + flags).request()
    #expect(request.updateMask == mask && request.queue == sent)
    #expect(request.validateOnly == flags.contains("--dry-run"))
  }

  @Test func queueUpdateNeedsASetting() async throws {
    let command = try await QueueUpdate.asyncParse(["q", "--dry-run"])
    let problem = await #expect(throws: Problem.self) { try await command.request() }
    #expect(problem?.status == .usage)
  }

  @Test func triggerOverridesOnlyWhatIsGiven() async throws {
    let plain = try await ScheduleTrigger.asyncParse(["s"]).request()
    #expect(plain == TriggerScheduleRequest(schedule: "s"))
    let other = try await ScheduleTrigger.asyncParse(["s", "--overlap", "allow", "--payload", "{}"])
      .request()
    #expect(other.overlap == .allow && other.payload == Bytes("{}".utf8))
    let empty = try await ScheduleTrigger.asyncParse(["s", "--payload", ""])
    #expect(#expect(throws: Problem.self) { try empty.request() }?.status == .usage)
  }

  @Test func requeueTakesAPayloadForOneID() async throws {
    let one = try await ExecutionRequeue.asyncParse(["D80001", "--payload", "{}"]).newPayload()
    #expect(one == Bytes("{}".utf8))
    let two = try await ExecutionRequeue.asyncParse(["D80001", "D80002"]).newPayload()
    #expect(two.isEmpty)
  }

  @Test(arguments: [
    ["D80001", "D80002", "--payload", "{}"], ["--job", "report", "--payload", "{}"],
    ["D80001", "--payload", ""],
  ])
  func requeueRefusesAPayload(_ words: [String]) async throws {
    let command = try await ExecutionRequeue.asyncParse(words)
    #expect(#expect(throws: Problem.self) { try command.newPayload() }?.status == .usage)
  }
}

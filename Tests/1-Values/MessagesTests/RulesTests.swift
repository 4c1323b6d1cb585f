import Messages
import TestKit
import Testing
import Units

/// The rules find in a message's bytes what a machine version does not support.
@Suite struct RulesTests {
  static let schema = RoundTripTests.schema
  static let own = Registry.messages.filter { $0.typeName.hasPrefix("carillon.v1.") }

  // MARK: What release 0.1.0 accepted and refused

  struct Case: Sendable, CustomTestStringConvertible {
    var message: any WireMessage
    var refused: [String]

    init(_ message: any WireMessage, _ refused: [String] = []) {
      self.message = message
      self.refused = refused
    }

    var testDescription: String { "\(type(of: message)): \(refused)" }
  }

  static func enqueue(_ change: (inout EnqueueRequest) -> Void) -> EnqueueRequest {
    var request = EnqueueRequest(job: "a")
    change(&request)
    return request
  }

  static func create(_ change: (inout Job) -> Void) -> CreateJobRequest {
    var job = Job(name: "a", handler: "run")
    change(&job)
    return CreateJobRequest(job: job)
  }

  static let enqueues: [Case] = [
    Case(enqueue { $0.placement = Placement() }),
    Case(
      enqueue { $0.placement = Placement(required: "x", preferred: "y") },
      ["placement.required", "placement.preferred"]),
    Case(enqueue { $0.target = Target() }),
    Case(enqueue { $0.target = Target(mode: .one, count: 3) }),
    Case(enqueue { $0.target = Target(mode: .all) }, ["target.mode ALL"]),
    Case(enqueue { $0.target = Target(mode: .unrecognized(9)) }, ["target.mode 9"]),
    Case(enqueue { $0.deduplication = Deduplication() }),
    Case(enqueue { $0.deduplication = Deduplication(conflict: .keep) }),
    Case(enqueue { $0.deduplication = Deduplication(conflict: .refuse) }),
    Case(
      enqueue {
        $0.deduplication = Deduplication(
          conflict: .replace, keyPointer: "/a", window: .seconds(1))
      },
      ["deduplication.conflict REPLACE", "deduplication.key_pointer", "deduplication.window"]),
    Case(enqueue { $0.retry = RetryPolicy() }, ["retry"]),
    Case(enqueue { $0.childPolicy = .ignore }),
    Case(enqueue { $0.children = [EnqueueRequest(), EnqueueRequest()] }, ["children"]),
    Case(
      EnqueueBatchRequest(requests: [
        enqueue { _ in }, enqueue { $0.fairnessWeight = 1 }, enqueue { _ in },
        enqueue { $0.placement = Placement(required: "x") },
      ]),
      ["requests[1].fairness_weight", "requests[3].placement.required"]),
  ]

  static let definitions: [Case] = [
    Case(create { $0.rate = RateLimit() }, ["job.rate"]),
    Case(create { $0.placement = Placement() }),
    Case(create { $0.deduplication = Deduplication(conflict: .keep) }, ["job.deduplication"]),
    Case(
      create { $0.retry = RetryPolicy(retries: 0, lostLimit: 2, finalExitCodes: [0]) },
      ["job.retry.lost_limit", "job.retry.final_exit_codes"]),
    Case(create { $0.concurrency = Concurrency(limit: 1, keyPointer: "/a") }),
    Case(create { $0.resources = ResourceLimits(scratchBytes: 1, strict: true) }),
    // Output-only fields are ignored, even if no version sets them yet.
    Case(
      create {
        $0.usualDuration = .seconds(1)
        $0.warnings = ["x"]
        $0.lastState = .unrecognized(77)
      }),
    Case(UpdateQueueRequest(queue: Queue(name: "a", version: 3)), []),
    Case(
      CreateScheduleRequest(schedule: Schedule(name: "a", calendars: ["x"], priority: 1)),
      ["schedule.calendars", "schedule.priority"]),
    Case(
      UpdateSettingsRequest(
        settings: Settings(
          retention: Retention(
            completed: Retention.Rule(age: .seconds(1), count: 1), cancelled: Retention.Rule()))),
      ["settings.retention.completed.count", "settings.retention.cancelled"]),
    // Fields that the mask does not name are not read.
    Case(
      UpdateJobRequest(
        job: Job(name: "a", rate: RateLimit(), fairnessWeight: 1), updateMask: ["description"])),
    Case(
      UpdateJobRequest(
        job: Job(
          name: "a", retry: RetryPolicy(lostLimit: 1), rate: RateLimit(), fairnessWeight: 1),
        updateMask: ["retry.retries", "rate"]),
      ["job.retry.lost_limit", "job.rate"]),
  ]

  static let reports: [Case] = [
    Case(CancelExecutionRequest(execution: "x", grace: .zero), ["grace"]),
    Case(PauseQueueRequest(queue: "a", untilTime: .epoch), ["until_time"]),
    Case(ReleaseRequest(validateOnly: true, makeUp: .each), ["validate_only", "make_up"]),
    Case(
      PublishEventsRequest(events: [EventDraft(name: "a", notBeforeTime: .epoch)]),
      ["events[0].not_before_time"]),
    Case(WorkRequest(message: .log(LogChunk(compression: .none)))),
    Case(
      WorkRequest(message: .log(LogChunk(compression: .unrecognized(2)))), ["log.compression 2"]),
    Case(WorkRequest(message: .fail(Fail(signal: 9, next: .final(false))))),
    Case(WorkRequest(message: .fail(Fail(next: .hold(Hold())))), ["fail.hold"]),
    Case(
      FailExecutionRequest(fail: Fail(result: [1], events: [EventDraft()])),
      ["fail.result", "fail.events"]),
  ]

  @Test(arguments: enqueues + definitions + reports)
  func unsupportedFieldsAreThoseOfTheFirstRelease(_ row: Case) {
    for version in [1, 2, 3] as [UInt32] {
      let found = RulesTests.unsupportedFields(row.message, at: version)
      #expect(found.map(RulesTests.text) == row.refused)
    }
  }

  static func unsupportedFields<Message: WireMessage>(
    _ message: Message, at version: UInt32
  ) -> [UnsupportedField] {
    Message.rules.unsupportedFields(in: message.encoded(), at: version)
  }

  static func text(_ field: UnsupportedField) -> String {
    field.value.map { "\(field.path) \($0)" } ?? field.path
  }

  // MARK: Causes, limits, odd bytes

  @Test func newerFieldIsReportedWithItsVersion() {
    let found = RulesTests.unsupportedFields(EnqueueRequest(job: "a"), at: 0)
    #expect(found == [UnsupportedField(path: "job", cause: .newer(1))])
  }

  @Test func unknownFieldsAreReportedOnlyOnRequest() {
    let job = WireWriter.make {
      $0.text(1, "a")
      $0.number(999, 1)
    }
    let bytes = WireWriter.make {
      $0.blob(1, job)
      $0.text(1_000, "")
    }
    let rules = CreateJobRequest.rules
    #expect(
      rules.unsupportedFields(in: bytes, at: 3) == [
        UnsupportedField(path: "job: field 999", cause: .unknown),
        UnsupportedField(path: "field 1000", cause: .unknown),
      ])
    #expect(rules.unsupportedFields(in: bytes, at: 3, countsUnknown: false).isEmpty)
  }

  /// protobuf-c takes a field's number modulo 2^29. Other readers may find another field, so such a
  /// tag is refused.
  @Test func oversizedTagIsMalformed() {
    let odd: Bytes = [0xA0, 0x86, 0x80, 0x80, 0x10, 0x01]
    let job = WireWriter.make { $0.text(1, "a") } + odd
    let bytes = WireWriter.make { $0.blob(1, job) }
    let rules = CreateJobRequest.rules
    #expect(
      rules.unsupportedFields(in: bytes, at: 3) == [UnsupportedField(path: "", cause: .malformed)])
    #expect(rules.unsupportedFields(in: bytes, at: 2, countsUnknown: false).isEmpty)
  }

  @Test func reportedFieldsAreLimited() {
    let requests = Array(repeating: RulesTests.enqueue { $0.retry = RetryPolicy() }, count: 100)
    let bytes = EnqueueBatchRequest(requests: requests).encoded()
    let rules = EnqueueBatchRequest.rules
    #expect(rules.unsupportedFields(in: bytes, at: 1).count == 20)
    #expect(
      rules.unsupportedFields(in: bytes, at: 1, limit: 3).map(\.path).last == "requests[2].retry")
  }

  /// The rules see what the decoder sees: zero and empty values count as absent, and the last of
  /// several values wins.
  @Test func rulesSeeWhatTheDecoderSees() {
    let zero = WireWriter.make {
      $0.number(30, 0)
      $0.text(7, "")
      $0.number(30, 5)
      $0.number(30, 0)
      $0.blob(29, WireWriter.make { $0.number(1, 3) })
    }
    #expect(
      EnqueueRequest.rules.unsupportedFields(in: zero, at: 1).map(\.path) == ["target.mode"])
    let replaced = WireWriter.make {
      $0.blob(10, [])
      $0.number(8, 1)
    }
    #expect(Fail.rules.unsupportedFields(in: replaced, at: 1).isEmpty)
    let emptyList = WireWriter.make { $0.blob(8, []) }
    #expect(RetryPolicy.rules.unsupportedFields(in: emptyList, at: 1).isEmpty)
  }

  @Test func malformedBytesAreReportedAndKept() {
    let group: Bytes = [0xA3, 0x01, 0xA4, 0x01]
    let cut: Bytes = [0xA2, 0x01, 0x00, 0x0A, 0x05, 0x61]
    for bytes in [group, cut] {
      let fields = EnqueueRequest.rules.unsupportedFields(in: bytes, at: 1)
      #expect(fields.map(\.cause) == [.malformed])
      #expect(EnqueueRequest.rules.kept(bytes, at: 1) == bytes)
    }
    var deep = Bytes()
    for _ in 0..<200 { deep = WireWriter.make { $0.blob(4, deep) } }
    #expect(EnqueueResponse.rules.kept(deep, at: 1).isEmpty)
    #expect(EnqueueRequest.rules.unsupportedFields(in: deep, at: 1).count <= 1)
  }

  // MARK: Deleted fields

  static func step(_ change: (inout FlowStep) -> Void) -> CreateJobRequest {
    var step = FlowStep(name: "b")
    change(&step)
    return create { $0.steps = [FlowStep(name: "a"), step] }
  }

  static let deleted: [(CreateJobRequest, path: String, replacement: String)] = [
    (create { $0.inheritValues = false }, "job.inherit_values", "`inputs`"),
    (create { $0.strictOutputs = true }, "job.strict_outputs", "`inputs`"),
    (create { $0.repeatOnChange = false }, "job.repeat_on_change", "on the steps"),
    (create { $0.cleanupScope = .needs }, "job.cleanup_scope", "`undoes: none`"),
    (create { $0.interruptionUsesRetry = true }, "job.interruption_uses_retry", "`onLost: fail`"),
    (create { $0.exactIntegers = false }, "job.exact_integers", "`Number()`"),
    (step { $0.retryScope = .commands }, "job.steps[1].retry_scope", "`retries`"),
  ]

  @Test func deletedFieldIsReportedWithItsReplacementAfterItsLastVersion() {
    for (request, path, replacement) in RulesTests.deleted {
      #expect(RulesTests.unsupportedFields(request, at: 11).allSatisfy { $0.cause == .newer(12) })
      #expect(RulesTests.unsupportedFields(request, at: 12).isEmpty)
      let found = RulesTests.unsupportedFields(request, at: 13)
      #expect(found.map(\.path) == [path])
      guard case .deleted(let advice)? = found.first?.cause else {
        Issue.record("\(path) is not reported as deleted: \(found)")
        continue
      }
      #expect(advice.contains(replacement), "\(path): \(advice)")
    }
    let kept = RulesTests.step { $0.repeatOnChange = false }
    #expect(RulesTests.unsupportedFields(kept, at: 13).isEmpty)
  }

  @Test func deletedFieldInAMaskIsReportedOnceWhetherOrNotItIsSet() {
    func paths(_ value: Bool?, _ mask: [String], at version: UInt32 = 13) -> [String] {
      var request = UpdateJobRequest(job: Job(name: "a"), updateMask: mask)
      request.job?.strictOutputs = value
      return RulesTests.unsupportedFields(request, at: version).map(\.path)
    }
    #expect(paths(nil, ["description", "strict_outputs"]) == ["job.strict_outputs"])
    #expect(paths(true, ["strict_outputs"]) == ["job.strict_outputs"])
    #expect(paths(true, []) == ["job.strict_outputs"])
    #expect(paths(true, ["description"]).isEmpty)
    #expect(paths(nil, ["strict_outputs"], at: 12).isEmpty)
  }

  // MARK: Random messages

  @Test func rulesMatchTheReferenceImplementation() throws {
    var (refused, shortened) = (0, 0)
    let seeds = Sample.oneIn(4, of: UInt64(1)...40)
    for type in RulesTests.own {
      for seed in seeds {
        var random = RandomMessages(
          schema: RulesTests.schema, draw: SeededGenerator(seed: seed))
        let bytes = random.message(type.typeName)
        for version in [0, 1] as [UInt32] {
          let reference = ReferenceRules(schema: RulesTests.schema, version: UInt64(version))
          let what = "\(type.typeName), seed \(seed), version \(version)"
          let found = type.rules.unsupportedFields(in: bytes, at: version, limit: .max)
          let expected = reference.unsupportedFields(in: bytes, type.typeName)
          #expect(found.map(RulesTests.text) == expected, "\(what)")
          let kept = type.rules.kept(bytes, at: version)
          #expect(kept == reference.kept(bytes, type.typeName), "\(what)")
          #expect(try type.init(decoding: kept).encoded() == kept, "\(what)")
          if !found.isEmpty { refused += 1 }
          if kept != bytes && !kept.isEmpty { shortened += 1 }
        }
      }
    }
    #expect(refused > 25 * seeds.count && shortened > 25 * seeds.count)
  }

  @Test func keptAnswerLacksNewFieldsAndWording() {
    var job = Job(name: "a", handler: "run", rate: RateLimit(permits: 1))
    job.warnings = ["no worker"]
    var execution = Execution(id: "x", state: .pending)
    execution.waiting = Waiting(reason: .noWorker, detail: "no worker serves it")
    var plain = execution
    plain.waiting?.detail = ""
    #expect(Execution.rules.kept(execution.encoded(), at: 1) == plain.encoded())
    #expect(
      Job.rules.kept(job.encoded(), at: 1) == Job(name: "a", handler: "run").encoded())
    let answer = ApplyJobsResponse(items: [ApplyJobsResponse.Item(job: "a", after: job)])
    var without = answer
    without.items[0].after = Job(name: "a", handler: "run")
    #expect(ApplyJobsResponse.rules.kept(answer.encoded(), at: 1) == without.encoded())
  }

  /// What a build reads that knows only earlier versions: fields of later versions are absent.
  /// The first release knows `fairness_weight`, so it stays and that build refuses it itself.
  @Test func earlierBuildSeesOnlyKnownFields() throws {
    let request = RulesTests.enqueue { $0.fairnessWeight = 3 }
    #expect(EnqueueRequest.rules.known(request.encoded(), at: 1) == request.encoded())
    let before = EnqueueRequest.rules.known(request.encoded(), at: 0)
    #expect(try EnqueueRequest(decoding: before) == EnqueueRequest(fairnessWeight: 3))
    #expect(EnqueueRequest.rules.known([0xFF], at: 0) == [0xFF])
  }

  @Test func damagedBytesAreReadWithinTheirBounds() {
    for type in RulesTests.own {
      var draw = SeededGenerator(seed: 7)
      for seed in 1...10 as ClosedRange<UInt64> {
        var random = RandomMessages(
          schema: RulesTests.schema, draw: SeededGenerator(seed: seed))
        var bytes = random.message(type.typeName)
        for _ in 0..<10 where !bytes.isEmpty {
          bytes[Int(draw.below(UInt64(bytes.count)))] = UInt8(truncatingIfNeeded: draw.next())
          let cut = Array(bytes.prefix(Int(draw.below(UInt64(bytes.count + 1)))))
          for input in [bytes, cut] {
            _ = type.rules.unsupportedFields(in: input, at: 1)
            #expect(type.rules.kept(input, at: 1).count <= input.count)
          }
        }
      }
    }
  }

  // MARK: What has no version

  @Test func everyFieldOfAWriteHasAVersion() {
    // That role only describes methods.
    #expect(RulesTests.withoutVersion() == ["Access.Role.ANYONE"], "give it a (since) in proto/")
  }

  private static func withoutVersion() -> [String] {
    var found: [String] = []
    var seen: Set<String> = []
    var left = Methods.all.filter { $0.since != nil }.flatMap { [$0.request, $0.response] }
    while let name = left.popLast() {
      guard name.hasPrefix("carillon.v1."), seen.insert(name).inserted else { continue }
      let short = name.dropFirst("carillon.v1.".count)
      found += (schema.values[name] ?? []).filter { $0.number != 0 && $0.since == 0 }
        .map { "\(short).\($0.name)" }
      guard let message = schema.messages[name], !message.isMapEntry else { continue }
      for field in message.fields {
        if field.since == 0 {
          if field.isOutputOnly || field.isWording { continue }
          found.append("\(short).\(field.name)")
        } else {
          left.append(field.typeName)
        }
      }
    }
    return found
  }

  @Test func onlyMethodsThatChangeStateHaveAVersion() {
    #expect(Methods.ExecutionService.enqueue.since == 1)
    #expect(Methods.WorkerService.work.since == 1)
    #expect(Methods.ExecutionService.getExecution.since == nil)
    #expect(Methods.MaintenanceService.compact.since == nil)
    #expect(Methods.ExecutionService.enqueue.requestRules == EnqueueRequest.rules)
    #expect(Methods.JobService.deleteJob.responseRules == Empty.rules)
  }
}

import Messages
import TestKit
import Testing
import Units

/// The rules find in a message's bytes what a machine version does not support.
@Suite struct RulesTests {
  static let schema = RoundTripTests.schema
  static let own = Registry.messages.filter { $0.typeName.hasPrefix("carillon.v1.") }

  // MARK: What the previous machine version rejects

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

  static let keyed = Deduplication(key: "k")

  static let cases: [Case] = [
    Case(enqueue { $0.placement = Placement(required: "x", preferred: "y") }),
    Case(enqueue { $0.target = Target(mode: .all) }),
    Case(enqueue { $0.target = Target(mode: .unrecognized(9)) }, ["target.mode 9"]),
    Case(enqueue { $0.deduplication = Deduplication() }),
    Case(enqueue { $0.deduplication = keyed }, ["deduplication.key"]),
    Case(
      EnqueueBatchRequest(requests: [
        enqueue { _ in }, enqueue { $0.deduplication = keyed }, enqueue { _ in },
        enqueue { $0.deduplication = keyed },
      ]),
      ["requests[1].deduplication.key", "requests[3].deduplication.key"]),
    Case(step { $0.needsNothing = true }, ["job.steps[1].needs_nothing"]),
    Case(step { $0.stopOnError = false }, ["job.steps[1].stop_on_error"]),
    Case(
      UpdateSettingsRequest(settings: Settings(backups: BackupSettings())), ["settings.backups"]),
    // Output-only fields are ignored, even if the version does not set them.
    Case(
      create {
        $0.defaultsVersion = 13
        $0.usualDuration = .seconds(1)
        $0.warnings = ["x"]
        $0.lastState = .unrecognized(77)
      }),
    // Fields that the mask does not name are not read.
    Case(UpdateJobRequest(job: Job(name: "a", deduplication: keyed), updateMask: ["description"])),
    Case(
      UpdateJobRequest(
        job: Job(name: "a", deduplication: keyed), updateMask: ["deduplication.window"]),
      ["job.deduplication.key"]),
    Case(
      WorkRequest(message: .log(LogChunk(compression: .unrecognized(9)))), ["log.compression 9"]),
  ]

  @Test(arguments: cases)
  func onlyNewerAndUnknownFieldsAreUnsupported(_ row: Case) {
    for version in [0, 1, 12] as [UInt32] {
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
    let request = RulesTests.enqueue { $0.deduplication = RulesTests.keyed }
    let found = RulesTests.unsupportedFields(request, at: 12)
    #expect(found == [UnsupportedField(path: "deduplication.key", cause: .newer(13))])
    #expect(RulesTests.unsupportedFields(request, at: 13).isEmpty)
  }

  @Test(arguments: [12, 13] as [UInt32])
  func whatIsNotStoredIsUnsupportedAtEveryVersion(_ version: UInt32) {
    #expect(
      RulesTests.unsupportedFields(Binding(role: .anyone), at: version)
        == [UnsupportedField(path: "role", value: "ANYONE", cause: .unsupported)])
    #expect(
      RulesTests.unsupportedFields(EnqueueResponse(warnings: ["x"]), at: version)
        == [UnsupportedField(path: "warnings", cause: .unsupported)])
    let execution = Execution(id: "x", workerHost: "h").encoded()
    #expect(Execution.rules.kept(execution, at: version) == Execution(id: "x").encoded())
    #expect(Execution.rules.known(execution, at: version) == execution)
  }

  @Test func unknownFieldsAreReported() {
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
      rules.unsupportedFields(in: bytes, at: 12) == [
        UnsupportedField(path: "job: field 999", cause: .unknown),
        UnsupportedField(path: "field 1000", cause: .unknown),
      ])
  }

  /// protobuf-c takes a field's number modulo 2^29. Other readers may find another field, so such a
  /// tag is refused.
  @Test func oversizedTagIsMalformed() {
    let odd: Bytes = [0xA0, 0x86, 0x80, 0x80, 0x10, 0x01]
    let job = WireWriter.make { $0.text(1, "a") } + odd
    let bytes = WireWriter.make { $0.blob(1, job) }
    let rules = CreateJobRequest.rules
    #expect(
      rules.unsupportedFields(in: bytes, at: 12) == [UnsupportedField(path: "", cause: .malformed)])
  }

  @Test func reportedFieldsAreLimited() {
    let request = RulesTests.enqueue { $0.deduplication = RulesTests.keyed }
    let requests = Array(repeating: request, count: 100)
    let bytes = EnqueueBatchRequest(requests: requests).encoded()
    let rules = EnqueueBatchRequest.rules
    #expect(rules.unsupportedFields(in: bytes, at: 1).count == 20)
    #expect(
      rules.unsupportedFields(in: bytes, at: 1, limit: 3).map(\.path).last
        == "requests[2].deduplication.key")
  }

  /// The rules see what the decoder sees: zero and empty values count as absent, and the last of
  /// several values wins.
  @Test func rulesSeeWhatTheDecoderSees() {
    func paths(_ bytes: Bytes, _ rules: MessageRules) -> [String] {
      rules.unsupportedFields(in: bytes, at: 12).map(\.path)
    }
    let (set, zero) = (WireWriter.make { $0.number(30, 1) }, WireWriter.make { $0.number(30, 0) })
    #expect(paths(zero + set, FlowStep.rules) == ["needs_nothing"])
    #expect(paths(set + zero, FlowStep.rules).isEmpty)
    #expect(paths(WireWriter.make { $0.text(1, "") }, BackupSettings.rules).isEmpty)
    let (anyone, viewer) = (Binding(role: .anyone).encoded(), Binding(role: .viewer).encoded())
    #expect(paths(viewer + anyone, Binding.rules) == ["role"])
    #expect(paths(anyone + viewer, Binding.rules).isEmpty)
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
    #expect(EnqueueResponse.rules.kept(deep, at: 1) == deep)
    #expect(EnqueueResponse.rules.unsupportedFields(in: deep, at: 1).map(\.cause) == [.malformed])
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
        for version in [1, 12] as [UInt32] {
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
    var job = Job(name: "a", handler: "run", defaultsVersion: 13)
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

  @Test func earlierBuildSeesOnlyKnownFields() throws {
    let request = RulesTests.enqueue { $0.deduplication = RulesTests.keyed }
    #expect(EnqueueRequest.rules.known(request.encoded(), at: 13) == request.encoded())
    let before = try EnqueueRequest(decoding: EnqueueRequest.rules.known(request.encoded(), at: 12))
    #expect(before == RulesTests.enqueue { $0.deduplication = Deduplication() })
    #expect(EnqueueRequest.rules.known([0xFF], at: 12) == [0xFF])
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

  // MARK: Methods

  @Test func onlyCommandsHaveAVersion() {
    #expect(Methods.ExecutionService.enqueue.since == 0)
    #expect(Methods.WorkerService.work.since == 0)
    #expect(Methods.MaintenanceService.createBackup.since == 13)
    #expect(Methods.ExecutionService.getExecution.since == nil)
    #expect(Methods.MaintenanceService.compact.since == nil)
    #expect(Methods.ExecutionService.enqueue.requestRules == EnqueueRequest.rules)
    #expect(Methods.JobService.deleteJob.responseRules == Empty.rules)
  }
}

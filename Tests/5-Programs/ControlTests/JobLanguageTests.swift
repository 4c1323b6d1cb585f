import Messages
import Testing
import Units
import YAML

@testable import Control
@testable import Definitions
@testable import StateMachine

/// A job that is written once has the same meaning in a job file and in a manifest.
@Suite struct JobLanguageTests {
  /// Values for the fields that need more than their type says, as JSON.
  private static let samples = [
    "enabled": "false", "schedule": #""@daily""#, "zone": #""Asia/Tokyo""#, "cron": #""@hourly""#,
    "shell": #""/bin/bash""#, "directory": #""/srv""#, "writable_paths": #"["/srv"]"#,
    "placement.required": #""a = b""#, "placement.preferred": #""a = b""#, "filter": #""key = a""#,
    "notify.to": #"["a@example.org"]"#, "secrets": #"[{"name": "s", "descriptor": "5"}]"#,
    "pools": #"[{"pool": "p", "units": 2}]"#, "indexed_labels": #"[{"key": "k", "pointer": "/k"}]"#,
    "steps": #"""
    [{"name": "a", "command": "x", "on": "web1", "allow_failure": "true", "retry_delay": "1m 5s"}]
    """#,
    "exclusions": #"[{"cron": "@daily", "span": "1h", "zone": "UTC"}]"#, "edition": "2027",
    "launcher_options": #"{"port": 22}"#, "interval": #"{"every": 7, "unit": "week"}"#,
    "retry.backoff": #""fixed""#, "target.count": "3", "content_type": #""application/json""#,
    "notify.remind_every": #""7h""#,
  ]

  /// The other fields that a field, or any field of a message, needs.
  private static let contexts: [String: [String: String]] = [
    "handler": [:], "steps": [:], "reuse": ["handler": #""a.py#run""#],
    "launcher_options": ["launcher": #""ssh""#], "target": ["target.mode": #""all""#],
    "target.mode": [:], "target.count": ["target.mode": #""count""#],
    "rate": ["rate.permits": "1", "rate.period": #""1s""#],
    "approval": ["approval.by": #""admin""#],
    "deduplication": ["deduplication.conflict": #""throttle""#, "deduplication.window": #""1s""#],
  ]

  private static func sample(_ path: String, _ key: ManifestKey) -> String {
    if let sample = samples[path] { return sample }
    switch key.value {
    case .text: return path.hasSuffix("pointer") ? #""/a""# : #""seven""#
    case .number(let range), .numberOrPercent(let range): return "\(max(range.lowerBound, 7))"
    case .duration: return #""7m""#
    case .size: return #""7MiB""#
    case .flag: return "true"
    case .choice(let words): return "\"\(words.last ?? "")\""
    case .choices(let words): return "[\"\(words[0])\"]"
    case .texts: return #"["seven"]"#
    case .numbers: return "[7]"
    case .time: return #""2037-01-05T09:00:00Z""#
    case .labels: return #"{"a": 7}"#
    default: return #"{"type": "object"}"#
    }
  }

  /// Builds an object from paths such as `retry.delay`.
  private static func object(_ values: [String: String]) -> String {
    let members = Dictionary(grouping: values, by: \.key.topLevelField).map { key, inner in
      let rest = inner.map { (String($0.key.dropFirst(key.count + 1)), $0.value) }
      return "\"\(key)\": " + (values[key] ?? object(Dictionary(rest) { $1 }))
    }
    return "{" + members.sorted().joined(separator: ", ") + "}"
  }

  private static func spellings(of field: DefinitionField<some WireMessage>) -> Set<String> {
    let own = field.manifest.map { ($0.objects + [$0.key.name]).joined(separator: ".") }
    return [field.path, JobKeys.camelCase(field.path), own ?? field.path]
  }

  private func manifest(of job: String, isYAML: Bool) throws(YAMLError) -> ManifestSource {
    let text = Bytes("{\"capabilities\": {\"jobs\": {\"handlers\": [\n\(job)]}}}".utf8)
    return isYAML ? try ManifestSource(yaml: text, name: "m") : try .init(json: text, name: "m")
  }

  /// Expects that both readers store the same job, and returns it.
  @discardableResult
  private func expectSame(_ job: String, isYAML: Bool = false) throws -> JobSpec {
    let file = try FileObject.documents(file: isYAML ? "j.yaml" : "j.json", text: Bytes(job.utf8))
    var wanted = try WantedJob(file[0])
    wanted.job.module = "m"
    let stated = try JobValidation.definition(JobPlan(wanted, in: StoredJobs()).job)
      .effectiveMessage
    let handler = try Manifest(parsing: manifest(of: job, isYAML: isYAML).json).handlers[0]
    var schedules = handler.schedules
    if !handler.schedule.isEmpty {
      schedules.append(Schedule(name: "default", zone: handler.zone))
      schedules[0].timing = .cron(handler.schedule)
    }
    let declared = handler.definition.effectiveMessage
    let spec = JobSpec(stated, wanted.schedules.map(\.schedule), Settings())
    #expect(FieldTable.job.differencesInValues(stated, declared) == [], "\(job)")
    #expect(spec.schedules == JobSpec(declared, schedules, Settings()).schedules, "\(job)")
    return spec
  }

  @Test func everySpellingOfEveryFieldOfAJob() throws {
    for field in FieldTable.job.leaves {
      guard let key = field.manifest?.key, !key.isRemoved else { continue }
      var base = Self.contexts[field.path] ?? Self.contexts[field.path.topLevelField] ?? [:]
      if FieldTable.listening.contains(where: { $0.path == field.path }) {
        base["event"] = #""a.b""#
      }
      if !["handler", "steps", "reuse"].contains(field.path) { base["command"] = #""x""# }
      (base["name"], base[field.path]) = (#""j""#, nil)
      var specs: Set<JobSpec> = []
      for spelling in Self.spellings(of: field) {
        let job = Self.object(base.merging([spelling: Self.sample(field.path, key)]) { $1 })
        #expect(throws: Never.self, "\(job)") { specs.insert(try expectSame(job)) }
      }
      #expect(specs.count == 1, "\(field.path)")
      let isShown = !["schedule", "edition"].contains(field.path)
      #expect((specs.first?.job[field.path] != nil) == isShown, "\(field.path)")
    }
  }

  @Test func everySpellingOfEveryFieldOfASchedule() throws {
    for field in FieldTable.schedule.leaves {
      let key = try #require(field.manifest?.key)
      let base = Timing.fields.contains(field.path) ? [:] : ["cron": #""@daily""#]
      var specs: Set<JobSpec> = []
      for spelling in Self.spellings(of: field) {
        let value = spelling == "every" ? #""7w""# : Self.sample(field.path, key)
        let schedule = Self.object(base.merging([spelling: value]) { $1 })
        let job = #"{"name": "j", "command": "x", "schedules": [\#(schedule)]}"#
        #expect(throws: Never.self, "\(job)") { specs.insert(try expectSame(job)) }
      }
      #expect(specs.count == 1, "\(field.path)")
    }
  }

  @Test(arguments: [
    "on: web1", "on: 'web1,web2', placement: {preferred: a = b}", "on: rack=b4, target: all",
    "target: 3", "target: one", "target: {mode: all, wave: 25%}", "at_boot: yes, timeouts: null",
    "retry: {retries: '2', max_delay: 1h 30m}", "concurrency: {limit: 1, limit_per_key: 2}",
    "zone: UTC, schedules: [{every: 1h30m}]", "environment: {A: 1.10}, approval: {}",
    "schedules: [{interval: {every: 2, unit: MONTH, anchor_time: 2037-01-05T09:00:00Z}}]",
    "payload_schema: {properties: {a: {type: string, default: 1.10}}}",
    "target: {wave: 2}, deduplication: {}", "target: {count: 2}",
    "edition: 2027, target: {wave: 2}",
    "event: vm.*, filter: key = a, coalesce: yes, reenter: 1, include_parts: no",
  ])
  func shortFormsAndLooseValues(keys: String) throws {
    try expectSame("{name: j, command: x, \(keys)}", isYAML: true)
  }

  @Test(arguments: [
    (#""on": """#, "on: invalid value"), (#""on": null"#, "on: invalid value"),
    (#""on": "a", "placement": {"required": "b = c"}"#, "also given"),
    (#""zone": "UTC", "timezone": "UTC""#, "also given"),
    (#""retries": 1, "retry": {"retries": 2}"#, "also given"),
    (#""target": "web1""#, "use all, one, or a number"),
    (#""timeouts": {"atempt": "1m"}"#, "did you mean attempt?"),
  ])
  func bothRejectAMistakeWithItsLine(keys: String, words: String) {
    let job = #"{"name": "j", "command": "x", \#(keys)}"#
    let problem = #expect(throws: Problem.self) {
      try WantedJob(FileObject(file: "j.json", text: Bytes(job.utf8)))
    }
    let error = #expect(throws: YAMLError.self) { try manifest(of: job, isYAML: false) }
    #expect(problem?.text.contains(words) == true, "\(problem?.text ?? "")")
    #expect(error?.sentence.contains(words) == true && error?.position.line == 2)
  }

  @Test(arguments: [
    ("placement: {required: }", "placement.required: the value is blank"),
    ("placement: {required: ' '}", "placement.required: the value is blank"),
    ("placement: ", "placement: the value is blank"),
    ("approval: ", "approval: the value is blank"),
    ("placement: {required: null}, approval: null", ""), ("placement: {preferred: }", ""),
  ])
  func bothRejectOnlyABlankRestriction(keys: String, expected: String) throws {
    let job = "{name: j, command: x, \(keys)}"
    let file = try FileObject.documents(file: "j.yaml", text: Bytes(job.utf8))[0]
    if expected.isEmpty {
      #expect(try WantedJob(file).job.placement == nil)
      _ = try manifest(of: job, isYAML: true)
      return
    }
    let problem = #expect(throws: Problem.self) { try WantedJob(file) }
    let error = #expect(throws: YAMLError.self) { try manifest(of: job, isYAML: true) }
    #expect(problem?.message == "j.yaml, line 1: \(expected)")
    #expect(error?.what == expected && error?.position.line == 2)
  }

  @Test(arguments: [
    (
      "j.json", #"{"placement": {"required": " "}}"#,
      "j.json, line 1: placement.required: the value"
    ),
    ("j.yaml", "name: j\ncommand: echo issue #42", "j.yaml, line 2: YAML ends this command"),
    (
      "j.yaml", "name: j\ncommand: x\nresources: {network: false}",
      "resources.network has no effect"
    ),
  ])
  func aJobFileThatWouldRunDifferentlyIsRejected(name: String, text: String, expected: String) {
    let problem = #expect(throws: Problem.self) {
      try WantedJob(FileObject.documents(file: name, text: Bytes(text.utf8))[0])
    }
    #expect(problem?.message.contains(expected) == true, "\(problem?.message ?? "")")
  }

  @Test func aManifestInJSONCannotHaveABlankPlacement() {
    let job = #"{"name": "j", "command": "x", "placement": {"required": ""}}"#
    let error = #expect(throws: YAMLError.self) { try manifest(of: job, isYAML: false) }
    #expect(error?.what == "placement.required: the value is blank" && error?.position.line == 2)
  }

  @Test(arguments: [true, false])
  func refusalOfARewrittenKeyPointsToItsLine(isYAML: Bool) throws {
    let job = "{\"name\": \"j\", \"command\": \"x\", \"timeouts\": {\n\"attempt\": 300}}"
    let source = try manifest(of: job, isYAML: isYAML)
    let refusal = try #require(ManifestCheck(source.json).refusals.first)
    #expect(source.position(ofField: "manifest" + ManifestCheck.pointer(refusal))?.line == 3)
  }

  @Test func storedTargetWithoutAModeStaysOnOneHostThroughAnExport() throws {
    let job = Job(name: "j", target: Target(wave: 2), command: "x")
    let file = try FileObject(file: "j.json", text: JobSpec.file(of: [StoredJobs().spec(of: job)]))
    #expect(try JobFile.jobs(in: file).map(\.job.target?.isSpread) == [false])
  }

  /// A manifest that an earlier release accepted is logged byte for byte, so applying it changes nothing.
  @Test func manifestWithItsOwnKeysIsNotRewritten() throws {
    let text = Bytes(
      """
      { "name": "m", "capabilities": {"jobs": {"handlers": [{"name": "j", "timeout": 60000,
        "retry": {"delay": "1s"}, "concurrency": 2, "config": {"at_boot": "true"}, "target": null,
        "command": "x", "environment": {"A_B": "1"}, "schedules": [{"every": "90m"}]}]}}}
      """.utf8)
    #expect(try ManifestSource(json: text, name: "m").json == text)
    #expect(ManifestCheck(text, at: StateMachine.oldestVersion).refusals == [])
  }

  @Test(arguments: [
    ("timout: 1m", "did you mean timeout?"), ("env: {}", "did you mean environment?"),
    ("working-directory: /", "did you mean directory?"), ("cron: x", "did you mean schedule?"),
    ("memory: 1GiB", "set it as memoryBytes inside the object resources"),
    ("steps: [{name: a, depends_on: [b]}]", "did you mean needs?"),
    ("steps: [{name: a, if: x}]", "did you mean condition?"),
    ("schedules: [{cron: x, zoen: UTC}]", "did you mean"), ("xyzzy: 1", "job-fields.md"),
    ("rate: {xyzzy: 1}", "the valid keys are permits, period, burst, keyPointer"),
  ])
  func unknownKeySuggestsTheNearest(keys: String, hint: String) {
    let problem = #expect(throws: Problem.self) {
      let text = Bytes("- {name: j, command: x, \(keys)}".utf8)
      return try FileObject.documents(file: "j.yaml", text: text).flatMap(JobFile.jobs)
    }
    #expect(problem?.hint?.contains(hint) == true, "\(problem?.text ?? "")")
  }
}

internal import ArgumentParser
internal import Messages
internal import Units

/// The settings of a job that `job create` and `job update` share.
struct JobOptions: ParsableArguments {
  @Option var module: String?
  @Option var description: String?
  @Option(completion: Completion.queues) var queue: String?
  @Option(help: "1 (highest) to 9.") var priority: UInt32?
  @Option(help: "The longest time for one attempt, as in 5m.") var attemptTimeout: String?
  @Option(help: "The most attempts after the first one.") var retries: UInt32?
  @Option(help: "The most executions at a time; 0 is no limit.") var concurrency: UInt32?
  @Option(help: "A cron expression, for a schedule named 'default'.") var schedule: String?
  @Option(help: "The IANA zone of that schedule (default UTC).") var zone: String?
  @Option(help: "JSON, or @file.") var config: String?
  @Option(help: "The most memory of an attempt, in bytes; above it the attempt is killed.")
  var memory: UInt64?
  @Option(help: "The most CPU time of an attempt, as in 90s.") var cpuTime: String?
  @Option(help: "The most processes of an attempt.") var processes: UInt32?
  @Option(help: "The most open files of each of its processes.") var openFiles: UInt32?
  @Option(help: "The largest file that it may write, in bytes (default 1 GiB).")
  var fileSize: UInt64?
  @Option(
    help: ArgumentHelp(
      "A JSON Schema that each payload has to satisfy; - is standard input.", valueName: "file"),
    completion: .file())
  var payloadSchema: String?
  @Option(
    help: ArgumentHelp(
      "A label that lists find by an index, also taken from the payload; up to four times.",
      valueName: "key[=/pointer]"))
  var indexLabel: [String] = []
  @Option(help: ArgumentHelp("A label of the job; may be repeated.", valueName: "key=value"))
  var label: [String] = []

  /// Sets what was given, and returns those fields by their names in an update's mask.
  @discardableResult
  func apply(to job: inout Job) throws -> [String] {
    var mask: [String] = []
    func set<Value>(_ name: String, _ value: Value?, _ change: (inout Job, Value) -> Void) {
      guard let value else { return }
      change(&job, value)
      if !mask.contains(name) { mask.append(name) }
    }
    func limit<Value>(_ value: Value?, _ field: WritableKeyPath<ResourceLimits, Value>) {
      set("resources", value) { job, value in
        var limits = job.resources ?? ResourceLimits()
        limits[keyPath: field] = value
        job.resources = limits == ResourceLimits() ? nil : limits
      }
    }
    set("module", module) { $0.module = $1 }
    set("description", description) { $0.description = $1 }
    set("queue", queue) { $0.queue = $1 }
    set("priority", priority) { $0.priority = $1 }
    set("schedule", schedule) { $0.schedule = $1 }
    set("zone", zone) { $0.zone = $1 }
    set("concurrency", concurrency) { $0.concurrency = $1 == 0 ? nil : Concurrency(limit: $1) }
    set("retry", retries) { job, retries in
      job.retry = job.retry ?? RetryPolicy()
      job.retry?.retries = retries
    }
    set("timeouts", try attemptTimeout.map { try JobOptions.span($0, least: .zero) }) { job, span in
      job.timeouts = job.timeouts ?? Timeouts()
      job.timeouts?.attempt = span
    }
    set("config", try config.map(Payload.read)) { $0.config = $1 }
    limit(memory, \.memoryBytes)
    limit(processes, \.processes)
    limit(openFiles, \.openFiles)
    limit(fileSize, \.fileBytes)
    if let cpuTime {
      limit(.some(try JobOptions.span(cpuTime, least: .microseconds(1))), \.cpuTime)
    }
    set("payload_schema", try payloadSchema.map(JobOptions.schema)) { $0.payloadSchema = $1 }
    if !indexLabel.isEmpty {
      set("indexed_labels", try indexLabel.map(JobOptions.indexedLabel)) { $0.indexedLabels = $1 }
    }
    if !label.isEmpty { set("labels", try label.map { try Label(flag: $0) }) { $0.labels = $1 } }
    return mask
  }

  private static func span(_ text: String, least: Timeout) throws -> Timeout {
    guard let span = SpanText.parse(text), span >= least else {
      throw Problem("'\(text)' is no time span", hint: "as in 90s or 5m", status: .usage)
    }
    return span
  }

  /// Also takes `@file`, as `--config` does.
  static func schema(_ file: String) throws -> Bytes {
    let path = file.hasPrefix("@") ? String(file.dropFirst()) : file
    if path.hasPrefix("{") {
      throw Problem(
        "--payload-schema takes a file, not JSON", hint: "- reads standard input", status: .usage)
    }
    guard let bytes = try JSONFile.text(path, limit: 4 << 20) else {
      throw Problem("there is no file \(path)", status: .missing)
    }
    let name = path == "-" ? "standard input" : path
    guard !bytes.isEmpty else {
      throw Problem(
        "\(name) is empty", hint: "to remove a schema: clusterctl job update --no-payload-schema",
        status: .data)
    }
    try JSONFile.check(bytes, of: name)
    return bytes
  }

  static func indexedLabel(_ text: String) throws -> IndexedLabel {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard !parts[0].isEmpty, parts.count == 1 || parts[1].hasPrefix("/") else {
      throw Problem(
        "--index-label '\(text)' is neither a key nor key=/pointer",
        hint: "as in customer, or customer=/order/customer for that field of the payload",
        status: .usage)
    }
    return IndexedLabel(key: String(parts[0]), pointer: parts.count == 1 ? "" : String(parts[1]))
  }
}

struct JobUpdate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "update",
    abstract: "Change the settings of a job that are given; the others stay.",
    discussion: """
      --label replaces all labels of the job, and --index-label all indexed labels.

      Examples:
        clusterctl job update invoice --payload-schema invoice.json --index-label customer=/customer
        clusterctl job update invoice --no-payload-schema --retries 5 --label team=billing
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "Name or id.", completion: Completion.jobs) var job: String
  @Option(help: "The handler that runs it.") var handler: String?
  @OptionGroup var settings: JobOptions
  @Flag(help: "Remove the payload schema.") var noPayloadSchema = false
  @Flag(help: "Remove all labels.") var noLabels = false
  @Flag(help: "Remove all indexed labels.") var noIndexLabels = false
  @Flag(help: "Check the definition, and change nothing.") var dryRun = false

  func run(on cluster: Cluster) async throws {
    let stored: Job = try await cluster.read(Methods.JobService.getJob, GetJobRequest(job: job))
    let request = try request(for: stored)
    let changed: Job = try await cluster.write(Methods.JobService.updateJob, request)
    let fields = request.updateMask.joined(separator: ", ")
    Printer(format: cluster.output).object(changed, name: changed.name) {
      if dryRun { return ["job \(changed.name) would be updated: \(fields)"] }
      return changed.version == stored.version && changed.schedule == stored.schedule
        && changed.zone == stored.zone
        ? ["job \(changed.name) unchanged"]
        : ["job \(changed.name) updated to version \(changed.version): \(fields)"]
    }
  }

  func request(for stored: Job) throws -> UpdateJobRequest {
    // A mask replaces these as a whole, so what no flag names is sent back as it was read.
    var job = Job(name: stored.name, handler: handler ?? "")
    (job.retry, job.timeouts, job.resources) = (stored.retry, stored.timeouts, stored.resources)
    var mask = try (handler == nil ? [] : ["handler"]) + settings.apply(to: &job)
    let removals = [
      (noPayloadSchema, "payload_schema", "--payload-schema and --no-payload-schema"),
      (noLabels, "labels", "--label and --no-labels"),
      (noIndexLabels, "indexed_labels", "--index-label and --no-index-labels"),
    ]
    for (isGiven, field, flags) in removals where isGiven {
      if mask.contains(field) { throw Problem("give one of \(flags), not both", status: .usage) }
      mask.append(field)
    }
    // An empty mask would replace the whole definition.
    guard !mask.isEmpty else {
      throw Problem("no setting is given", hint: "see clusterctl job update --help", status: .usage)
    }
    return UpdateJobRequest(
      job: job, updateMask: mask, expectedVersion: stored.version, validateOnly: dryRun)
  }
}

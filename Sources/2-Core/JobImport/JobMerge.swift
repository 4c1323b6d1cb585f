import Definitions
public import Messages
import StateMachine
import Units

/// A three-way merge of a line or timer into its job. Each value that has changed in the file since
/// the last import is updated. All other values are kept, because an operator may have edited them.
public struct JobMerge: Sendable {
  public struct Options: Sendable {
    /// Whether to replace operators' edits with the imported values.
    public var overwrites = false

    public init() {}
  }

  public struct Difference: Sendable, Hashable {
    public enum Outcome: String, Sendable {
      case changed = "CHANGED"
      /// Both the file and an operator changed the value, or `overwrites` is set.
      case editReplaced = "EDIT_REPLACED"
      case editKept = "EDIT_KEPT"
    }

    public var field: String
    /// The job's current value and the imported value. An empty string means that there is no value.
    public var current: String
    public var imported: String
    public var outcome: Outcome
  }

  public enum ScheduleChange: Sendable {
    case create(Schedule)
    case update(Schedule, mask: [String])
    case delete(name: String)
  }

  /// The job to write. Its record does not cover `scheduleChanges` yet, so that the next import
  /// does not mistake them for edits if this import is interrupted.
  public private(set) var job: Job
  /// The top-level fields of `job` that differ from those in the cluster.
  public private(set) var mask: Set<String> = []
  public private(set) var scheduleChanges: [ScheduleChange] = []
  /// The record to write after `scheduleChanges` are applied, or nil if `job` already has it.
  public private(set) var finalRecord: String?
  /// The differences between the stored job and the import. Empty for a new job.
  public private(set) var differences: [Difference] = []

  private static let schedulePrefix = "schedules."
  private let overwrites: Bool
  /// The record of the last import, or nil for a job without one.
  private var base: ImportRecord?
  private var record = ImportRecord()

  /// - Parameters:
  ///   - schedules: the schedules that `one.match` has in the cluster.
  ///   - replaced: the name of an enabled job of the same set that this import deletes.
  public init(
    _ one: ImportedJob, of result: Import, schedules: [Schedule] = [],
    replacing replaced: String? = nil, options: Options = Options()
  ) {
    overwrites = options.overwrites
    base = one.match == nil ? ImportRecord() : one.match.flatMap(ImportRecord.init(of:))
    job = one.match ?? one.job

    mergeFields(of: one, result.options)
    mergeVariables(of: one, result)
    if job.importSet != one.job.importSet {
      let (old, new) = (job.importSet ?? "", one.job.importSet ?? "")
      differences.append(Difference(field: "set", current: old, imported: new, outcome: .changed))
      job.labels = job.labels.filter { $0.key != ImportedJob.setLabel } + one.job.labels
      mask.insert("labels")
    }
    // A job that is enabled has been handed over, and stays that way.
    if result.options.watches, job.enabled == false, !job.watched || job.awaitsImportEnable {
      (job.watched, job.enabled) = (true, job.awaitsImportEnable)
      mask.formUnion(["watched", "enabled"])
      differences.append(
        Difference(field: "watched", current: "", imported: "true", outcome: .changed))
    }
    (record[.job], record[.identity]) = (JobName.hash(job.name), one.identity)
    (record[.scope], record[.origin]) = (JobName.hash(result.options.scope), one.origin)
    record[.replaces] = base?[.replaces] ?? (job.isNewlyImported ? replaced : nil)
    var interim = record
    interim.entries.merge(base?.entries.filter { $0.key.hasPrefix(Self.schedulePrefix) } ?? [:]) {
      $1
    }
    mergeSchedules(of: one, schedules)
    if one.match == nil { differences = [] }

    // A record allows a paused job to start requested runs. A run that was already waiting must not
    // start as a side effect.
    let hasForgottenRun =
      job.importRecord.isEmpty && job.isNewlyImported
      && job.counts.contains { $0.name == "WAITING" && $0.count > 0 }
    guard !hasForgottenRun else { return }
    let text = (scheduleChanges.isEmpty ? record : interim).text
    if text != job.importRecord { mask.insert("import_record") }
    job.importRecord = text
    if text != record.text { finalRecord = record.text }
  }

  private mutating func mergeFields(of one: ImportedJob, _ options: ImportOptions) {
    var unstated: Set<String> = []
    if !one.schedules.contains(where: { $0.catchUp != .unspecified }) {
      unstated.insert("timeouts.start_within")
    }
    if one.match != nil, !statesRecipients(one) {
      unstated.formUnion(options.mailsOutput == nil ? ["notify.to", "notify.on"] : ["notify.to"])
    }
    // Without a record, the name still shows which host the job was imported for. A hashed name
    // also identifies the command, the input and the user.
    var known = ["placement.required": one.job.placement?.required ?? ""]
    if let line = one.line, JobName.stem(of: job.name) == one.hashedName {
      known.merge(["command": line.command, "input": one.job.input, "user": one.job.user]) { $1 }
    }
    let keptDefaults = fieldsWithOldDefaults(of: one, options)
    var merged = job
    for field in ImportField<Job>.all {
      record.entries[field.path] = base?.entries[field.path]
      // With today's default as the last imported value, the job's own value counts as an edit.
      if keptDefaults.contains(field.path), let hash = ImportRecord.hash(field.text(one.job)) {
        known[field.path] = field.text(one.job)
        base?.entries[field.path] = hash
        record.entries[field.path] = hash
      }
      guard !unstated.contains(field.path) else { continue }
      if merge(field, of: one.job, into: &merged, lastImported: known[field.path]) {
        mask.insert(field.path == "background" ? "wait_for_background" : field.path.parts(".")[0])
        if merged.keepBackground != job.keepBackground { mask.insert("keep_background") }
      }
    }
    job = merged
  }

  /// Returns the fields whose imported values would change the job only because the release that first
  /// imported it had other defaults.
  private func fieldsWithOldDefaults(of one: ImportedJob, _ options: ImportOptions) -> Set<String> {
    guard one.match != nil else { return [] }
    var paths: Set<String> = []
    if job.orderGroup.isEmpty || base?.entries["order_group"] == nil { paths.insert("order_group") }
    // A missing record may have been lost, but jobs from release 0.3.0 never kept background
    // processes.
    guard base.map({ $0[.earlierDefaults] != nil }) ?? !job.keepBackground else { return paths }
    if one.job.keepBackground { paths.insert("background") }
    if options.mailsOutput == nil { paths.insert("notify.on") }
    // That release notified only the full addresses in MAILTO. If those have changed, the file wins.
    let all = one.recipients == .flag ? [] : one.job.notify?.to ?? []
    let full = one.recipients == .user ? [] : all.filter { JobCheck.isMailAddress($0) }
    let isSame = base.map { $0.entries["notify.to"] == JobName.hash(full.joined(separator: ", ")) }
    if full != all, full.isEmpty || isSame != false { paths.insert("notify.to") }
    return paths
  }

  /// Whether the import specifies recipients. A default recipient does not replace those set by
  /// `--notify` or by an operator.
  private func statesRecipients(_ one: ImportedJob) -> Bool {
    switch one.recipients {
    case .flag, .mailTo: true
    case .user:
      job.notify?.to.isEmpty != false
        && base?.entries["notify.to"].map { $0 == JobName.hash(one.job.user) } != false
    case .silenced: !job.environment.contains(Label("MAILTO", ""))
    case .unstated: false
    }
  }

  private mutating func mergeVariables(of one: ImportedJob, _ result: Import) {
    var merged = job
    let all = one.job.environment + job.environment
    for name in Set(all.map(\.key)).sorted() {
      // Skip a variable that an operator has replaced with a secret.
      let deliveries = job.secrets.map(\.delivery)
      if deliveries.contains(.environment(name)) || deliveries.contains(.file(name)) { continue }
      let (key, count) = (ImportRecord.key(ofVariable: name), differences.count)
      if merge(.variable(name), key: key, of: one.job, into: &merged) { mask.insert("environment") }
      if differences.count > count, all.contains(where: { $0.key == name && result.isPassword($0) })
      {
        if !differences[count].current.isEmpty { differences[count].current = "***" }
        if !differences[count].imported.isEmpty { differences[count].imported = "***" }
      }
    }
    job = merged
  }

  private mutating func mergeSchedules(of one: ImportedJob, _ stored: [Schedule]) {
    let further = (one.schedules + stored).map(\.name).filter {
      $0.hasPrefix(ImportedJob.schedulePrefix)
    }
    for name in ["default"] + Set(further).sorted() {
      let wanted = one.schedules.first { $0.name == name }
      let old = stored.first { $0.name == name }
      var merged = old ?? Schedule(name: name, job: job.name)
      var paths: [String] = []
      let fields = ImportField<Schedule>.options
      for field in name == "default" ? fields : ImportField<Schedule>.timing + fields {
        let path = "\(Self.schedulePrefix)\(name).\(field.path)"
        // The other fields of a deleted or soon-to-be-deleted schedule do not matter.
        if field.path != "cron", (name == "default" ? job.schedule : merged.expression).isEmpty {
          record.entries[path] = base?.entries[path]
        } else if field.path == "catch_up_window", base?.entries[path] == nil, !overwrites,
          let window = old?.catchUpWindow, window != .hours(24), window != wanted?.catchUpWindow
        {
          // Imports before release 0.5.0 left the default window, so this one is an operator's choice.
          continue
        } else if merge(field, path: path, of: wanted ?? Schedule(), into: &merged) {
          paths.append(field.path)
        }
      }
      if paths.isEmpty { continue }
      if name == "default" || old != nil && !merged.expression.isEmpty {
        scheduleChanges.append(.update(merged, mask: paths))
      } else if let wanted {
        scheduleChanges.append(.create(wanted))
      } else {
        scheduleChanges.append(.delete(name: name))
      }
    }
  }

  /// Merges one field, and returns whether `current` changed.
  /// - Parameter lastImported: the value at the last import, if it is known without a record.
  private mutating func merge<Subject>(
    _ field: ImportField<Subject>, path: String? = nil, key: String? = nil, of wanted: Subject,
    into current: inout Subject, lastImported: String? = nil
  ) -> Bool {
    let path = path ?? field.path
    let (key, new, old) = (key ?? path, field.text(wanted), field.text(current))
    if new.isEmpty, field.absence == .keeps {
      record.entries[key] = base?.entries[key]
      return false
    }
    record.entries[key] = ImportRecord.hash(new)
    guard new != old else { return false }
    // Without a record, assume that any value that the file specifies has changed in the file.
    let assumed = lastImported ?? (new.isEmpty && field.absence != .removes ? "" : old)
    let last = base.map { $0.entries[key] } ?? ImportRecord.hash(assumed)
    let isChanged = last != record.entries[key]
    if !isChanged, new.isEmpty, field.absence == .usual { return false }
    let isEdited = last != nil && last != ImportRecord.hash(old) || !isChanged
    let outcome: Difference.Outcome =
      !isChanged && !overwrites ? .editKept : isEdited ? .editReplaced : .changed
    differences.append(Difference(field: path, current: old, imported: new, outcome: outcome))
    if outcome != .editKept { field.copy(wanted, &current) }
    return outcome != .editKept
  }
}

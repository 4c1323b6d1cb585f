import Messages

/// The contents of `Job.import_record`: the line that the job came from, and a hash of each
/// imported value. Hashes keep the record small and free of passwords.
struct ImportRecord: Equatable {
  /// The entries that describe the job's source. All other entries are hashes of values, keyed by
  /// field path.
  enum Key: String {
    /// The job's name, so that a copy of the job is not mistaken for the original.
    case job = "@job"
    case identity = "@identity"
    /// The host, or whatever else `--on` specified.
    case scope = "@scope"
    case origin = "@origin"
    /// Releases up to 0.6.0 wrote this if the values are the defaults of 0.3.0. The next import migrates
    /// such a record.
    case earlierDefaults = "@earlier"
    /// The working job that was deleted in favor of this paused one. The cluster reads this entry, and
    /// reports the pause.
    case replaces = "@replaces"
  }

  var entries: [String: String] = [:]

  init() {}

  /// Returns nil if the job has no record, or only one copied from another job.
  init?(of job: Job) {
    entries = Dictionary(job.importRecord.words.compactMap { $0.cut(at: "=") }) { $1 }
    guard !entries.isEmpty, self[.job] == JobName.hash(job.name) else { return nil }
  }

  subscript(key: Key) -> String? {
    get { entries[key.rawValue] }
    set { entries[key.rawValue] = newValue }
  }

  var text: String { entries.map { "\($0)=\($1)" }.sorted().joined(separator: " ") }

  /// Returns nil for an empty value, which has no entry.
  static func hash(_ value: String) -> String? { value.isEmpty ? nil : JobName.hash(value) }

  /// Returns a hash that is long enough not to collide among 50,000 jobs.
  static func longHash(_ text: String) -> String { JobName.hash(text) + JobName.hash(text + "\0") }

  static let variablePrefix = "env."

  /// Returns a variable's key. The name is hashed because it can be long and can contain spaces.
  static func key(ofVariable name: String) -> String { variablePrefix + JobName.hash(name) }
}

import Messages
import Units

/// The contents of `Job.import_record`: the line that the job came from, and a hash of each
/// value that the import had for it. Hashes keep the record small, and keep a password out of it.
struct ImportRecord: Equatable {
  /// The entries that describe the job's source. All others are hashes of values, by their paths.
  enum Key: String {
    /// The job's name, so that a copy of the job does not pass for the original.
    case job = "@job"
    case identity = "@identity"
    /// The host, or whatever else `--on` said.
    case scope = "@scope"
    case origin = "@origin"
    /// Present while the job keeps the defaults of release 0.3.0.
    case earlierDefaults = "@earlier"
  }

  var entries: [String: String] = [:]

  init() {}

  /// Nil if the job has no record of its own.
  init?(of job: Job) {
    entries = Dictionary(job.importRecord.words.compactMap { $0.cut(at: "=") }) { $1 }
    guard !entries.isEmpty, self[.job] == JobName.hash(job.name) else { return nil }
  }

  subscript(key: Key) -> String? {
    get { entries[key.rawValue] }
    set { entries[key.rawValue] = newValue }
  }

  var text: String { entries.map { "\($0)=\($1)" }.sorted().joined(separator: " ") }

  /// An empty value has no entry.
  static func hash(_ value: String) -> String? { value.isEmpty ? nil : JobName.hash(value) }

  /// For what must not collide among 50,000 jobs.
  static func longHash(_ text: String) -> String { JobName.hash(text) + JobName.hash(text + "\0") }

  static let variablePrefix = "env."

  /// A variable's name can be long, and can contain blanks.
  static func key(ofVariable name: String) -> String { variablePrefix + JobName.hash(name) }
}

internal import JobImport
internal import Messages

/// Where a job is defined, which is where its next version will come from.
enum JobSource: Hashable, Comparable {
  case files(owner: String)
  case manifest(module: String)
  case django
  /// A program that uses the library for Python or for Node.js. The job does not say which.
  case program
  /// A command line, the console, the API, or a file that was applied without an owner.
  case unknown
  case imported

  init(of job: Job, isDeclared: Bool) {
    if isDeclared {
      self = .manifest(module: job.module)
    } else if job.isSetByCode {
      self = job.indexedLabels.contains { $0.key == "django-task" } ? .django : .program
    } else if !job.owner.isEmpty {
      self = .files(owner: job.owner)
    } else {
      self = job.importSet == nil ? .unknown : .imported
    }
  }

  var isCode: Bool { self == .django || self == .program }

  /// Whether the next apply removes the keys of a job that its definition lacks. The libraries and
  /// `import` take such a key for an operator's edit, and keep it.
  var replacesJobs: Bool { !isCode && self != .imported }

  /// The values that JSON output has.
  var fields: (kind: String, name: String) {
    switch self {
    case .files(let owner): ("FILES", owner)
    case .manifest(let module): ("MANIFEST", module)
    case .django: ("DJANGO", "")
    case .program: ("PROGRAM", "")
    case .unknown: ("UNKNOWN", "")
    case .imported: ("IMPORT", "")
    }
  }

  var heading: String {
    switch self {
    case .files(let owner): "The job files of owner \(owner)"
    case .manifest(let module): "The manifest of module \(module)"
    case .django: "Django tasks (the keys are arguments of @job)"
    case .program: "Python and Node.js programs"
    case .unknown:
      "Jobs without an owner (edit them only if you apply them from a file or a script)"
    case .imported: "Imported crontabs and timers (the next import keeps the added keys)"
    }
  }
}

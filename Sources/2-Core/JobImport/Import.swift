import Definitions
import Masking
public import Messages
import StateMachine

/// The jobs read from crontabs or timers, with the warnings about them.
public struct Import: Sendable {
  public static let maxJobs = 50_000
  static let maxWarnings = 100_000
  /// The maximum total size of all commands and variables. Each job repeats the variables above its
  /// line.
  static let maxBytes = 128 << 20

  public let options: ImportOptions
  public internal(set) var jobs: [ImportedJob] = []
  public private(set) var warnings: [String] = []
  /// The number of lines, timers and files that were skipped. Each has a warning.
  public private(set) var skippedCount = 0
  /// The names of the import sets, including those of files without jobs.
  public internal(set) var sets: Set<String> = []
  private var bytes = 0
  private var generalWarnings: Set<String> = []
  private let masker = Masker()

  public init(_ options: ImportOptions) { self.options = options }

  public mutating func warn(_ text: String) {
    if warnings.count < Self.maxWarnings { warnings.append(text) }
    if warnings.count == Self.maxWarnings {
      warnings.append("too many warnings; the rest are omitted")
    }
  }

  /// Adds a warning only once, because it applies to many lines or files.
  mutating func warnOnce(_ text: String) {
    if generalWarnings.insert(text).inserted { warn(text) }
  }

  mutating func skip(_ location: String, _ reason: String) {
    skippedCount += 1
    warn("\(location): not imported: \(reason)")
  }

  mutating func add(_ one: ImportedJob) throws(Unimportable) {
    guard jobs.count < Self.maxJobs, bytes < Self.maxBytes else {
      throw Unimportable(
        "a single import is limited to \(Self.maxJobs) jobs and \(Self.maxBytes >> 20) MiB")
    }
    if let problem = JobCheck.problem(of: one.job) { throw Unimportable(problem) }
    bytes += one.job.environment.reduce(one.job.command.utf8.count) { $0 + $1.value.utf8.count }
    jobs.append(one)
    if hasPassword(one.job.command) || hasPassword(one.job.input) {
      warn(
        "\(one.place): the command seems to contain a password; \(Self.secretAdvice("VARIABLE"))")
    }
  }

  func hasPassword(_ text: String) -> Bool {
    !text.isEmpty && (masker.mask(text) != text || !CommandPasswords.find(in: text).isEmpty)
  }

  func isPassword(_ variable: Label) -> Bool {
    !variable.value.isEmpty
      && (CommandPasswords.isPasswordName(variable.key) || hasPassword(variable.value))
  }

  /// Returns whether a job can have the variable. If it looks like a password, warns without
  /// quoting the value.
  mutating func admit(_ variable: Label, at location: String) -> Bool {
    let name = variable.key
    guard !name.hasPrefix("CARILLON_") else {
      warn(
        """
        \(location): ignoring \(name.cited) because CARILLON_* variables are reserved for the \
        worker; set it in the command instead
        """)
      return false
    }
    if isPassword(variable) {
      warn("\(location): \(name.cited) looks like a password; \(Self.secretAdvice(name))")
    }
    return true
  }

  private static func secretAdvice(_ variable: String) -> String {
    """
    anyone who can view the job can read it. Remove it from the file, and store it as a secret \
    with 'clusterctl secret set NAME' and 'clusterctl job update JOB --secret NAME=\(variable)'
    """
  }

  /// Makes `user` the recipient of the jobs from `index` on that have none, as cron does with a
  /// crontab's owner.
  public mutating func notifyByDefault(_ user: String, from index: Int) {
    guard JobCheck.isRecipient(user) else { return }
    for index in jobs.indices[index...] where jobs[index].job.notify == nil {
      (jobs[index].job.notify, jobs[index].recipients) = (NotifyPolicy(to: [user]), .user)
    }
  }

  /// The users who become recipients only because they own a job, each with one such job.
  public var newOwners: [(name: String, job: Job)] {
    var seen: Set<String> = []
    return jobs.compactMap { one in
      one.newOwner.flatMap { seen.insert($0).inserted ? ($0, one.job) : nil }
    }
  }

  /// Leaves the jobs' alerts to the cluster's operators.
  /// - Parameter owners: limits the change to the jobs that have one of these `newOwners`.
  public mutating func removeRecipients(owners: Set<String>? = nil) {
    for index in jobs.indices where owners.map({ $0.contains(jobs[index].newOwner ?? "") }) ?? true
    {
      (jobs[index].job.notify, jobs[index].recipients) = (nil, owners == nil ? .flag : .unstated)
    }
  }

  /// The recipients that come from the files and have no domain, such as `root`.
  public var localRecipients: [String] {
    let all = jobs.filter { $0.recipients != .flag }.flatMap { $0.job.notify?.to ?? [] }
    return Set(all).filter { !JobCheck.isMailAddress($0) }.sorted()
  }
}

extension JobCheck {
  static func isRecipient(_ name: String) -> Bool {
    var probe = Job(name: "probe")
    (probe.command, probe.notify) = ("true", NotifyPolicy(to: [name]))
    return problem(of: probe) == nil
  }
}

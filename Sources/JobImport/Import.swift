import Masking
import Messages
import StateMachine

/// The jobs of crontabs or timers, and what their owner should know about them.
public struct Import: Sendable {
  public static let maxJobs = 50_000
  static let maxWarnings = 100_000
  /// Of all commands and variables. Each job repeats the variables above its line.
  static let maxBytes = 128 << 20

  public let options: ImportOptions
  public internal(set) var jobs: [ImportedJob] = []
  public private(set) var warnings: [String] = []
  /// The lines, timers and files that were left out. Each has a warning.
  public private(set) var skippedCount = 0
  /// Also those of files without jobs.
  public internal(set) var sets: Set<String> = []
  private var bytes = 0
  private var generalWarnings: Set<String> = []
  private let masker = Masker()

  public init(_ options: ImportOptions) { self.options = options }

  public mutating func warn(_ text: String) {
    if warnings.count < Self.maxWarnings { warnings.append(text) }
    if warnings.count == Self.maxWarnings { warnings.append("further warnings are left out") }
  }

  /// For a warning that applies to many lines or files.
  mutating func warnOnce(_ text: String) {
    if generalWarnings.insert(text).inserted { warn(text) }
  }

  mutating func skip(_ place: String, _ reason: String) {
    skippedCount += 1
    warn("\(place): not imported: \(reason)")
  }

  mutating func add(_ one: ImportedJob) throws(Unimportable) {
    guard jobs.count < Self.maxJobs, bytes < Self.maxBytes else {
      throw Unimportable("one import takes \(Self.maxJobs) jobs and \(Self.maxBytes >> 20) MiB")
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

  /// Whether a job can have the variable. Warns of a password without repeating it.
  mutating func admit(_ variable: Label, at place: String) -> Bool {
    let name = variable.key
    guard !name.hasPrefix("CARILLON_") else {
      warn(
        "\(place): \(name.cited) is left out, as the worker sets CARILLON_*; set it in the command")
      return false
    }
    if isPassword(variable) {
      warn("\(place): \(name.cited) looks like a password; \(Self.secretAdvice(name))")
    }
    return true
  }

  private static func secretAdvice(_ variable: String) -> String {
    "everybody who can see the job can read it. Remove it from the file, and use "
      + "'clusterctl secret set NAME' and 'clusterctl job update JOB --secret NAME=\(variable)'"
  }

  /// Gives the jobs from `index` on a recipient if they have none, as cron does with a crontab's owner.
  public mutating func notifyByDefault(_ user: String, from index: Int) {
    guard JobCheck.isRecipient(user) else { return }
    for index in jobs.indices[index...] where jobs[index].job.notify == nil {
      (jobs[index].job.notify, jobs[index].recipients) = (NotifyPolicy(to: [user]), .user)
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

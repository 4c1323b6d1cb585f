import Masking
public import Messages
import StateMachine

/// The jobs of crontabs or timers, and what their owner should know about them.
public struct Import: Sendable {
  public static let maxJobs = 50_000
  static let maxWarnings = 100_000
  /// Of all commands and variables. Each job repeats the variables above its line.
  static let maxBytes = 128 << 20

  public let options: ImportOptions
  public private(set) var jobs: [ImportedJob] = []
  public private(set) var warnings: [String] = []
  /// The lines, timers and files that were left out. Each has a warning.
  public private(set) var skippedCount = 0
  /// Also those of files without jobs.
  public internal(set) var sets: Set<String> = []
  private var bytes = 0
  private let masker = Masker()

  public init(_ options: ImportOptions) { self.options = options }

  public mutating func warn(_ text: String) {
    if warnings.count < Self.maxWarnings { warnings.append(text) }
    if warnings.count == Self.maxWarnings { warnings.append("further warnings are left out") }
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
    if masker.mask(one.job.command) != one.job.command {
      warn("\(one.place): the command seems to have a password; \(Self.secretAdvice("VARIABLE"))")
    }
  }

  /// Whether a job can have the variable. Warns of a password without repeating it.
  mutating func admit(_ variable: Label, at place: String) -> Bool {
    let (name, value) = (variable.key, variable.value)
    guard !name.hasPrefix("CARILLON_") else {
      warn(
        "\(place): \(name.cited) is left out, as the worker sets CARILLON_*; set it in the command")
      return false
    }
    if !value.isEmpty, PasswordName(name) != nil || masker.mask(value) != value {
      warn("\(place): \(name.cited) looks like a password; \(Self.secretAdvice(name))")
    }
    return true
  }

  private static func secretAdvice(_ variable: String) -> String {
    "all who may see the job can read it. Take it out of the file, and use 'clusterctl secret set NAME' "
      + "and 'clusterctl job update JOB --secret NAME=\(variable)'"
  }

  /// Numbers the lines that have the same command, whatever their order. Each keeps the name of the
  /// job in `stored` that is most like it, so that a new line does not displace one that is running.
  public mutating func assignNames(among stored: [Job] = []) {
    let families = Dictionary(grouping: jobs.indices) { jobs[$0].stem }
    var relatives: [String: [Job]] = [:]
    for job in stored where job.importSet != nil && job.module.isEmpty {
      relatives[JobName.stem(of: job.name), default: []].append(job)
    }
    for (stem, family) in families.sorted(by: { $0.value[0] < $1.value[0] }) {
      let known = (relatives[stem] ?? []).sorted { $0.name < $1.name }
      if family.count == 1, known.isEmpty { continue }
      var open = family.map { (Self.signature(jobs[$0].job), $0) }.sorted(by: <).map(\.1)
      var free = known
      // A line that is the same in all has moved here from its other file.
      pair(&open, with: &free, by: Self.signature)
      pair(&open, with: &free) { "\($0.importSet ?? "") \($0.schedule)" }
      pair(&open, with: &free) { $0.importSet ?? "" }
      let taken = Set(known.map(\.name))
      let names = (1...).lazy.map { JobName.numbered(stem, $0) }.filter { !taken.contains($0) }
      for (index, name) in zip(open, names) { jobs[index].rename(to: name) }
      if let index = open.first, let other = free.first {
        warn("\(jobs[index].place): the job \(other.name), from another file, has this command too")
      }
    }
  }

  private mutating func pair(_ open: inout [Int], with free: inout [Job], by key: (Job) -> String) {
    guard !open.isEmpty, !free.isEmpty else { return }
    var candidates = Dictionary(grouping: free.reversed(), by: key)
    open = open.filter { index in
      guard let match = candidates[key(jobs[index].job)]?.popLast() else { return true }
      jobs[index].rename(to: match.name)
      return false
    }
    free = candidates.values.joined().sorted { $0.name < $1.name }
  }

  private static func signature(_ job: Job) -> String {
    ([job.schedule, job.zoneInForce] + job.environment.map { "\($0.key)=\($0.value)" }.sorted())
      .joined(separator: "\0")
  }
}

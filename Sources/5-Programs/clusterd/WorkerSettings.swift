import Messages
import Sandbox
import Worker

/// The values of `WorkerFlags`, validated against this host.
struct WorkerSettings {
  static let keys = [
    "worker.path", "worker.labels", "worker.users", "worker.commands", "worker.isolation",
    "worker.writable", "worker.environment", "worker.bootId", "worker.hide", "worker.launchers",
    "worker.unconfined",
  ]

  private var path = WorkerOptions.defaultPath
  private var labels: [Label] = []
  private var environment: [Label] = []
  private var rules = WorkerRules()
  private var launchers = LauncherCatalog()
  private var hidden: [String] = []
  private var bootID: String?

  /// Reads a standalone worker's settings from flags and the environment.
  init(_ flags: WorkerFlags, labels: [String]) throws(UsageFailure) {
    try self.init(SettingReader(flags: flags.values), labels: labels)
  }

  /// - Parameter extra: Labels that override those in `worker.labels`.
  init(_ reader: SettingReader, labels extra: [String] = []) throws(UsageFailure) {
    func list<Value>(
      _ key: String, _ check: ([String]) throws -> Value
    ) throws(UsageFailure) -> Value {
      let texts = try reader.strings(key).map { String($0.drop { $0 == " " }) }.filter {
        !$0.isEmpty
      }
      do { return try check(texts) } catch { throw reader.invalid(key, "\(error)") }
    }
    func text(_ key: String) throws(UsageFailure) -> String? {
      try reader.string(key).flatMap { $0.isEmpty ? nil : $0 }
    }
    labels = try list("worker.labels") { try WorkerOptions.labels($0 + extra) }
    environment = try list("worker.environment") {
      try PassedVariables.read($0, from: HostFiles.variable)
    }
    rules.users = try list("worker.users") { try WorkerRules.users($0) }
    rules.writableRoots = try list("worker.writable") { try WorkerRules.roots($0) }
    rules.runsCommands = try reader.bool("worker.commands") ?? true
    // An empty value is rejected, because an unset shell variable must not turn the sandbox off.
    let isolation = try reader.string("worker.isolation") ?? "host"
    guard let level = WorkerRules.Isolation(rawValue: isolation) else {
      throw reader.invalid(
        "worker.isolation", "invalid isolation mode '\(isolation)': use host, sandbox or none")
    }
    rules.isolation = level
    hidden = try list("worker.hide") { try WorkerRules.roots($0) }
    launchers.directories = try list("worker.launchers") { try LauncherCatalog.directories($0) }
    launchers.unconfined = try list("worker.unconfined") { try LauncherCatalog.names($0) }
    guard launchers.unconfined.isEmpty || level != .sandbox else {
      throw reader.invalid(
        "worker.unconfined", "no launcher can be unconfined while the isolation mode is sandbox")
    }
    bootID = try text("worker.bootId")
    guard bootID?.utf8.count ?? 0 <= 64 else {
      throw reader.invalid("worker.bootId", "the value must not be longer than 64 bytes")
    }
    path = try text("worker.path") ?? environment.first { $0.key == "PATH" }?.value ?? path
    environment.removeAll { $0.key == "PATH" }
    if let refusal = WorkerOptions.refusal(ofPath: path) {
      throw reader.invalid("worker.path", refusal)
    }
  }

  func attach(to options: inout WorkerOptions) {
    (options.path, options.labels, options.environment) = (path, labels, environment)
    (options.rules, options.bootID, options.launchers) = (rules, bootID, launchers)
    options.hidden += hidden
  }

  /// Checks that a required sandbox is available. `clusterd check` calls this before each start of
  /// a node. It runs no trial attempt, because a node starts even if it cannot run jobs.
  func checkHost() throws {
    if rules.isolation == .sandbox { try PrivateDirectory.with { try rules.checkHost(in: $0) } }
  }

  /// Runs a trial attempt for `clusterd worker --check`, as a worker does when it starts.
  func runTrialAttempt() throws { try PrivateDirectory.with { try rules.runTrialAttempt(in: $0) } }
}

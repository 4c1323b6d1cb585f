import Configuration
import Messages
import Sandbox
import Worker

/// The settings behind `WorkerFlags`, checked against this host.
struct WorkerSettings {
  static let keys = [
    "worker.path", "worker.labels", "worker.users", "worker.commands", "worker.isolation",
    "worker.writable", "worker.environment", "worker.bootId", "worker.hide",
  ]

  private var path = WorkerOptions.defaultPath
  private var labels: [Label] = []
  private var environment: [Label] = []
  private var rules = WorkerRules()
  private var hidden: [String] = []
  private var bootID: String?

  /// Those of a worker by itself, from flags and environment.
  init(_ flags: WorkerFlags, labels: [String]) throws(UsageFailure) {
    try self.init(SettingReader(flags: flags.values), labels: labels)
  }

  /// - Parameter extra: labels that override those of the setting.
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
    // An empty value is refused, since an unset variable must not turn the sandbox off.
    let isolation = try reader.string("worker.isolation") ?? "host"
    guard let level = WorkerRules.Isolation(rawValue: isolation) else {
      throw reader.invalid("worker.isolation", "'\(isolation)' is not one of host, sandbox, none")
    }
    rules.isolation = level
    hidden = try list("worker.hide") { try WorkerRules.roots($0) }
    bootID = try text("worker.bootId")
    guard bootID?.utf8.count ?? 0 <= 64 else {
      throw reader.invalid("worker.bootId", "it has at most 64 bytes")
    }
    path = try text("worker.path") ?? environment.first { $0.key == "PATH" }?.value ?? path
    environment.removeAll { $0.key == "PATH" }
    if let refusal = WorkerOptions.refusal(ofPath: path) {
      throw reader.invalid("worker.path", refusal)
    }
  }

  func attach(to options: inout WorkerOptions) {
    (options.path, options.labels, options.environment) = (path, labels, environment)
    (options.rules, options.bootID) = (rules, bootID)
    options.hidden += hidden
  }

  /// For `clusterd check`, which runs before each start of a node. A node starts even if no job can.
  func checkHost() throws {
    if rules.isolation == .sandbox { try PrivateDirectory.with { try rules.checkHost(in: $0) } }
  }

  /// For `clusterd worker --check`. A worker does the same when it starts.
  func runTrialAttempt() throws { try PrivateDirectory.with { try rules.runTrialAttempt(in: $0) } }
}

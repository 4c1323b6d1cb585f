import Messages
import Units

/// A field of a job or schedule that a repeated import compares and updates.
struct ImportField<Subject>: Sendable {
  /// How a field is treated if the import has no value for it.
  enum Absence {
    /// The job's value is removed.
    case removes
    /// Like `removes`, but a job without a record keeps its value, which an operator may have set.
    case removesImported
    /// Like `removesImported`, but an operator's value is not reported, because few files can
    /// specify one.
    case usual
    /// The job's value is kept, because it comes from a flag that was omitted this time.
    case keeps
  }

  /// The path that is shown to users. The part before the first dot is the path in an update mask.
  let path: String
  let absence: Absence
  /// Returns the value as text, which is empty if there is no value. The text is hashed into import
  /// records, so its format must not change.
  let text: @Sendable (Subject) -> String
  let copy: @Sendable (_ from: Subject, _ to: inout Subject) -> Void
}

extension ImportField {
  init<Value>(
    _ path: String, _ member: any WritableKeyPath<Subject, Value> & Sendable, _ absence: Absence,
    _ text: @escaping @Sendable (Value) -> String
  ) where Subject: SendableMetatype, Value: SendableMetatype {
    self.init(
      path: path, absence: absence, text: { text($0[keyPath: member]) },
      copy: { $1[keyPath: member] = $0[keyPath: member] })
  }
}

private func duration(_ duration: TimeSpan?) -> String {
  duration == .zero ? "" : duration?.exactText ?? ""
}
private func flag(_ isSet: Bool) -> String { isSet ? "true" : "" }
private func number(_ value: some BinaryInteger) -> String { value == 0 ? "" : "\(value)" }

extension ImportField<Job> {
  static let all: [Self] = process + timing + limits + notifications

  private static let process: [Self] = [
    Self("command", \.command, .removesImported) { $0 },
    Self("stop_on_error", \.stopOnError, .usual) { $0.map(String.init) ?? "" },
    Self("input", \.input, .removesImported) { $0 },
    Self("shell", \.shell, .removesImported) { $0 },
    Self("user", \.user, .removesImported) { $0 },
    Self("directory", \.directory, .removesImported) { $0 },
    Self("description", \.description, .usual) { $0 },
    Self("queue", \.queue, .keeps) { $0 },
    Self("placement.required", \.placement.filled.required, .removesImported) { $0 },
    Self("placement.preferred", \.placement.filled.preferred, .usual) { $0 },
    Self("success_exit_codes", \.successExitCodes, .usual) {
      $0.map { String($0) }.joined(separator: " ")
    },
    // The two flags are one field because they are mutually exclusive.
    Self(
      path: "background", absence: .usual,
      text: { $0.keepBackground ? "keep" : $0.waitForBackground ? "wait" : "" },
      copy: {
        ($1.keepBackground, $1.waitForBackground) = ($0.keepBackground, $0.waitForBackground)
      }),
  ]

  private static let timing: [Self] = [
    Self("schedule", \.schedule, .removes) { $0 },
    Self("zone", \.zone, .removes) { $0.isEmpty ? "UTC" : $0 },
    Self("at_boot", \.atBoot, .removes) { flag($0) },
    Self("order_group", \.orderGroup, .usual) { $0 },
    Self("timeouts.start_within", \.timeouts.filled.startWithin, .removes) { duration($0) },
  ]

  private static let limits: [Self] = [
    Self("timeouts.attempt", \.timeouts.filled.attempt, .usual) { duration($0) },
    Self("timeouts.kill_grace", \.timeouts.filled.killGrace, .usual) { duration($0) },
    // The policy is one field because the cluster fills in the delays even of a job without
    // retries.
    Self(
      path: "retry", absence: .usual,
      text: { job in
        guard let retry = job.retry, let count = retry.retries, count > 0 else { return "" }
        let codes = retry.finalExitCodes.map { ", not after exit code \($0)" }.joined()
        return "\(count) retries after \(duration(retry.delay))\(codes)"
      },
      copy: { from, to in
        var retry = from.retry ?? RetryPolicy()
        if let old = to.retry { (retry.onLost, retry.lostLimit) = (old.onLost, old.lostLimit) }
        to.retry = retry
      }),
    Self("resources.memory_bytes", \.resources.filled.memoryBytes, .usual) { number($0) },
    Self("resources.cpu_time", \.resources.filled.cpuTime, .usual) { duration($0) },
    Self("resources.cpu_permille", \.resources.filled.cpuPermille, .usual) { number($0) },
    Self("resources.processes", \.resources.filled.processes, .usual) { number($0) },
    Self("resources.open_files", \.resources.filled.openFiles, .usual) { number($0) },
    Self("resources.file_bytes", \.resources.filled.fileBytes, .usual) { number($0) },
  ]

  private static let notifications: [Self] = [
    Self("notify.to", \.notify.filled.to, .removes) { $0.joined(separator: ", ") },
    Self("notify.on", \.mailsOutput, .usual) { $0 ? "output" : "" },
  ]

  static func variable(_ name: String) -> Self {
    Self(
      path: "environment.\(name)", absence: .removesImported,
      // The value is quoted because an empty variable differs from a missing one.
      text: { $0.environment.first { $0.key == name }.map { "\"\($0.value)\"" } ?? "" },
      copy: { from, to in
        let others = to.environment.filter { $0.key != name }
        to.environment = (others + from.environment.filter { $0.key == name }).sorted {
          $0.key < $1.key
        }
      })
  }
}

extension ImportField<Schedule> {
  /// The timing fields. For the schedule named `default`, these are stored in the job instead.
  static let timing: [Self] = [
    Self(
      path: "cron", absence: .removes, text: { $0.expression }, copy: { $1.timing = $0.timing }),
    Self("zone", \.zone, .keeps) { $0 },
  ]

  static let options: [Self] = [
    Self("overlap", \.overlap, .keeps) { $0 == .unspecified ? "" : "\($0)" },
    Self("catch_up", \.catchUp, .keeps) { $0 == .unspecified ? "" : "\($0)" },
    Self("catch_up_window", \.catchUpWindow, .keeps) { duration($0) },
    Self("jitter", \.jitter, .usual) { duration($0) },
    Self("spread", \.spread, .usual) { duration($0) },
    Self("exclusions", \.exclusions, .usual) {
      $0.map { "\($0.cron) \($0.zone)" }.joined(separator: ", ")
    },
  ]
}

extension Optional where Wrapped: WireMessage {
  /// Lets a key path lead through a message that may be absent. An empty message is stored as absent.
  fileprivate var filled: Wrapped {
    get { self ?? Wrapped() }
    set { self = newValue == Wrapped() ? nil : newValue }
  }
}

public import Messages
public import Units
import Worker

/// The argument of a handler, through which it reads its input and reports to the cluster. Reports
/// are ignored once the attempt has ended.
public struct HandlerContext: Sendable {
  let running: InProcessAttempt
  /// A client for the same cluster, with the worker's permissions.
  public let client: CarillonClient

  /// Everything that the cluster sent for this attempt, including the raw payload, labels,
  /// scheduled time, deadline and trace context.
  public var lease: Lease { running.lease }
  /// The execution's ID.
  public var execution: String { running.lease.execution }
  /// The job's name.
  public var job: String { running.lease.job }
  /// The host that the execution runs for: its host in a run on many hosts, even if this step runs
  /// elsewhere, and otherwise the worker's `host` label.
  public var host: String { running.host }
  /// The principal that started the run, or nil if no person or program with a token did.
  public var startedBy: String? { running.lease.startedBy.isEmpty ? nil : running.lease.startedBy }
  /// The attempt number, starting at 1.
  public var attempt: Int { Int(running.lease.attempt) }
  /// Whether the job has no retry left if this attempt fails. Snoozed and lost attempts use no retry.
  public var isLastAttempt: Bool { running.lease.isLastAttempt }
  /// The fencing token of this attempt.
  public var token: UInt64 { running.lease.token }
  /// Whether the handler should stop because of a cancellation, a timeout, the end of a drain or a
  /// lost lease. The handler's task is cancelled at the same time.
  public var isCancelled: Bool { running.isCancelled }

  /// Decodes the execution's payload. A missing payload is treated as `{}`. A listener's payload
  /// has the members `event`, `id`, `key` and `payload`.
  public func payload<Value: Decodable>(as type: Value.Type = Value.self) throws -> Value {
    try JSONCoding.decode(running.lease.payload, as: "payload")
  }

  /// Decodes the item of a step with `for_each`. Returns nil for any other execution.
  public func item<Value: Decodable>(as type: Value.Type = Value.self) throws -> Value? {
    if running.lease.item.isEmpty { return nil }
    let item: Value = try JSONCoding.decode(running.lease.item, as: "item")
    return item
  }

  /// Decodes the job's config. A missing config is treated as `{}`.
  public func config<Value: Decodable>(as type: Value.Type = Value.self) throws -> Value {
    try JSONCoding.decode(running.lease.config, as: "config")
  }

  /// Returns the value of one of the job's secrets. The value is masked in logs and errors. A result
  /// or an event that contains it fails the attempt.
  public func secret(_ name: String) throws -> String {
    String(decoding: try secretBytes(name), as: UTF8.self)
  }

  /// Like `secret`, but returns the raw bytes.
  public func secretBytes(_ name: String) throws -> Bytes {
    guard let value = running.secrets[name] else {
      throw CarillonError(
        invalid: "the job has no secret '\(name)': add it to the job's \"secrets\"")
    }
    return value
  }

  /// The outcomes of the steps that this execution needs, and of its child executions.
  public var children: [ChildResult] { running.lease.children }

  /// Writes a line to the attempt's log. Blocks while the cluster is far behind in storing the log.
  public func log(_ line: String) { running.log(line) }

  /// Reports the attempt's progress.
  ///
  /// - Parameter percent: a number from 0 to 100.
  public func progress(_ percent: Int, _ message: String = "") throws {
    try report(["progress": .number("\(percent)"), "message": .string(message)])
  }

  /// Publishes an event when the attempt completes. A failed attempt publishes no events.
  public func emit(
    _ name: String, _ payload: (any Encodable)? = nil, key: String = "", notBefore: Instant? = nil
  ) throws {
    try report([
      "name": .string(name), "key": .string(key), "not_before": notBefore.map { .string("\($0)") },
      "payload": payload.map { try JSON(parsing: JSONCoding.encode($0, as: "payload of \(name)")) },
    ])
  }

  /// Enqueues an execution when the attempt completes, with the arguments of `CarillonClient.enqueue`.
  /// Throws if the payload contains one of the job's secrets.
  public func enqueue(
    _ job: String, _ payload: (any Encodable)? = nil,
    configure: (inout EnqueueRequest) -> Void = { _ in }
  ) throws {
    var request = EnqueueRequest(job: job, payload: try JSONCoding.encode(payload, as: "payload"))
    configure(&request)
    do { try running.enqueue(request) } catch { throw CarillonError(invalid: "\(error)") }
  }

  /// If this attempt fails, delays the next attempt by at least `delay`.
  public func retry(after delay: Duration) throws { try report(["retry_after": seconds(delay)]) }

  /// If this attempt fails, prevents any further attempt.
  public func noRetry() { try? report(["final": .bool(true)]) }

  /// Runs the execution again after `delay`, whatever the handler returns. This attempt does not
  /// count toward the retry limit.
  public func snooze(for delay: Duration) throws { try report(["snooze": seconds(delay)]) }

  /// Like `snooze`, but also prevents other executions with the same key, job, queue or pool
  /// (depending on `scope`) from starting during that time.
  public func hold(for duration: Duration, scope: Hold.Scope = .key, name: String = "") throws {
    try report([
      "hold": .object([
        JSON.Member("scope", .string(scope.protoName?.lowercased() ?? "")),
        JSON.Member("name", .string(name)),
        JSON.Member("seconds", seconds(duration)), JSON.Member("snooze", .bool(true)),
      ])
    ])
  }

  private func seconds(_ duration: Duration) -> JSON { .number("\(duration / .seconds(1))") }

  private func report(_ members: KeyValuePairs<String, JSON?>) throws {
    do {
      try running.report(members.compactMap { key, value in value.map { JSON.Member(key, $0) } })
    } catch {
      throw CarillonError(invalid: "\(error)")
    }
  }
}

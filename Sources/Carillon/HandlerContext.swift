public import Messages
public import Units
import Worker

/// What a handler is told, and how it reports. After the attempt's end its reports are ignored.
public struct HandlerContext: Sendable {
  let running: InProcessAttempt
  /// A client of the same cluster, with the worker's rights.
  public let client: CarillonClient

  /// All that the cluster has sent: the payload's bytes, labels, due time, deadline, trace.
  public var lease: Lease { running.lease }
  public var execution: String { running.lease.execution }
  public var job: String { running.lease.job }
  /// From 1.
  public var attempt: Int { Int(running.lease.attempt) }
  /// The fencing token.
  public var token: UInt64 { running.lease.token }
  /// Set at a cancellation, a timeout, the end of a drain or the loss of the lease. The handler's task
  /// is cancelled then too.
  public var isCancelled: Bool { running.isCancelled }

  /// No payload counts as `{}`. A listener's has the members `event`, `id`, `key` and `payload`.
  public func payload<Value: Decodable>(as type: Value.Type = Value.self) throws -> Value {
    try JSONCoding.decode(running.lease.payload, as: "payload")
  }

  public func config<Value: Decodable>(as type: Value.Type = Value.self) throws -> Value {
    try JSONCoding.decode(running.lease.config, as: "config")
  }

  /// The value of a secret that the job names. It is masked in logs, results, events and errors.
  public func secret(_ name: String) throws -> String {
    String(decoding: try secretBytes(name), as: UTF8.self)
  }

  public func secretBytes(_ name: String) throws -> Bytes {
    guard let value = running.secrets[name] else {
      throw CarillonError(invalid: "the job has no secret '\(name)': name it under its \"secrets\"")
    }
    return value
  }

  /// How the steps that it needs and its children have ended.
  public var children: [ChildResult] { running.lease.children }

  /// Writes a line to the attempt's log. Blocks while the cluster is far behind with it.
  public func log(_ line: String) { running.log(line) }

  /// - Parameter percent: from 0 to 100.
  public func progress(_ percent: Int, _ message: String = "") throws {
    try report(["progress": .number("\(percent)"), "message": .string(message)])
  }

  /// Publishes an event when the attempt completes. A failed attempt publishes none.
  public func emit(
    _ name: String, _ payload: (any Encodable)? = nil, key: String = "", notBefore: Instant? = nil
  ) throws {
    try report([
      "name": .string(name), "key": .string(key), "not_before": notBefore.map { .string("\($0)") },
      "payload": payload.map { try JSON(parsing: JSONCoding.encode($0, as: "payload of \(name)")) },
    ])
  }

  /// If this attempt fails, the next one starts after `delay` at the earliest.
  public func retry(after delay: Duration) throws { try report(["retry_after": seconds(delay)]) }

  /// If this attempt fails, there is no further one.
  public func noRetry() { try? report(["final": .bool(true)]) }

  /// Runs the execution again after `delay`, whatever the handler returns. This uses up no attempt.
  public func snooze(for delay: Duration) throws { try report(["snooze": seconds(delay)]) }

  /// Like `snooze`, and nothing else of its key, job, queue or pool starts meanwhile.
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

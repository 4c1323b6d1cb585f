import Dispatch
import Masking
package import Messages
import Sandbox
import Synchronization
package import Units

/// Buffers an in-process handler's output. It replaces the file descriptors of a process and has
/// the same limits. Any thread may write, and the event loop collects the accumulated output.
package final class InProcessAttempt: Sendable {
  /// Returns the result as JSON, or no bytes if there is no result.
  package typealias Handler = @concurrent @Sendable (InProcessAttempt) async throws -> Bytes

  struct Written {
    var masker: Masker?
    var log: Bytes = []
    var droppedLogBytes: UInt64 = 0
    var events: Bytes = []
    var followUps: [EnqueueRequest] = []
    /// Only the latest value of each of these three is kept.
    var progress: Bytes = []
    var retryRequest: Bytes = []
    var error: Bytes = []
    /// Set when the handler has returned or thrown.
    var result: Bytes?
  }

  private struct State {
    var written: Written?
    var logBytes: UInt64 = 0
    var consumedLogBytes: UInt64 = 0
    var eventBytes: UInt64 = 0
    var followUpBytes = 0
    var isCancelled = false
    var isClosed = false
  }

  package let lease: Lease
  /// The lease's host or, if it has none, the worker's.
  package let host: String
  package let secrets: [String: Bytes]
  private let maxLogBytes: UInt64
  private let maxUnsentLogBytes: UInt64
  private let onWrite: @Sendable (InProcessAttempt) -> Void
  private let state = Mutex(State())
  private let logRoom = DispatchSemaphore(value: 0)

  /// - Parameter onWrite: called for the first write after each `take`.
  init(
    _ lease: Lease, _ grant: Grant, secrets: [String: Bytes], workerHost: String,
    onWrite: @escaping @Sendable (InProcessAttempt) -> Void
  ) {
    self.lease = lease
    host = lease.host.isEmpty ? workerHost : lease.host
    self.secrets = secrets
    self.onWrite = onWrite
    // `AttemptLog` keeps the beginning and the end of a longer log.
    maxLogBytes = grant.failsAtLogLimit ? grant.logLimit.rawValue : .max
    maxUnsentLogBytes = grant.withoutContact > .zero ? 4 << 20 : 256 << 10
  }

  // MARK: For the handler

  package var isCancelled: Bool { state.withLock { $0.isCancelled } }

  /// Appends a line to the log. Like a write to a pipe, this blocks while the cluster is behind.
  package func log(_ text: String) {
    var rest = (Bytes(text.utf8) + [10])[...]
    while !rest.isEmpty {
      while state.withLock({ !$0.isClosed && $0.logBytes > $0.consumedLogBytes + maxUnsentLogBytes }
      ) {
        // Use a timeout, because a signal wakes only one of several logging threads.
        _ = logRoom.wait(timeout: .now() + .milliseconds(100))
      }
      let piece = rest.prefix(64 << 10)
      rest = rest.dropFirst(piece.count)
      write { written, state in
        let kept = piece.prefix(Int(clamping: maxLogBytes - state.logBytes))
        state.logBytes += UInt64(kept.count)
        written.log += kept
        written.droppedLogBytes += UInt64(piece.count - kept.count)
      }
    }
  }

  /// Reports the members of a JSON object that a process would write to descriptor 4.
  package func report(_ members: [JSON.Member]) throws {
    let line = Bytes(JSON.object(members).encoded.utf8) + [10]
    switch try HandlerLine(parsing: line, number: 0) {
    case .progress: write { written, _ in written.progress = line }
    case .retryRequest: write { written, _ in written.retryRequest = line }
    default:
      let limit = HandlerLimits().events
      try state.withLock {
        guard $0.eventBytes + UInt64(line.count) <= limit.rawValue else {
          throw HandlerLine.Problem("the attempt's events exceed the limit of \(limit)")
        }
        $0.eventBytes += UInt64(line.count)
      }
      write { written, _ in written.events += line }
    }
  }

  package func enqueue(_ request: EnqueueRequest) throws {
    // A masked payload would be wrong without anybody noticing, and the real one must not be stored.
    let known = Masker(secrets: Array(secrets.values), usesDefaults: false, rules: []).secrets
    func isClean(_ one: EnqueueRequest) -> Bool {
      let keys = [one.dedupKey, one.concurrencyKey, one.fairnessKey]
      return (keys + one.labels.flatMap { [$0.key, $0.value] }).allSatisfy { known.mask($0) == $0 }
        && !known.occur(inJSON: one.payload) && one.children.allSatisfy(isClean)
    }
    guard isClean(request) else {
      throw HandlerLine.Problem(
        "a follow-up must not contain a secret: give the secret to job '\(request.job)'")
    }
    let size = request.encoded().count
    try state.withLock {
      guard $0.followUpBytes + size <= 4 << 20 else {
        throw HandlerLine.Problem("the attempt's follow-ups exceed the limit of 4 MiB")
      }
      $0.followUpBytes += size
    }
    write { written, _ in written.followUps.append(request) }
  }

  /// Runs the handler, and returns whether the attempt was still open when the handler finished.
  func run(_ handler: Handler) async -> Bool {
    if !secrets.isEmpty || lease.masking != nil {
      let masker = Masker(secrets.values, lease.masking)
      write { written, _ in written.masker = masker }
    }
    do {
      try Task.checkCancellation()
      let result = try await handler(self)
      return write { written, _ in written.result = result }
    } catch {
      let text = "\(error)".withoutNUL
      let line = JSON.object([
        JSON.Member("error", .string(text.isEmpty ? "\(type(of: error))" : text))
      ])
      return write { written, _ in (written.error, written.result) = (Bytes(line.encoded.utf8), [])
      }
    }
  }

  @discardableResult
  private func write(_ change: (inout Written, inout State) -> Void) -> Bool {
    let isFirst: Bool? = state.withLock { state in
      guard !state.isClosed else { return nil }
      let isFirst = state.written == nil
      var written = state.written.take() ?? Written()
      change(&written, &state)
      state.isClosed = written.result != nil
      state.written = written
      return isFirst
    }
    if isFirst == true { onWrite(self) }
    return isFirst != nil
  }

  // MARK: For the event loop

  /// Returns the output written since the last call. If `closing` is true, later writes are
  /// ignored.
  func take(closing: Bool) -> Written? {
    state.withLock {
      if closing { $0.isClosed = true }
      return $0.written.take()
    }
  }

  func cancel() { state.withLock { $0.isCancelled = true } }

  func consumed(logBytes: UInt64) {
    state.withLock { $0.consumedLogBytes += logBytes }
    logRoom.signal()
  }
}

import Carillon
import Foundation
import GRPC
import Logging
import Messages
import Synchronization
import TestKit
import Units

/// What handlers and loggers have seen, for the test to wait for.
final class Sightings: Sendable {
  private struct Handler: LogHandler {
    let sightings: Sightings
    var metadata: Logger.Metadata = [:]
    var logLevel = Logger.Level.info

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
      get { metadata[key] }
      set { metadata[key] = newValue }
    }

    func log(event: LogEvent) { sightings.add("\(event.message)") }
  }

  private let texts = Mutex<[String]>([])

  var options: ConnectionOptions {
    var options = ConnectionOptions(timeout: .seconds(60))
    options.logger = Logger(label: "test") { _ in Handler(sightings: self) }
    return options
  }

  func add(_ text: String) { texts.withLock { $0.append(text) } }

  func count(_ start: String) -> Int { texts.withLock { $0.count { $0.hasPrefix(start) } } }

  func wait(for start: String, times: Int = 1) async throws {
    try await eventually("\(times) of '\(start)'", within: .seconds(10)) { count(start) >= times }
  }

  /// Holds its thread, and ignores cancellation.
  func block(until start: String) { while count(start) == 0 { usleep(20_000) } }
}

extension LiveCluster {
  var libraryEndpoints: String { addresses.map(\.description).joined(separator: ",") }
}

extension CarillonWorker {
  /// Runs during `body`, and then drains.
  func running(concurrency: Int = 4, _ body: () async throws -> Void) async throws {
    var worker = self
    worker.stopsAtSignals = false
    try await withThrowingTaskGroup(of: Void.self) { [worker] group in
      group.addTask { try await worker.run(concurrency: concurrency) }
      try await body()
      group.cancelAll()
      try await group.waitForAll()
    }
  }
}

extension CarillonClient {
  /// Enqueues an execution of a job without retries, which has the name of its handler.
  @discardableResult
  func start(_ name: String, _ change: (inout Job) -> Void = { _ in }) async throws -> String {
    var job = Job(name: name, handler: name, retry: RetryPolicy(retries: 0))
    change(&job)
    try await ensure(job)
    return try await enqueue(name, 7)
  }

  func finish(_ name: String, _ change: (inout Job) -> Void = { _ in }) async throws -> Execution {
    try await wait(for: start(name, change))
  }

  func log(of id: String) async throws -> String {
    try await call(
      Methods.ExecutionService.getExecution, GetExecutionRequest(execution: id, includeLogs: true),
      returning: Execution.self
    ).logs
  }
}

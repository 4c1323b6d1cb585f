import Foundation
import Sandbox
import TestKit
import Testing
import Units

/// A real supervisor in a directory of its own, with the reports that it sent. Every wait has a
/// time limit.
final class SupervisorFixture {
  /// The limit of every wait. Whatever must not be waited for takes ten minutes in these tests.
  static let patience = TimeSpan.seconds(40)

  let temporary: TemporaryDirectory
  /// The worker's directory.
  let directory: String
  let supervisor: SupervisorProcess
  let permits: StartPermits
  private(set) var reports: [SupervisorReport] = []
  private var next: UInt64 = 1

  /// The lease lasts an hour, unless the test is about leases. `directory` is that of `temporary`,
  /// if none is given.
  init(
    program: String = Products.sandboxHost, controlGroups: Bool = true,
    in temporary: TemporaryDirectory? = nil, directory: String? = nil, hiding: [String] = [],
    isolates: Bool = true, lease: TimeSpan = .hours(1)
  ) throws {
    let temporary = try temporary ?? TemporaryDirectory()
    self.temporary = temporary
    self.directory = directory ?? temporary.path
    permits = try StartPermits.create()
    supervisor = try SupervisorProcess(
      program: program, directory: self.directory, controlGroups: controlGroups, hiding: hiding,
      isolates: isolates, permits: permits)
    try supervisor.send(.lease(until: BootClock.now + lease))
  }

  deinit {
    supervisor.close()
    supervisor.wait()
  }

  /// Starts `sh -c script` and returns the attempt's number.
  @discardableResult
  func start(
    _ script: String, _ change: (inout HandlerStart) -> Void = { _ in }
  ) throws -> UInt64 {
    try start(["/bin/sh", "-c", script], change)
  }

  @discardableResult
  func start(
    _ arguments: [String], _ change: (inout HandlerStart) -> Void = { _ in }
  ) throws -> UInt64 {
    var start = HandlerStart(
      attempt: next, arguments: arguments, environment: ["PATH=/usr/bin:/bin"],
      directory: directory, deadline: BootClock.now + .minutes(10), grace: .milliseconds(200))
    start.limits.finishing = .milliseconds(20)
    next += 1
    change(&start)
    try supervisor.send(.start(start))
    return start.attempt
  }

  /// Waits for a report that `match` accepts.
  func await<Value>(_ match: (SupervisorReport) -> Value?) throws -> Value {
    for report in reports { if let value = match(report) { return value } }
    let end = BootClock.now + Self.patience
    while BootClock.now < end {
      guard let report = try supervisor.receive(within: end - BootClock.now) else { break }
      reports.append(report)
      if let value = match(report) { return value }
    }
    throw ReportMissing(reports: reports)
  }

  struct ReportMissing: Error { let reports: [SupervisorReport] }

  /// What the supervisor enforces on this host, and by which means.
  func enforced() throws -> String {
    try self.await {
      if case .ready(let enforced, _, _) = $0 { enforced.joined(separator: "\n") } else { nil }
    }
  }

  /// What it cannot enforce.
  func unenforced() throws -> String {
    try self.await {
      if case .ready(_, let unenforced, _) = $0 { unenforced.joined(separator: "\n") } else { nil }
    }
  }

  func features() throws -> Set<WorkerFeature> {
    try self.await { if case .ready(_, _, let features) = $0 { features } else { nil } }
  }

  func end(of attempt: UInt64) throws -> HandlerExit {
    try self.await {
      if case .ended(let end) = $0, end.attempt == attempt { end } else { nil }
    }
  }

  /// Runs a script to its end.
  func run(
    _ script: String, _ change: (inout HandlerStart) -> Void = { _ in }
  ) throws -> HandlerExit {
    try end(of: try start(script, change))
  }

  /// Runs all commands in one handler. Returns those that succeeded.
  func succeeding(
    _ commands: [String], _ change: (inout HandlerStart) -> Void = { _ in }
  ) throws -> [String] {
    let script = commands.map {
      "if (\($0)) > /dev/null 2>&1; then echo yes; else echo no; fi"
    }
    let end = try run(script.joined(separator: "\n"), change)
    let lines = text(end.attempt, .output).split(separator: "\n")
    let errors = text(end.attempt, .error)
    try #require(lines.count == commands.count, "\(errors)")
    return zip(commands, lines).filter { $0.1 == "yes" }.map(\.0)
  }

  func refusal(of attempt: UInt64) throws -> String {
    try self.await {
      if case .refused(attempt, let message) = $0 { message } else { nil }
    }
  }

  /// Waits for the first output of the attempt and returns what there is by then.
  func firstOutput(of attempt: UInt64) throws -> String {
    try self.await { report -> Bool? in
      if case .output(attempt, .output, _, _, _) = report { true } else { nil }
    }.description.isEmpty ? "" : text(attempt, .output)
  }

  /// All bytes that were reported of a stream so far. Offsets must be contiguous.
  func bytes(_ attempt: UInt64, _ stream: HandlerStream) -> Bytes {
    var all: Bytes = []
    for case .output(attempt, stream, let offset, _, let bytes) in reports {
      precondition(offset == UInt64(all.count), "a gap in \(stream) at \(offset)")
      all += bytes
    }
    return all
  }

  func text(_ attempt: UInt64, _ stream: HandlerStream) -> String {
    String(decoding: bytes(attempt, stream), as: UTF8.self)
  }

  /// Waits until none of the processes lives.
  static func waitUntilGone(_ pids: [Int32]) -> Bool {
    waitUntil { !pids.contains(where: isAlive) }
  }

  /// Returns whether the condition came to hold.
  static func waitUntil(_ holds: () -> Bool) -> Bool {
    let end = BootClock.now + patience
    while !holds() {
      if BootClock.now > end { return false }
      usleep(5_000)
    }
    return true
  }

  static func isAlive(_ pid: Int32) -> Bool {
    guard let stat = try? String(contentsOfFile: "/proc/\(pid)/stat", encoding: .utf8) else {
      return false
    }
    return stat.split(separator: ")").last?.split(separator: " ").first.map {
      $0 != "Z" && $0 != "X"
    } ?? false
  }

  static func parent(of pid: Int32) -> Int32? {
    let stat = try? String(contentsOfFile: "/proc/\(pid)/stat", encoding: .utf8)
    return stat?.split(separator: ")").last?.split(separator: " ").dropFirst().first.flatMap {
      Int32($0)
    }
  }

  /// The whole numbers in a text.
  static func pids(_ text: String) -> [Int32] {
    text.split { !$0.isNumber }.compactMap { Int32($0) }
  }
}

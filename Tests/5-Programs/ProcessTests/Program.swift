import Foundation
import Glibc
import Synchronization
import Testing

/// A process that a test started. It ends with its owner at the latest.
final class Program: Sendable {
  /// The exit status, or 128 plus the signal that ended the process; nil while it runs.
  private final class End: Sendable {
    let status = Mutex<Int32?>(nil)
  }

  let pid: Int32
  private let end: End
  private let log: String

  /// Starts `path` and appends its output to the file `log`. Adds `environment` to that of this
  /// process. Unless `environment` says otherwise, new clusters have no access control, and HOME is
  /// the directory of `log`, so that the user's logins are neither used nor changed.
  init(_ path: String, _ arguments: [String], environment: [String: String] = [:], log: String)
    throws
  {
    if !FileManager.default.fileExists(atPath: log) {
      try Data().write(to: URL(filePath: log))
    }
    let file = try #require(FileHandle(forWritingAtPath: log))
    // Several processes share the file, and `cat` would not lock its offset.
    try #require(fcntl(file.fileDescriptor, F_SETFL, O_APPEND) == 0)
    let process = Process()
    process.executableURL = URL(filePath: path)
    process.arguments = arguments
    var variables = ProcessInfo.processInfo.environment
    variables["CARILLON_INSECURE"] = "true"
    variables["HOME"] = URL(filePath: log).deletingLastPathComponent().path
    process.environment = variables.merging(environment) { $1 }
    process.standardInput = FileHandle.nullDevice
    process.standardOutput = file
    process.standardError = file
    let end = End()
    process.terminationHandler = { process in
      let isKilled = process.terminationReason == .uncaughtSignal
      end.status.withLock { $0 = process.terminationStatus + (isKilled ? 128 : 0) }
    }
    try process.run()
    pid = process.processIdentifier
    self.end = end
    self.log = log
  }

  deinit { kill(SIGKILL) }

  var status: Int32? { end.status.withLock { $0 } }

  func kill(_ signal: Int32) {
    guard status == nil else { return }
    _ = Glibc.kill(pid, signal)
  }

  /// The exit status, or nil if the process still runs after four times `limit`, as with
  /// `eventually`.
  func exitStatus(within limit: Duration) async throws -> Int32? {
    let last = ContinuousClock.now + limit * 4
    while status == nil, ContinuousClock.now < last { try await Task.sleep(for: .milliseconds(5)) }
    return status
  }

  var output: String { (try? String(contentsOfFile: log, encoding: .utf8)) ?? "" }
}

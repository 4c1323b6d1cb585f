public import Messages
import NIOCore
import Sandbox
public import Telemetry
public import Units

/// The name and capabilities of a worker, and the location of its files.
public struct WorkerOptions: Sendable {
  /// The display name. The cluster assigns the session ID.
  public var name: String
  public var version = ""
  /// The queues that the worker serves. Empty means all queues.
  public var queues: [String] = []
  /// The maximum number of concurrent attempts.
  public var capacity = 4
  public var labels: [Label] = []
  public var rules = WorkerRules()
  public var launchers = LauncherCatalog()
  /// Overrides the kernel's boot ID. The worker's start time then counts as the boot time.
  public var bootID: String?
  /// How long the worker may be unresponsive before the cluster reassigns its leases.
  public var ttl = TimeSpan.seconds(10)
  /// The absolute path of a directory that only this worker uses, for bundles and scratch
  /// directories.
  public var directory: String
  /// The directory of handlers that are not part of a module, or nil if there is none.
  public var handlers: String?
  /// The absolute paths of files and directories to hide from handlers, in addition to `directory`.
  public var hidden: [String] = []
  /// Whether `hidden` includes a node's private key.
  public var hidesKeys = false
  /// Whether to decline jobs that could read `hidden` because the host cannot hide files. Has no
  /// effect if isolation is off.
  public var requiresHiding = false
  /// The environment variables for all jobs. Jobs inherit nothing else from the worker's
  /// environment.
  public var environment: [Label] = []
  /// The `PATH` of handlers.
  public var path = WorkerOptions.defaultPath
  /// The binary that is started as the supervisor. It must call `SupervisorMain.run` first.
  public var supervisor = "/proc/self/exe"
  /// Records the trace spans of attempts. Nil if tracing is off.
  public var tracer: Tracer?
  var bundleLimits = BundleLedger.Limits()
  var startLimits = StartWatch.Limits()
  var cores = System.coreCount
  /// A supervisor does about a third of the work for an empty command, so it keeps two cores busy.
  var supervisorCount: Int { max(1, min(cores / 2, capacity / 4, 8)) }

  /// The only launcher whose jobs the worker accepts, so that no other job can use its credentials.
  var onlyLauncher: String? { labels.last { $0.key == "only-via" }?.value }

  public static let defaultPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

  /// Returns the reason why `path` is not a valid `PATH` for handlers, or nil if it is valid.
  public static func refusal(ofPath path: String) -> String? {
    let parts = path.split(separator: ":", omittingEmptySubsequences: false)
    return parts.first { !$0.hasPrefix("/") }.map {
      """
      '\($0)' is not an absolute path: list directories separated by colons, such as \
      /opt/node/bin:/usr/bin:/bin
      """
    }
  }

  public init(name: String, directory: String) {
    self.name = name
    self.directory = directory
  }

  /// An error for options that would prevent every handler from starting.
  public struct Conflict: Error, CustomStringConvertible {
    public let description: String
  }

  /// Parses labels of the form `key=value`, and checks them against the cluster's limits. If a key
  /// is repeated, its last value is used.
  public static func labels(_ texts: [String]) throws(Conflict) -> [Label] {
    var labels: [Label] = []
    for text in texts {
      let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard parts.count == 2 else {
        throw Conflict(description: "label '\(text)' has no value: use key=value")
      }
      guard (1...63).contains(parts[0].utf8.count), parts[1].utf8.count <= 256 else {
        throw Conflict(
          description: """
            invalid label '\(text)': the key must be 1 to 63 bytes long and the value at most \
            256 bytes
            """
        )
      }
      labels.removeAll { $0.key == parts[0] }
      labels.append(Label(String(parts[0]), String(parts[1])))
    }
    guard labels.count <= 64 else {
      throw Conflict(description: "too many labels (\(labels.count)): the maximum is 64")
    }
    return labels
  }

  /// - Throws: `Conflict` if the handlers directory is inside a hidden directory, or if a symbolic
  ///   link moves the worker's files to where a handler could replace them.
  func check() throws(Conflict) {
    for name in ["bundles", "bundles/incoming", "scratch", "sessions", "launches"] where hidesKeys {
      let path = "\(directory)/\(name)"
      guard HostFiles.isLink(path) else { continue }
      throw Conflict(
        description: """
          \(path) is a symbolic link, and handlers could modify its target: replace it with a \
          directory (you can mount another disk there)
          """)
    }
    guard let handlers else { return }
    for directory in hidden where handlers.isPath(within: directory) {
      throw Conflict(
        description: """
          the handlers in \(handlers) cannot run because \(directory) is hidden from jobs: move \
          them to another directory
          """)
    }
  }

  /// Whether `name` is a valid queue name. The cluster rejects every session of a worker with an
  /// invalid name, so retrying would not help.
  public static func isQueueName(_ name: String) -> Bool {
    let bytes = Array(name.utf8)
    let isPlain = bytes.map { (0x61...0x7A).contains($0) || (0x30...0x39).contains($0) }
    return (1...128).contains(bytes.count) && isPlain[0]
      && zip(bytes, isPlain).allSatisfy { $1 || "._-".utf8.contains($0) }
  }

  /// The rule that `isQueueName` checks, for use in error messages.
  public static let queueNameRule =
    """
    a queue name has 1 to 128 characters (a-z, 0-9, '.', '_' and '-') and begins with a letter \
    or digit
    """
}

extension [Label] {
  /// The name under which the cluster knows the host of a worker that has these labels.
  var hostLabel: String {
    last { $0.key == "host" && !$0.value.isEmpty }?.value ?? HostFiles.hostName
  }
}

public import Messages
import Sandbox
public import Telemetry
public import Units

/// The name and abilities of a worker, and where it keeps its files.
public struct WorkerOptions: Sendable {
  /// A name for people; the cluster assigns the id of the session.
  public var name: String
  public var version = ""
  /// Queues that it serves; empty means all.
  public var queues: [String] = []
  /// The most attempts at once.
  public var capacity = 4
  public var labels: [Label] = []
  public var rules = WorkerRules()
  /// Replaces the kernel's. The worker's start then counts as the time of the boot.
  public var bootID: String?
  /// How long a worker may be silent before the cluster gives its leases to others.
  public var ttl = TimeSpan.seconds(10)
  /// An absolute path that only this worker uses, for bundles and scratch directories.
  public var directory: String
  /// The directory of handlers that belong to no module; nil if there are none.
  public var handlers: String?
  /// Directories and files that handlers must not see beside `directory`, as absolute paths.
  public var hidden: [String] = []
  /// Whether a node's key is among them.
  public var hidesKeys = false
  /// Variables for all jobs. Nothing else of the worker's environment reaches them.
  public var environment: [Label] = []
  /// The `PATH` of handlers.
  public var path = WorkerOptions.defaultPath
  /// The binary that is started as the supervisor. It must call `SupervisorMain.run` first.
  public var supervisor = "/proc/self/exe"
  /// Makes the spans of attempts; nil if traces are off.
  public var tracer: Tracer?
  var bundleLimits = BundleLedger.Limits()

  public static let defaultPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

  /// Why a text cannot be the `PATH` of handlers; nil if it can.
  public static func refusal(ofPath path: String) -> String? {
    let parts = path.split(separator: ":", omittingEmptySubsequences: false)
    return parts.first { !$0.hasPrefix("/") }.map {
      "'\($0)' is no absolute path: write directories with colons between them, as in "
        + "/opt/node/bin:/usr/bin:/bin"
    }
  }

  public init(name: String, directory: String) {
    self.name = name
    self.directory = directory
  }

  /// Options with which no handler could start.
  public struct Conflict: Error, CustomStringConvertible {
    public let description: String
  }

  /// Reads texts of the form `key=value`, within the bounds of the cluster. Of one key the last counts.
  public static func labels(_ texts: [String]) throws(Conflict) -> [Label] {
    var labels: [Label] = []
    for text in texts {
      let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard parts.count == 2 else {
        throw Conflict(description: "the label '\(text)' has no value: write key=value")
      }
      guard (1...63).contains(parts[0].utf8.count), parts[1].utf8.count <= 256 else {
        throw Conflict(
          description: "the label '\(text)' needs a key of 1 to 63 bytes and a value of at most 256"
        )
      }
      labels.removeAll { $0.key == parts[0] }
      labels.append(Label(String(parts[0]), String(parts[1])))
    }
    guard labels.count <= 64 else {
      throw Conflict(description: "\(labels.count) labels are given, and at most 64 may be")
    }
    return labels
  }

  /// - Throws: `Conflict`, if the handlers lie in a directory that is hidden from them, or if what
  ///   the worker writes lies elsewhere, where a handler could replace it.
  func check() throws(Conflict) {
    for name in ["bundles", "bundles/incoming", "scratch", "sessions"] where hidesKeys {
      let path = "\(directory)/\(name)"
      guard HostFiles.isLink(path) else { continue }
      throw Conflict(
        description: "\(path) is a link, and handlers could change what it leads to: replace it by "
          + "a directory, on which another disk may be mounted")
    }
    guard let handlers else { return }
    for directory in hidden where handlers.isPath(within: directory) {
      throw Conflict(
        description: "the handlers in \(handlers) cannot run, because \(directory) is hidden from "
          + "them: keep them elsewhere")
    }
  }

  /// Whether this is a valid name of a queue. The cluster refuses a worker's session for any other
  /// name, however often the worker tries.
  public static func isQueueName(_ name: String) -> Bool {
    let bytes = Array(name.utf8)
    let isPlain = bytes.map { (0x61...0x7A).contains($0) || (0x30...0x39).contains($0) }
    return (1...128).contains(bytes.count) && isPlain[0]
      && zip(bytes, isPlain).allSatisfy { $1 || "._-".utf8.contains($0) }
  }

  /// The rule that `isQueueName` checks, for messages about other names.
  public static let queueNameRule =
    "it has 1 to 128 of a-z, 0-9, '.', '_' and '-', and begins with one of the first two"
}

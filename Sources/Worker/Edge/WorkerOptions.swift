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
  public var labels: [(key: String, value: String)] = []
  /// How long a worker may be silent before the cluster gives its leases to others.
  public var ttl = Timeout.seconds(10)
  /// An absolute path that only this worker uses, for bundles and scratch directories.
  public var directory: String
  /// The directory of handlers that belong to no module; nil if there are none.
  public var handlers: String?
  /// Directories that handlers must not see, such as that of the node's key, as absolute paths.
  /// `directory` stays visible within them.
  public var hidden: [String] = []
  /// The `PATH` of handlers. Nothing else of the worker's environment reaches them.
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
  struct Conflict: Error, CustomStringConvertible {
    let description: String
  }

  /// - Throws: `Conflict`, if the handlers lie in a directory that is hidden from them, or if what
  ///   the worker writes lies elsewhere, where a handler could replace it.
  func check() throws(Conflict) {
    for name in ["bundles", "bundles/incoming", "scratch"] where !hidden.isEmpty {
      let path = "\(directory)/\(name)"
      guard HostFiles.isLink(path) else { continue }
      throw Conflict(
        description: "\(path) is a link, and handlers could change what it leads to: replace it by "
          + "a directory, on which another disk may be mounted")
    }
    guard let handlers else { return }
    for directory in hidden {
      let folder = directory.hasSuffix("/") ? directory : directory + "/"
      guard (handlers + "/").hasPrefix(folder) else { continue }
      throw Conflict(
        description: "the handlers in \(handlers) cannot run, because \(directory) is hidden from "
          + "them: keep the key in a directory of its own")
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

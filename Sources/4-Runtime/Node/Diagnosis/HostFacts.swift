import Files
import Glibc
public import Units

/// The measurements that a diagnosis takes on a node's host.
public struct HostFacts: Sendable {
  /// How long each of a few small writes took to become durable.
  public var syncs: [TimeSpan] = []
  /// The error that ended these writes early, if any.
  public var syncError: String?
  /// The number of open files, or nil if they cannot be counted.
  public var openFiles: Int?
  public var fileLimit = 0
  /// The release of the host's time zone data. Empty if the data names no release, and nil if there
  /// is no data.
  public var zones: String?

  public init() {}

  /// Takes the measurements. This blocks, possibly forever on a failing disk.
  public init(measuring options: NodeOptions) {
    fileLimit = sysconf(Int32(_SC_OPEN_MAX))
    let open = Files.names(in: "/proc/self/fd").count
    // The listing takes a descriptor itself.
    openFiles = open > 0 ? open - 1 : errno == EMFILE ? fileLimit : nil
    zones = ZoneFiles.release(in: options.zoneDirectory)
    // The file is placed in `state`, where the next start ignores it if a crash leaves it behind.
    measureSyncs(options.dataDirectory + "/state/sync-probe")
  }

  /// Overwrites one block, as the log does in its allocated segments. The first write allocates the
  /// block and does not count, unless there is no time for another.
  private mutating func measureSyncs(_ path: String) {
    let descriptor = unsafe open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { return fail() }
    defer { close(descriptor) }
    _ = unsafe unlink(path)
    let end = Clock.monotonic + .seconds(1)
    for round in UInt8(0)..<10 where round == 0 || Clock.monotonic < end {
      let block = Bytes(repeating: round, count: 4_096)
      let start = Clock.monotonic
      guard unsafe pwrite(descriptor, block, block.count, 0) >= 0, fdatasync(descriptor) == 0 else {
        return fail()
      }
      syncs.append(Clock.monotonic - start)
    }
    if syncs.count > 1 { syncs.removeFirst() }
  }

  private mutating func fail() {
    syncError = unsafe strerror(errno).map { unsafe String(cString: $0) } ?? "unknown error"
  }
}

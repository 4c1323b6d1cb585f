import Files
import Glibc
public import Units

/// The file operations that a worker needs for bundles, payloads and directories. Every call blocks
/// on disk I/O, so it must run on a thread that may block.
public enum HostFiles {
  /// The failed operation, its path, and the system's error.
  public struct Failure: Error, CustomStringConvertible, Sendable {
    public let description: String

    init(_ what: String, _ path: String, _ number: Int32) {
      description = "cannot \(what) \(path): \(Kernel.describe(number))"
    }
  }

  /// Creates a directory and its missing parents.
  public static func makeDirectories(_ path: String) throws(Failure) {
    if path.hasPrefix("/"), [0, EEXIST].contains(Kernel.makeDirectory(path)) { return }
    var prefix = ""
    for part in path.split(separator: "/") {
      prefix += "/" + part
      let result = Kernel.makeDirectory(prefix)
      guard result == 0 || result == EEXIST || isDirectory(prefix) else {
        throw Failure("create the directory", prefix, result)
      }
    }
  }

  /// Creates a new file with these bytes and permissions. Fails if the file exists.
  public static func write(_ bytes: Bytes, to path: String, mode: UInt32) throws(Failure) {
    let result = Kernel.makeFile(path, bytes, mode: mode)
    guard result == 0 else { throw Failure("write", path, result) }
  }

  /// Writes a file from the pieces that `next` returns, until a piece is empty. Replaces any
  /// existing file.
  public static func write(
    to path: String, mode: UInt32, pieces next: () throws -> Bytes
  ) throws {
    let removed = Kernel.removeFile(RawPath(path))
    guard removed == 0 || removed == ENOENT else { throw Failure("replace", path, removed) }
    let result = try Kernel.makeFile(path, mode: mode, pieces: next)
    guard result == 0 else { throw Failure("write", path, result) }
  }

  /// Makes a file's contents or a directory's entries durable. Sync a file before renaming it into
  /// place, and its directory afterwards. Otherwise a power failure may leave the name without the
  /// contents.
  public static func sync(_ path: String) throws(Failure) {
    do { try Files.sync(path) } catch { throw Failure("sync", path, error.code) }
  }

  /// The first `limit` bytes of a file, or nil if it cannot be read.
  public static func contents(_ path: String, limit: Int) -> Bytes? {
    Kernel.contents(path, limit: limit)
  }

  public static func remove(_ path: String) throws(Failure) {
    let result = Kernel.removeFile(RawPath(path))
    guard result == 0 || result == ENOENT else { throw Failure("remove", path, result) }
  }

  public static func rename(_ path: String, to new: String) throws(Failure) {
    let result = Kernel.rename(path, new)
    guard result == 0 else { throw Failure("rename", path, result) }
  }

  /// Changes the owner of a file in a directory that only this user can write to.
  public static func give(_ path: String, to user: HostUser) throws {
    try Kernel.give(path, to: user)
  }

  public static func setMode(_ path: String, _ mode: UInt32) throws(Failure) {
    let result = Kernel.setMode(path, mode)
    guard result == 0 else { throw Failure("change the permissions of", path, result) }
  }

  /// Returns a directory's entries in no particular order, or none if it cannot be read.
  public static func names(in path: String) -> [String] { Kernel.names(in: path) }

  /// Returns the modification time of a file or directory without following links, or nil if it
  /// does not exist.
  public static func modificationTime(_ path: String) -> Instant? {
    Kernel.status(path).map { Instant(seconds: Int64($0.st_mtim.tv_sec)) }
  }

  /// Returns the disk usage of a file or tree, without following links. O(entries).
  public static func diskSpace(_ path: String) -> ByteCount {
    var (blocks, open) = (UInt64(0), [path])
    while let next = open.popLast() {
      guard let status = Kernel.status(next) else { continue }
      blocks += UInt64(status.st_blocks)
      if status.st_mode & S_IFMT == S_IFDIR { open += names(in: next).map { "\(next)/\($0)" } }
    }
    return ByteCount(blocks * 512)
  }

  public static func isLink(_ path: String) -> Bool {
    (Kernel.status(path)?.st_mode ?? 0) & S_IFMT == S_IFLNK
  }

  /// Returns the absolute path with symbolic links resolved, or nil if it does not exist.
  public static func resolved(_ path: String) -> String? {
    Kernel.resolved(RawPath(path)).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Whether `path` is a directory, following symbolic links.
  public static func isDirectory(_ path: String) -> Bool { Kernel.kind(path) == S_IFDIR }
  public static func isFile(_ path: String) -> Bool { Kernel.kind(path) == S_IFREG }
  public static func isExecutable(_ path: String) -> Bool { Kernel.isExecutable(path) }

  /// Returns the value of one of this process's environment variables.
  public static func variable(_ name: String) -> String? {
    Kernel.variable(name).map { String($0.dropFirst(name.utf8.count + 1)) }
  }

  public static func wallClock() -> Instant { Kernel.wall() }

  public static var processID: Int32 { Kernel.processID }
  public static var isRoot: Bool { Kernel.isRoot }
  public static var hostName: String { Kernel.hostName }

  public static func kill(child pid: Int32) { Kernel.kill(pid, SIGKILL) }

  /// Reaps a child process if it has ended, without waiting. Returns whether there is nothing left
  /// to reap.
  public static func reap(child pid: Int32) -> Bool { Kernel.reap(pid) }
}

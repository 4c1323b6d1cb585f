import CLinux
import Files
import Glibc
import SystemClock
import Units

/// Wraps this target's system calls and their possible results. All unsafe code in Sandbox is in
/// this type and its extensions, except for the lookup of users.
enum Kernel {
  /// An errno and the operation that failed.
  struct Failure: Error, CustomStringConvertible {
    let what: String
    /// The errno, or 0 if `what` is the complete message.
    var number: Int32 = 0

    var description: String { number == 0 ? what : "\(what): \(Kernel.describe(number))" }
  }

  static func describe(_ number: Int32) -> String {
    guard let text = unsafe strerror(number) else { return "error \(number)" }
    return unsafe String(cString: text)
  }

  // MARK: Clocks

  static func now() -> Monotonic { Monotonic(nanoseconds: carillon_boottime()) }

  static func wall() -> Instant { WallClock.now }

  // MARK: Descriptors

  static func pipe() throws(Failure) -> (read: Int32, write: Int32) {
    var ends: (Int32, Int32) = (-1, -1)
    let result = unsafe withUnsafeMutablePointer(to: &ends) { pointer in
      unsafe pointer.withMemoryRebound(to: Int32.self, capacity: 2) { unsafe carillon_pipe($0) }
    }
    guard result == 0 else { throw Failure(what: "cannot create a pipe", number: errno) }
    return (ends.0, ends.1)
  }

  /// Like `pipe`, but the reader can use `shutdown` to make writes fail without losing earlier ones.
  static func socketPair() throws(Failure) -> (read: Int32, write: Int32) {
    var ends: [Int32] = [-1, -1]
    guard
      unsafe socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &ends) == 0
    else { throw Failure(what: "cannot create a pair of sockets", number: errno) }
    return (ends[0], ends[1])
  }

  static func close(_ descriptor: Int32) {
    // Linux frees the descriptor whatever `close` returns, so it must not be closed again.
    if descriptor >= 0 { _ = Glibc.close(descriptor) }
  }

  static func setNonblocking(_ descriptor: Int32) { _ = carillon_set_nonblocking(descriptor) }

  enum IOResult { case bytes(Int), wouldBlock, end, failed(Int32) }

  /// Appends at most `limit` bytes to `bytes`. Returns `.end` at the end of the file.
  static func read(_ descriptor: Int32, limit: Int, into bytes: inout Bytes) -> IOResult {
    var (count, number) = (0, Int32(0))
    // The buffer is not zeroed first, because a starting supervisor reads several files of every
    // process.
    let new = unsafe Bytes(unsafeUninitializedCapacity: limit) { buffer, size in
      repeat {
        count = unsafe Glibc.read(descriptor, buffer.baseAddress, limit)
        number = errno
      } while count < 0 && number == EINTR
      size = max(0, count)
    }
    bytes.append(contentsOf: new)
    if count > 0 { return .bytes(count) }
    if count == 0 { return .end }
    return number == EAGAIN ? .wouldBlock : .failed(number)
  }

  /// Writes as much as fits. Returns `.failed(EPIPE)` if the read end is closed.
  static func write(_ descriptor: Int32, _ bytes: ArraySlice<UInt8>) -> IOResult {
    var count: Int
    repeat {
      count = unsafe bytes.withUnsafeBytes {
        unsafe Glibc.write(descriptor, $0.baseAddress, $0.count)
      }
    } while count < 0 && errno == EINTR
    if count >= 0 { return .bytes(count) }
    return errno == EAGAIN ? .wouldBlock : .failed(errno)
  }

  /// Waits until a descriptor in `set` is ready or the timeout expires. A negative timeout waits
  /// forever.
  static func poll(_ set: inout [pollfd], milliseconds: Int32) {
    // EINTR is treated as nothing being ready. The caller checks its clock and calls again.
    _ = unsafe set.withUnsafeMutableBufferPointer {
      unsafe Glibc.poll($0.baseAddress, nfds_t($0.count), milliseconds)
    }
  }

  static func signalDescriptor() -> Int32 { carillon_signal_descriptor() }

  /// Reads all pending signals, and returns whether any was a termination signal.
  static func readSignals(_ descriptor: Int32) -> Bool { carillon_read_signals(descriptor) != 0 }
  static func timerDescriptor() -> Int32 { carillon_timer_descriptor() }

  static func setTimer(_ descriptor: Int32, _ when: Monotonic) {
    // A time in the past fires at once. Zero would disarm the timer.
    _ = carillon_timer_set(descriptor, max(1, min(when.nanoseconds, UInt64(Int64.max))))
  }

  // MARK: Files

  /// The first `limit` bytes of a file, or nil if it cannot be read.
  static func contents(_ path: String, limit: Int = 65_536) -> Bytes? {
    Files.prefix(of: path, limit: limit)
  }

  /// Returns the first 8 KiB of a regular file of `owner`, or else of this user. For anything else,
  /// it returns no bytes and does not block.
  static func contents(ofOwnFile path: String, owner: UInt32? = nil) -> Bytes {
    let descriptor = unsafe Glibc.open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOFOLLOW)
    defer { close(descriptor) }
    var (status, bytes) = (stat(), Bytes())
    guard unsafe fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
      status.st_uid == owner ?? geteuid()
    else { return [] }
    _ = read(descriptor, limit: 8_192, into: &bytes)
    return bytes
  }

  /// Opens a file for reading. Returns nil if that fails.
  static func open(_ path: String) -> Int32? {
    let descriptor = unsafe Glibc.open(path, O_RDONLY | O_CLOEXEC)
    return descriptor >= 0 ? descriptor : nil
  }

  /// Writes to an existing file in one call. Returns 0 or an errno.
  static func put(_ text: String, into path: String) -> Int32 {
    let descriptor = unsafe Glibc.open(path, O_WRONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return errno }
    defer { close(descriptor) }
    if case .failed(let number) = write(descriptor, Array(text.utf8)[...]) { return number }
    return 0
  }

  /// Creates an anonymous file that contains `bytes` and is open for reading from the start.
  static func memoryFile(_ bytes: Bytes) throws(Failure) -> Int32 {
    let descriptor = carillon_memory_file()
    guard descriptor >= 0 else {
      throw Failure(what: "cannot create a file for the payload", number: errno)
    }
    do { try Files.write(bytes, to: descriptor) } catch {
      close(descriptor)
      throw Failure(what: "cannot write the payload", number: error.code)
    }
    _ = lseek(descriptor, 0, SEEK_SET)
    return descriptor
  }

  /// This function and the next three return 0 or an errno.
  static func makeDirectory(_ path: String) -> Int32 { unsafe mkdir(path, 0o755) == 0 ? 0 : errno }
  static func removeDirectory(_ path: String) -> Int32 { unsafe rmdir(path) == 0 ? 0 : errno }

  static func removeFile(_ path: String) -> Int32 { unsafe unlink(path) == 0 ? 0 : errno }
  static func rename(_ path: String, _ new: String) -> Int32 {
    unsafe Glibc.rename(path, new) == 0 ? 0 : errno
  }

  /// Creates a new file. Returns 0 or an errno.
  static func makeFile(_ path: String, _ bytes: Bytes, mode: UInt32) -> Int32 {
    var piece = bytes
    return makeFile(path, mode: mode) {
      defer { piece = [] }
      return piece
    }
  }

  /// Creates a new file from the pieces that `next` returns, until a piece is empty.
  static func makeFile(
    _ path: String, mode: UInt32, pieces next: () throws -> Bytes
  ) rethrows -> Int32 {
    let descriptor = unsafe Glibc.open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode_t(mode))
    guard descriptor >= 0 else { return errno }
    defer { close(descriptor) }
    while true {
      let piece = try next()
      if piece.isEmpty { break }
      do { try Files.write(piece, to: descriptor) } catch { return error.code }
    }
    // Sets the requested mode whatever the umask is.
    return fchmod(descriptor, mode_t(mode)) == 0 ? 0 : errno
  }

  static func setMode(_ path: String, _ mode: UInt32) -> Int32 {
    unsafe chmod(path, mode_t(mode)) == 0 ? 0 : errno
  }

  /// Returns the file type (`S_IFDIR`, `S_IFREG` and so on), following links, or 0 if the path does
  /// not exist.
  static func kind(_ path: String) -> mode_t {
    var status = stat()
    return unsafe fstatat(AT_FDCWD, path, &status, 0) == 0 ? status.st_mode & S_IFMT : 0
  }

  static func isExecutable(_ path: String) -> Bool { unsafe access(path, X_OK) == 0 }

  static var hostName: String {
    var name = [CChar](repeating: 0, count: 256)
    _ = unsafe gethostname(&name, 255)
    return String(
      decoding: name.prefix { $0 != 0 }.map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
  }

  static func isWritable(_ path: String) -> Bool { unsafe access(path, W_OK) == 0 }

  /// Returns a directory's entries in no particular order, or none if it cannot be read.
  static func names(in path: String, limit: Int = .max) -> [String] {
    Files.names(in: path, limit: limit)
  }

  // MARK: Processes

  static var processID: Int32 { getpid() }
  static var isRoot: Bool { geteuid() == 0 }

  /// Runs `lookUp`, and retries with the file permissions of `user` if it finds nothing. A file
  /// server that squashes root shows a user's files only to that user.
  static func reaching<Value>(as user: HostUser?, _ lookUp: () -> Value?) -> Value? {
    if let value = lookUp() { return value }
    guard let user else { return nil }
    carillon_access_files_as(user.id, user.group)
    defer { carillon_access_files_as(0, getegid()) }
    return lookUp()
  }

  static func becomeSupervisor() -> Int32 { carillon_become_supervisor() }
  static func ignoreBrokenPipes() { carillon_ignore_broken_pipes() }

  static func kill(_ pid: Int32, _ signal: Int32) {
    // ESRCH only means that the process has already exited. A pid of 0 or less would signal a
    // group.
    if pid > 0 { _ = Glibc.kill(pid, signal) }
  }

  /// Asks a process group to exit. A stopped process can do that only if it is continued.
  static func terminateGroup(_ leader: Int32) {
    for signal in [SIGTERM, SIGCONT] { killGroup(leader, signal) }
  }

  static func killGroup(_ leader: Int32, _ signal: Int32) {
    if leader > 1 { _ = Glibc.kill(-leader, signal) }
  }

  /// Whether this is a child that has not been reaped.
  static func isChild(_ pid: Int32) -> Bool {
    var status = unsafe siginfo_t()
    return unsafe pid > 0 && waitid(P_PID, id_t(pid), &status, WEXITED | WNOHANG | WNOWAIT) == 0
  }

  /// Reaps one ended child. Returns its pid, or nil if none has ended.
  static func reap() -> Int32? {
    let pid = carillon_reap()
    return pid > 0 ? pid : nil
  }

  /// Returns the keeper's report on how its handler ended, or nil while the handler is running. A
  /// killed keeper sends no report, and its handler dies with it.
  static func readEnd(_ report: Int32) -> carillon_end? {
    var end = carillon_end()
    switch unsafe carillon_read_end(report, &end) {
    case 1: return end
    case 0: return nil
    default: return .killed
    }
  }

  /// Starts a child that measures the memory of these processes (see `carillon_measure_memory`).
  /// Returns its pid and the non-blocking read end of its pipe, or nil if it cannot start.
  static func measureMemory(of pids: [Int32]) -> (pid: Int32, answer: Int32)? {
    measure { unsafe carillon_measure_memory(pids, Int32(pids.count), $0) }
  }

  /// Like `measureMemory`, but for a directory's disk usage (see `carillon_measure_space`).
  static func measureSpace(_ directory: String, of pids: [Int32]) -> (pid: Int32, answer: Int32)? {
    measure { unsafe carillon_measure_space(directory, pids, Int32(pids.count), $0) }
  }

  private static func measure(_ start: (Int32) -> Int32) -> (pid: Int32, answer: Int32)? {
    guard let pipe = try? pipe() else { return nil }
    defer { close(pipe.write) }
    let pid = start(pipe.write)
    guard pid > 0 else {
      close(pipe.read)
      return nil
    }
    setNonblocking(pipe.read)
    return (pid, pipe.read)
  }

  /// Waits for one child to end. Returns its exit code, or -1.
  static func wait(_ pid: Int32) -> Int32 {
    var status: Int32 = 0
    while unsafe waitpid(pid, &status, 0) < 0 && errno == EINTR {}
    return status & 0x7F == 0 ? (status >> 8) & 0xFF : -1
  }

  /// Reaps a child if it has ended. Returns whether there is nothing left to reap.
  static func reap(_ pid: Int32) -> Bool {
    var status: Int32 = 0
    return unsafe waitpid(pid, &status, WNOHANG) != 0
  }

  struct Limit {
    var resource: Int32
    var soft: UInt64
    var hard: UInt64

    /// Creates the requested limit, capped at this process's own hard limit.
    init(_ resource: carillon_resource, _ soft: UInt64, hard: UInt64? = nil) {
      self.resource = Int32(resource.rawValue)
      let maximum = carillon_hard_limit(self.resource)
      self.soft = min(soft, maximum)
      self.hard = min(hard ?? soft, maximum)
    }
  }

  /// The unit of CPU times in /proc.
  static let clockTick = TimeSpan.microseconds(
    1_000_000 / Int64(max(1, sysconf(Int32(_SC_CLK_TCK)))))

  /// Returns one of this process's environment variables as `NAME=value`, or nil if it is not set.
  static func variable(_ name: String) -> String? {
    guard let value = unsafe getenv(name) else { return nil }
    return unsafe name + "=" + String(cString: value)
  }
}

extension carillon_end {
  /// The end of a handler that was killed without a report from its keeper.
  static var killed: carillon_end {
    var end = carillon_end()
    (end.exit_code, end.signal) = (-1, SIGKILL)
    return end
  }
}

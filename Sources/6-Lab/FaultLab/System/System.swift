internal import CFaultLab
internal import CLinux
internal import Files
internal import Glibc
internal import SystemClock
internal import Units

/// Wraps the operating system functions that FaultLab uses. Do not call the blocking ones from the
/// event loop of clients or proxies.
enum System {
  static var lastError: String {
    guard let text = unsafe strerror(errno) else { return "error \(errno)" }
    return unsafe String(cString: text)
  }

  /// CLOCK_BOOTTIME, which is also the clock of the clients' event loops.
  static var now: Monotonic {
    var time = timespec()
    unsafe clock_gettime(CLOCK_BOOTTIME, &time)
    return Monotonic(
      nanoseconds: UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec))
  }

  static var wallClock: Instant { WallClock.now }

  static var processID: Int32 { getpid() }

  static func variable(_ name: String) -> String? {
    guard let value = unsafe getenv(name) else { return nil }
    return unsafe String(cString: value)
  }

  // MARK: Processes

  /// Starts the program at the path `words[0]`, with the remaining words as its arguments.
  ///
  /// - Parameters:
  ///   - output: the descriptor for standard output and error, or -1 to discard them.
  ///   - network: a descriptor of the network namespace to run in, or -1.
  static func spawn(
    _ words: [String], environment: [String: String] = [:], output: Int32 = -1,
    network: Int32 = -1
  ) throws(LabError) -> Int32 {
    var variables = environment
    for name in ["PATH", "HOME", "TMPDIR", "LANG"] where variables[name] == nil {
      variables[name] = variable(name)
    }
    let lines = variables.map { "\($0.key)=\($0.value)" }.sorted()
    let pid = unsafe withStrings(words) { arguments in
      unsafe withStrings(lines) { environment in
        // The C side reads the arrays during the call only.
        guard let path = unsafe arguments[0] else { return pid_t(-1) }
        var spawn = unsafe carillon_lab_spawn_t(
          path: path, arguments: arguments, environment: environment, output: output,
          network: network)
        return unsafe carillon_lab_spawn(&spawn)
      }
    }
    guard pid > 0 else {
      throw LabError(.unavailable, "cannot start \(words[0]): \(lastError)")
    }
    return pid
  }

  private static func withStrings<Result>(
    _ texts: [String], _ body: (UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> Result
  ) -> Result {
    var copies: [UnsafeMutablePointer<CChar>?] = unsafe texts.map { unsafe strdup($0) }
    defer { unsafe copies.forEach { unsafe free($0) } }
    unsafe copies.append(nil)
    return unsafe copies.withUnsafeMutableBufferPointer { buffer in
      guard let start = buffer.baseAddress else {
        preconditionFailure("the list cannot be empty, because it ends with nil")
      }
      return unsafe body(start)
    }
  }

  /// Returns the exit status of a process (128 plus the signal number if it was killed), or nil
  /// while it runs.
  static func reap(_ pid: Int32) -> Int32? {
    var status: Int32 = 0
    let ended = unsafe carillon_lab_reap(pid, &status)
    if ended == 0 { return nil }
    guard ended == pid else { return 127 }
    let signal = status & 0x7f
    return signal == 0 ? (status >> 8) & 0xff : 128 + signal
  }

  static func signal(_ pid: Int32, _ number: Int32) { _ = kill(pid, number) }

  /// Runs a program to completion.
  ///
  /// - Returns: its output, up to 64 KiB.
  /// - Throws: if the program is missing or its exit status is not 0. The error includes the end of
  ///   the output.
  @discardableResult
  static func run(_ words: [String], network: Int32 = -1) throws(LabError) -> String {
    guard let path = find(words[0]) else {
      throw LabError(
        .unavailable, "'\(words[0])' not found: install it with tools/setup --faults")
    }
    var ends: [Int32] = [-1, -1]
    guard unsafe pipe(&ends) == 0 else {
      throw LabError(.system, "cannot create a pipe: \(lastError)")
    }
    let pid: Int32
    do {
      pid = try spawn([path] + words.dropFirst(), output: ends[1], network: network)
    } catch {
      close(ends[0])
      close(ends[1])
      throw error
    }
    close(ends[1])
    var output: Bytes = []
    while let chunk = try? Files.chunk(from: ends[0]) {
      if output.count < 65_536 { output += chunk }
    }
    close(ends[0])
    while true {
      if let status = reap(pid) {
        let text = String(decoding: output, as: UTF8.self)
        guard status == 0 else {
          throw LabError(
            .system,
            "'\(words.joined(separator: " "))' failed with status \(status): \(text.suffix(400))")
        }
        return text
      }
      pause(.milliseconds(1))
    }
  }

  static func pause(_ duration: TimeSpan) {
    usleep(UInt32(clamping: max(0, duration.microseconds)))
  }

  static func sleep(until time: Monotonic) async throws {
    let left = time - now
    if left > .zero { try await Task.sleep(for: .microseconds(left.microseconds)) }
  }

  /// Finds a program in PATH or in the system directories such as /usr/sbin.
  static func find(_ program: String) -> String? {
    if program.hasPrefix("/") { return isExecutable(program) ? program : nil }
    let path = (variable("PATH") ?? "") + ":/usr/sbin:/sbin:/usr/bin:/bin"
    for folder in path.split(separator: ":") where isExecutable("\(folder)/\(program)") {
      return "\(folder)/\(program)"
    }
    return nil
  }

  // MARK: Files

  static func isExecutable(_ path: String) -> Bool { unsafe access(path, X_OK) == 0 }
  static func exists(_ path: String) -> Bool { Files.exists(path) }

  /// Reads a file, up to `limit` bytes. Returns nil if it cannot be read.
  static func read(_ path: String, limit: Int = 16 << 20) -> Bytes? {
    Files.prefix(of: path, limit: limit)
  }

  static func text(_ path: String, limit: Int = 16 << 20) -> String? {
    read(path, limit: limit).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Replaces the file's content, or appends to it.
  static func write(
    _ text: String, to path: String, appending: Bool = false, syncing: Bool = false
  ) throws(LabError) {
    let flags = O_WRONLY | O_CREAT | O_CLOEXEC | (appending ? O_APPEND : O_TRUNC)
    let descriptor = unsafe Glibc.open(path, flags, 0o644)
    guard descriptor >= 0 else {
      throw LabError(.cannotCreate, "cannot write \(path): \(lastError)")
    }
    defer { close(descriptor) }
    do { try Files.write(Bytes(text.utf8), to: descriptor) } catch {
      throw LabError(.cannotCreate, "cannot write \(path): \(error.reason)")
    }
    if syncing { fdatasync(descriptor) }
  }

  /// Returns why a host name cannot be resolved, or nil if it can.
  static func resolveError(ofHost host: String) -> String? {
    var hints = unsafe addrinfo()
    unsafe hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
    var found: UnsafeMutablePointer<addrinfo>? = nil
    let error = unsafe getaddrinfo(host, nil, &hints, &found)
    guard error != 0 else {
      unsafe freeaddrinfo(found)
      return nil
    }
    guard let text = unsafe gai_strerror(error) else { return "error \(error)" }
    return unsafe String(cString: text)
  }

  /// Throws if the file cannot be written. Does not change its content.
  static func mustBeWritable(_ path: String) throws(LabError) {
    let isNew = !exists(path)
    try write("", to: path, appending: true)
    if isNew { unsafe unlink(path) }
  }

  /// Opens a log file for appending.
  static func log(_ path: String) throws(LabError) -> Int32 {
    let descriptor = unsafe Glibc.open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o644)
    guard descriptor >= 0 else {
      throw LabError(.cannotCreate, "cannot write \(path): \(lastError)")
    }
    return descriptor
  }

  /// Opens a file for reading. Returns -1 on failure.
  static func open(_ path: String) -> Int32 { unsafe Glibc.open(path, O_RDONLY | O_CLOEXEC) }
  static func closeDescriptor(_ descriptor: Int32) { if descriptor >= 0 { close(descriptor) } }

  /// Returns the sorted names in a directory, or an empty list if it cannot be read.
  static func list(_ path: String) -> [String] {
    Files.names(in: path).sorted()
  }

  static func makeDirectory(_ path: String) throws(LabError) {
    var made = path.hasPrefix("/") ? "" : "."
    for part in path.split(separator: "/") {
      made += "/" + part
      if unsafe mkdir(made, 0o755) != 0, errno != EEXIST {
        throw LabError(.cannotCreate, "cannot create \(made): \(lastError)")
      }
    }
  }

  /// Removes a file, or a directory with everything in it that is on the same file system.
  static func remove(_ path: String) {
    precondition(path.split(separator: "/").count >= 2, "refusing to remove \(path)")
    _ = try? run(["rm", "-rf", "--one-file-system", path])
  }

  /// Returns the target of a symbolic link, or nil if the path is not a link.
  static func target(of link: String) -> String? {
    var bytes = [CChar](repeating: 0, count: 4_096)
    let count = unsafe readlink(link, &bytes, bytes.count)
    guard count > 0 else { return nil }
    return String(decoding: bytes[..<count].map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  /// Whether both paths lead to the same file, through any links.
  static func isSame(_ left: String, _ right: String) -> Bool {
    var (first, second) = (carillon_file_t(), carillon_file_t())
    guard unsafe carillon_file(left, true, &first) == 0,
      unsafe carillon_file(right, true, &second) == 0
    else { return false }
    return (first.device, first.inode) == (second.device, second.inode)
  }

  static func absolute(_ path: String) -> String {
    if path.hasPrefix("/") { return path }
    var bytes = [CChar](repeating: 0, count: 4_096)
    guard let folder = unsafe getcwd(&bytes, bytes.count) else { return path }
    return unsafe String(cString: folder) + "/" + path
  }

  /// Returns when the process started, in clock ticks since boot, or nil if it has exited. Together
  /// with the pid, this identifies a process.
  static func startTime(of pid: Int32) -> UInt64? {
    guard let text = text("/proc/\(pid)/stat"), let end = text.lastIndex(of: ")") else {
      return nil
    }
    let fields = text[text.index(after: end)...].split(separator: " ")
    // A zombie (Z) or dead (X) process counts as ended.
    guard fields.count > 19, fields[0] != "Z", fields[0] != "X" else { return nil }
    return UInt64(fields[19])
  }

  /// Writes to standard output without buffering, since a run of several scenarios takes an hour.
  static func printOutput(_ text: String) { writeLine(text, 1) }
  static func printError(_ line: String) { writeLine(line, 2) }

  private static func writeLine(_ text: String, _ descriptor: Int32) {
    // An error means that the reader has closed its end.
    try? Files.write(Bytes((text + "\n").utf8), to: descriptor)
  }
}

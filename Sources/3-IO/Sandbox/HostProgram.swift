import Glibc
public import Units

/// A program on the host, such as an interpreter that is asked for its version. It runs outside any
/// sandbox, so it must not run a handler's code.
public struct HostProgram: Sendable {
  public struct Answer: Hashable, Sendable {
    /// The exit code, or -1 if the program was killed by a signal.
    public var status: Int32
    /// The combined standard output and standard error, up to 1 MiB.
    public var output: String
  }

  public let path: String
  /// A hash that changes when the file is replaced, even behind a symbolic link.
  public let identity: Hash128

  /// Finds the first executable file with this name in the directories of a `PATH` value.
  public init?(_ name: String, in directories: String) {
    let candidates = directories.split(separator: ":").map { "\($0)/\(name)" }
    guard
      let path = candidates.first(where: { HostFiles.isFile($0) && HostFiles.isExecutable($0) }),
      let file = HostFiles.resolved(path).flatMap(Kernel.status)
    else { return nil }
    self.path = path
    identity = Hash128(
      of: Bytes("\(path) \(file.st_ino) \(file.st_ctim.tv_sec) \(file.st_size)".utf8))
  }

  /// Runs a command and blocks until it exits. Returns nil if the command timed out and was killed.
  public static func run(
    _ arguments: [String], environment: [String], within timeout: TimeSpan
  ) -> Answer? {
    let (pid, output): (Int32, Int32)
    do {
      (pid, output) = try start(arguments, environment)
    } catch {
      return Answer(status: 127, output: error.description)
    }
    defer { Kernel.close(output) }
    let deadline = Kernel.now() + timeout
    var bytes: Bytes = []
    while Kernel.now() < deadline {
      var set = [pollfd(fd: output, events: Int16(POLLIN), revents: 0)]
      Kernel.poll(
        &set, milliseconds: Int32(clamping: max(1, (deadline - Kernel.now()).milliseconds)))
      guard set[0].revents != 0 else { continue }
      var more: Bytes = []
      guard case .bytes = Kernel.read(output, limit: 65_536, into: &more) else {
        return Answer(status: Kernel.wait(pid), output: String(decoding: bytes, as: UTF8.self))
      }
      if bytes.count < 1 << 20 { bytes += more }
    }
    Kernel.killGroup(pid, SIGKILL)
    Kernel.kill(pid, SIGKILL)
    _ = Kernel.wait(pid)
    return nil
  }

  private static func start(
    _ arguments: [String], _ environment: [String]
  ) throws(Kernel.Failure) -> (pid: Int32, output: Int32) {
    let input = try Kernel.memoryFile([])
    defer { Kernel.close(input) }
    let pipe = try Kernel.pipe()
    defer { Kernel.close(pipe.write) }
    do {
      let spawn = Kernel.Spawn(
        arguments: arguments, environment: environment, directory: "/",
        descriptors: [input, pipe.write, pipe.write, -1, -1])
      return (try Kernel.spawn(spawn), pipe.read)
    } catch {
      Kernel.close(pipe.read)
      throw error
    }
  }
}

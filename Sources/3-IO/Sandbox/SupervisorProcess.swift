import Glibc
public import Units

/// The worker's handle on a supervisor: its process and the worker's ends of its two pipes.
///
/// Closing the command pipe stops the supervisor and everything that runs under it.
public final class SupervisorProcess {
  /// The reason why a supervisor could not be started, or why communication with it failed.
  public struct Failure: Error, CustomStringConvertible {
    public let description: String
  }

  public let pid: Int32
  /// The write end of the command pipe, or -1 once it is closed or handed over.
  public private(set) var commands: Int32
  /// The read end of the report pipe, or -1 once it is closed or handed over.
  public private(set) var reports: Int32
  private var buffer = FrameBuffer()

  /// Starts a supervisor, which first kills everything that an earlier supervisor of `directory`
  /// left running. Its first report says that it is ready.
  ///
  /// `program` is run as `program sandbox-supervisor DIRECTORY`, and defaults to the current
  /// binary. If `controlGroups` is false, the supervisor samples and walks the process table even
  /// if it could create groups. After this call, a write to a broken pipe anywhere in the calling
  /// process returns an error instead of raising a signal.
  ///
  /// - Parameters:
  ///   - hiding: the absolute paths of files and directories to hide from handlers, in addition to
  ///     `directory`. The first report says whether this host can hide them.
  ///   - isolates: if false, nothing is hidden from handlers outside a sandbox.
  public init(
    program: String = "/proc/self/exe", directory: String, controlGroups: Bool = true,
    hiding: [String] = [], isolates: Bool = true, permits: StartPermits? = nil
  ) throws(Failure) {
    if let path = hiding.first(where: { !$0.hasPrefix("/") }) {
      throw Failure(description: "cannot hide '\(path)' from handlers: use an absolute path")
    }
    Kernel.ignoreBrokenPipes()
    do {
      let commandPipe = try Kernel.pipe()
      let reportPipe: (read: Int32, write: Int32)
      do {
        reportPipe = try Kernel.pipe()
      } catch {
        Kernel.close(commandPipe.read)
        Kernel.close(commandPipe.write)
        throw error
      }
      defer {
        Kernel.close(commandPipe.read)
        Kernel.close(reportPipe.write)
      }
      // The parent of a plain command overwrites these variables with its command line.
      let environment =
        ["PATH", "LD_LIBRARY_PATH"].compactMap(Kernel.variable)
        + ["PADDING=" + String(repeating: " ", count: 1_024)]
      do {
        pid = try Kernel.spawn(
          Kernel.Spawn(
            arguments: [program, SupervisorMain.argument, directory]
              + SupervisorMain.Options(
                controlGroups: controlGroups, isolates: isolates, hidden: hiding
              ).arguments,
            environment: environment,
            directory: "/",
            descriptors: [commandPipe.read, reportPipe.write, 2, permits?.descriptor ?? -1])
        )
      } catch {
        Kernel.close(commandPipe.write)
        Kernel.close(reportPipe.read)
        throw error
      }
      commands = commandPipe.write
      reports = reportPipe.read
    } catch {
      throw Failure(description: "cannot start the supervisor process: \(error)")
    }
  }

  /// Hands both descriptors over to the caller, which must close them.
  public func releaseDescriptors() -> (reports: Int32, commands: Int32) {
    defer {
      reports = -1
      commands = -1
    }
    return (reports, commands)
  }

  /// Sends a command. This blocks while the pipe is full.
  public func send(_ command: SupervisorCommand) throws(Failure) {
    var rest = command.encoded[...]
    while !rest.isEmpty {
      guard case .bytes(let count) = Kernel.write(commands, rest) else {
        throw Failure(description: "the supervisor process has exited")
      }
      rest = rest.dropFirst(count)
    }
  }

  /// Blocks for up to `timeout` until the next report arrives. Returns nil if the timeout expires
  /// or the supervisor has exited.
  public func receive(within timeout: TimeSpan) throws(Failure) -> SupervisorReport? {
    let end = Kernel.now() + timeout
    do {
      while true {
        if let frame = try buffer.next() { return try SupervisorReport(frame: frame) }
        let left = (end - Kernel.now()).milliseconds
        guard left > 0 else { return nil }
        var set = [pollfd(fd: reports, events: Int16(POLLIN), revents: 0)]
        Kernel.poll(&set, milliseconds: Int32(clamping: left))
        guard set[0].revents != 0 else { return nil }
        var bytes: Bytes = []
        guard case .bytes = Kernel.read(reports, limit: 65_536, into: &bytes) else { return nil }
        buffer.append(bytes[...])
      }
    } catch {
      throw Failure(description: "the supervisor process sent an invalid report")
    }
  }

  /// Closes the pipes. The supervisor then kills all attempts and exits.
  public func close() {
    Kernel.close(commands)
    Kernel.close(reports)
    commands = -1
    reports = -1
  }

  /// Blocks until the process exits. Returns its exit code, or -1 if it was killed by a signal.
  @discardableResult
  public func wait() -> Int32 { Kernel.wait(pid) }

  deinit { close() }
}

/// CLOCK_BOOTTIME, the clock for all deadlines of a supervisor.
public enum BootClock {
  public static var now: Monotonic { Kernel.now() }
}

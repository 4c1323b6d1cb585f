internal import Glibc
internal import Synchronization

/// Standard output and error, and the terminal behind them. Data goes to standard output,
/// everything else to standard error.
package enum Terminal {
  package static var isOutputTerminal: Bool { isatty(1) == 1 }
  package static var isErrorTerminal: Bool { isatty(2) == 1 }

  /// The width of the terminal, or nil if standard output is not a terminal.
  package static var width: Int? {
    guard isOutputTerminal else { return nil }
    var size = winsize()
    // Fails only if the descriptor is not a terminal (ioctl_tty(2)).
    guard unsafe ioctl(1, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 20 else { return nil }
    return Int(size.ws_col)
  }

  package static func variable(_ name: String) -> String? {
    guard let value = unsafe getenv(name) else { return nil }
    return unsafe String(cString: value)
  }

  /// Prints a line. Control characters are escaped, so that text from elsewhere cannot control the
  /// terminal.
  package static func print(_ line: String) { write(LogText.printableLines(line) + "\n", to: 1) }
  /// Overwrites the current line on standard output.
  static func replaceOutputLine(_ line: String) { write("\r\u{1B}[K" + line, to: 1) }
  /// Overwrites the current line on standard error.
  static func replaceErrorLine(_ line: String) { write("\r\u{1B}[K" + line, to: 2) }
  package static func printError(_ line: String) {
    write(LogText.printableLines(line) + "\n", to: 2)
  }

  private static let warned = Mutex<Set<String>>([])

  /// Prints each warning once, even if a dry run, a check and the write itself all return it.
  package static func warn(_ warnings: [String]) {
    for warning in warnings where warned.withLock({ $0.insert(warning).inserted }) {
      printError("warning: \(warning)")
    }
  }

  private static let postponed = Mutex<[String]>([])

  /// Prints warnings that name other executions. Outside a terminal they follow the command's result,
  /// because a script may take the first ID in the combined output for that of its own run.
  static func warn(aboutOtherRuns warnings: [String]) {
    if isErrorTerminal { warn(warnings) } else { postponed.withLock { $0 += warnings } }
  }

  static func printPostponedWarnings() { warn(postponed.withLock { $0 }) }

  /// Writes data to standard output unchanged, and throws unless all of it is written.
  package static func printData(_ bytes: [UInt8]) throws(Problem) {
    if let error = write(bytes, to: 1) { throw outputProblem(error) }
  }

  /// Prints and removes as much of `rest` as a pipe takes without blocking, after waiting briefly for
  /// space. Returns the error number if the write fails.
  static func printSome(of rest: inout ArraySlice<UInt8>) -> Int32? {
    var output = pollfd(fd: 1, events: Int16(POLLOUT), revents: 0)
    // The pointers are only used during the calls.
    guard unsafe poll(&output, 1, 25) > 0 else { return nil }
    // A file gets a single write, so that the lines of several processes do not mix.
    let limit = lseek(1, 0, SEEK_CUR) < 0 ? rest.prefix(Int(PIPE_BUF)) : rest
    let part = limit.lastIndex(of: 0x0A).map { limit[...$0] } ?? limit
    let count = unsafe part.withUnsafeBytes { unsafe Glibc.write(1, $0.baseAddress, $0.count) }
    if count < 0 { return errno == EINTR || errno == EAGAIN ? nil : errno }
    rest = rest.dropFirst(count)
    return nil
  }

  /// Returns the error for a failed write to standard output, or exits if the pipe was closed.
  static func outputProblem(_ error: Int32) -> Problem {
    if error == EPIPE { exit(128 + SIGPIPE) }
    return Problem(
      "cannot write to standard output: \(unsafe String(cString: strerror(error)))",
      status: .disk)
  }

  package static var isInputTerminal: Bool { isatty(0) == 1 }

  /// Reads a line from the terminal.
  package static func ask(_ question: String, isSecret: Bool = false) -> String {
    // getpass(3) turns the echo off, and returns a buffer of its own.
    if isSecret { return unsafe getpass(question).map { unsafe String(cString: $0) } ?? "" }
    write(question, to: 2)
    return readLine() ?? ""
  }

  /// A piece of captured output.
  struct Output: Hashable {
    var text: String
    var descriptor: Int32
  }

  private static let captured = Mutex<[Output]?>(nil)

  /// Collects all text instead of writing it, so that a screen can be redrawn without flickering.
  static func startCapture() { captured.withLock { $0 = [] } }

  static func endCapture() -> [Output] { captured.withLock { $0.take() } ?? [] }

  static func replay(_ output: [Output], clearsScreen: Bool) {
    if clearsScreen { write("\u{1B}[H\u{1B}[J", to: 1) }
    for piece in output { write(piece.text, to: piece.descriptor) }
  }

  private static func write(_ text: String, to descriptor: Int32) {
    let isCaptured = captured.withLock { output in
      output?.append(Output(text: text, descriptor: descriptor))
      return output != nil
    }
    if !isCaptured { _ = write(Array(text.utf8), to: descriptor) }
  }

  /// Returns the error number if the write fails.
  private static func write(_ data: [UInt8], to descriptor: Int32) -> Int32? {
    var rest = data[...]
    while !rest.isEmpty {
      let count = unsafe rest.withUnsafeBytes { bytes in
        unsafe Glibc.write(descriptor, bytes.baseAddress, bytes.count)
      }
      if count > 0 {
        rest = rest.dropFirst(count)
      } else if errno == EPIPE {
        // The reader has closed the pipe. Exit like a filter that SIGPIPE ends, since the command
        // may not be complete.
        exit(128 + SIGPIPE)
      } else if errno != EINTR && errno != EAGAIN {
        return errno
      }
    }
    return nil
  }

  /// Makes writing to a closed pipe an error instead of a signal.
  package static func ignoreBrokenPipes() { _ = signal(SIGPIPE, SIG_IGN) }
}

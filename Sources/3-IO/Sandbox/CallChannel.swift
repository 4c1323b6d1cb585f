import Files
import Glibc
import Units

/// The supervisor's connection to a process that serves several attempts.
///
/// | descriptor | contents |
/// |---|---|
/// | 5 | A pipe with one byte for each call after the first. When it closes, the process exits with 0. |
/// | 6 | A pipe for replies, each a little-endian u64: 0 accepts a call, and any other number says |
/// |   | that the function has returned, and is its peak memory in KiB. |
/// | 7 | A file with `HandlerCall.variables`, each followed by a zero byte. |
final class CallChannel {
  private var calls: Int32 = -1
  /// The read end of the replies, or -1 once the process has closed its end.
  private(set) var replies: Int32 = -1
  private var input: Int32 = -1
  private var variables: Int32 = -1

  /// Adds the process's ends to its descriptors, which the caller closes.
  init(connecting descriptors: inout [Int32]) throws(Kernel.Failure) {
    (descriptors[5], calls) = try Kernel.pipe()
    (replies, descriptors[6]) = try Kernel.pipe()
    descriptors[7] = try Kernel.memoryFile([])
    input = try Kernel.duplicate(descriptors[0])
    variables = try Kernel.duplicate(descriptors[7])
    Kernel.setNonblocking(calls)
    Kernel.setNonblocking(replies)
  }

  deinit { for descriptor in [calls, replies, input, variables] { Kernel.close(descriptor) } }

  /// Returns whether the call was delivered.
  func send(_ call: HandlerCall) -> Bool {
    var text = Bytes()
    for variable in call.variables { text += Bytes(variable.utf8) + [0] }
    guard Kernel.replaceContents(of: input, with: call.payload),
      Kernel.replaceContents(of: variables, with: text), case .bytes = Kernel.write(calls, [10])
    else { return false }
    return true
  }

  /// Returns the replies that have arrived. A call has at most two.
  func receive() -> [UInt64] {
    guard replies >= 0 else { return [] }
    var bytes = Bytes()
    switch Kernel.read(replies, limit: 16, into: &bytes) {
    case .bytes, .wouldBlock: break
    case .end, .failed:
      Kernel.close(replies)
      replies = -1
    }
    var reader = ByteReader(bytes[...])
    return (0..<bytes.count / 8).compactMap { _ in reader.littleEndian(UInt64.self) }
  }

  func hangUp() {
    Kernel.close(calls)
    calls = -1
  }
}

extension Kernel {
  fileprivate static func duplicate(_ descriptor: Int32) throws(Failure) -> Int32 {
    let copy = fcntl(descriptor, F_DUPFD_CLOEXEC, 0)
    guard copy >= 0 else {
      throw Failure(what: "cannot duplicate a file descriptor", number: errno)
    }
    return copy
  }

  /// Rewrites a memory file, and rewinds it for the process that shares the descriptor.
  fileprivate static func replaceContents(of file: Int32, with bytes: Bytes) -> Bool {
    lseek(file, 0, SEEK_SET) == 0 && (try? Files.write(bytes, to: file)) != nil
      && ftruncate(file, off_t(bytes.count)) == 0 && lseek(file, 0, SEEK_SET) == 0
  }

  /// Returns the CPU time of a process without its children, or zero if it does not exist.
  static func cpuTime(of pid: Int32) -> TimeSpan {
    var (clock, time) = (clockid_t(), timespec())
    guard pid > 0, unsafe clock_getcpuclockid(pid, &clock) == 0,
      unsafe clock_gettime(clock, &time) == 0
    else { return .zero }
    return .microseconds(Int64(time.tv_sec) * 1_000_000 + Int64(time.tv_nsec) / 1_000)
  }
}

import Files

/// The CPU time that processes have used so far, as the kernel counts it.
struct ProcessCPU {
  /// The unit of `/proc/PID/stat`: USER_HZ, which is 100 for every program on Linux.
  static let ticksPerSecond = 100.0

  let pids: [Int]

  /// Returns the user and system seconds of all processes together, including threads that have
  /// exited. Returns nil if a process is gone, because the sum would be too low without it.
  func seconds() -> Double? {
    var ticks = 0.0
    for pid in pids {
      guard let text = readFile("/proc/\(pid)/stat"),
        // The name in parentheses may contain spaces, so fields are counted after it (proc(5)).
        let nameEnd = text.lastIndex(of: ")")
      else { return nil }
      let fields = text[text.index(after: nameEnd)...].split(separator: " ")
      guard fields.count > 12, let user = Double(fields[11]), let system = Double(fields[12]) else {
        return nil
      }
      ticks += user + system
    }
    return ticks / Self.ticksPerSecond
  }

  func requireSeconds() throws -> Double {
    guard let seconds = seconds() else {
      throw BenchFailure("one of the node processes \(pids) is not running")
    }
    return seconds
  }

  /// Waits one second, and returns the CPU seconds used during that time.
  func coresInNextSecond() async throws -> Double {
    let before = try requireSeconds()
    try await Task.sleep(for: .seconds(1))
    return try requireSeconds() - before
  }
}

/// Reads up to 64 KiB of a small file, such as those in /proc. Returns nil if the file cannot be
/// read.
func readFile(_ path: String) -> String? {
  Files.prefix(of: path, limit: 65_536).map { String(decoding: $0, as: UTF8.self) }
}

import Files
import Glibc
import Synchronization
import SystemClock
import Units

/// The standard process metrics of the Prometheus client libraries. Values that cannot be read are
/// omitted.
public enum ProcessMetrics {
  static let cpu = MetricFamily(
    "process_cpu_seconds_total", .counter, "User and system CPU time of the process.")
  static let resident = MetricFamily("process_resident_memory_bytes", .gauge, "Resident memory.")
  static let virtual = MetricFamily("process_virtual_memory_bytes", .gauge, "Virtual memory.")
  static let threads = MetricFamily("process_threads", .gauge, "Threads of the process.")
  static let start = MetricFamily(
    "process_start_time_seconds", .gauge, "When the process started, since the Unix epoch.")
  static let openFiles = MetricFamily("process_open_fds", .gauge, "Open file descriptors.")
  static let fileLimit = MetricFamily(
    "process_max_fds", .gauge, "The limit of open file descriptors.")

  public static func write(to text: inout MetricsText) {
    text.add(cpu, [], seconds(on: CLOCK_PROCESS_CPUTIME_ID))
    if let stat = Stat(readStat()) {
      text.add(resident, count: stat.residentPages * sysconf(Int32(_SC_PAGESIZE)))
      text.add(virtual, count: stat.virtualBytes)
      text.add(threads, count: stat.threads)
      text.add(start, [], bootTime + Double(stat.startTicks) / Double(sysconf(Int32(_SC_CLK_TCK))))
    }
    if let count = countOpenFiles() { text.add(openFiles, count: count) }
    text.add(fileLimit, count: sysconf(Int32(_SC_OPEN_MAX)))
  }

  /// Fields of `/proc/self/stat`; see proc(5).
  struct Stat: Equatable {
    var threads: Int
    var startTicks: Int
    var virtualBytes: Int
    var residentPages: Int

    init?(_ line: Bytes) {
      // The second field is the program's name, which may contain spaces and parentheses.
      guard let end = line.lastIndex(of: UInt8(ascii: ")")) else { return nil }
      let fields = line[(end + 1)...].split(separator: UInt8(ascii: " "))
      func field(_ number: Int) -> Int? {
        number - 3 < fields.count ? Int(String(decoding: fields[number - 3], as: UTF8.self)) : nil
      }
      guard let threads = field(20), let start = field(22), let virtual = field(23),
        let resident = field(24)
      else { return nil }
      (self.threads, startTicks, virtualBytes, residentPages) = (threads, start, virtual, resident)
    }
  }

  /// Computed only once, because a changing start time would look like a restart.
  private static let bootTime =
    Double(WallClock.now.microseconds) / 1e6 - seconds(on: CLOCK_BOOTTIME)

  private static func seconds(on clock: clockid_t) -> Double {
    var time = timespec()
    unsafe clock_gettime(clock, &time)
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
  }

  private static func readStat() -> Bytes {
    Files.prefix(of: "/proc/self/stat", limit: 1_024) ?? []
  }

  private static let lastListing = Mutex<(count: Int, validUntil: Double)>((0, 0))

  /// Since Linux 6.2, the directory's size is the number of open files. On older kernels, the
  /// directory has to be listed, and the result is cached for a thousand times as long as the
  /// listing took.
  private static func countOpenFiles() -> Int? {
    var status = stat()
    if unsafe stat("/proc/self/fd", &status) == 0, status.st_size > 0 { return status.st_size }
    let began = seconds(on: CLOCK_BOOTTIME)
    let last = lastListing.withLock { $0 }
    if began < last.validUntil { return last.count }
    guard let count = listOpenFiles() else { return nil }
    let ended = seconds(on: CLOCK_BOOTTIME)
    lastListing.withLock { $0 = (count, ended + min(60, 1_000 * (ended - began))) }
    return count
  }

  static func listOpenFiles() -> Int? {
    // The descriptor of the listing itself does not count.
    (try? Files.list("/proc/self/fd")).map { $0.count - 1 }
  }
}

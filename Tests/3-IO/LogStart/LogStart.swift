import Foundation
import Glibc
import Journal
import Storage
import Units

/// Measures how long a log takes to open after a crash:
///
///     log-start write DIRECTORY [entries] [bytes] [kept]
///     log-start open DIRECTORY
///
/// `write` appends entries, 64 with each sync, and ends without closing the log. After each 64 MiB
/// it compacts the log as a node does and keeps the last `kept` entries (16,384 by default; with 0
/// it never compacts). `open` opens the log as a starting node does.
@main
struct LogStart {
  static func main() throws {
    let arguments = Array(CommandLine.arguments.dropFirst())
    guard arguments.count >= 2 else {
      print("log-start write|open DIRECTORY [entries] [bytes] [kept]")
      exit(64)
    }
    func number(_ position: Int, _ fallback: Int) -> Int {
      arguments.count > position ? Int(arguments[position]) ?? fallback : fallback
    }
    let began = ContinuousClock.now
    if arguments[0] == "open" {
      let log = try RaftLog(directory: arguments[1], owner: Incarnation(1))
      let duration = (ContinuousClock.now - began) / .milliseconds(1)
      print(
        "opened in \(Int(duration)) ms: entries \(log.base.index) to \(log.last.index), "
          + "\(log.segmentCount) segments, peak memory \(peak()) MiB")
      return
    }
    let (count, size, kept) = (number(2, 10_000_000), number(3, 100), number(4, 16_384))
    var log = try RaftLog(directory: arguments[1], owner: Incarnation(1))
    let payload = Bytes(repeating: 0x61, count: size)
    var index = log.last.index
    var uncompacted = 0
    for start in stride(from: 0, to: count, by: 64) {
      var batch = LogBatch()
      for _ in start..<min(start + 64, count) {
        index = index.next()
        batch.entries.append(
          JournalEntry(term: Term(1), index: index, kind: 2, payload: payload))
      }
      uncompacted += 64 * size
      if uncompacted > 64 << 20, kept > 0 {
        uncompacted = 0
        batch.compactUpTo = LogPosition(
          term: Term(1), index: LogIndex(index.rawValue - UInt64(kept)))
      }
      try log.append([batch])
    }
    let duration = (ContinuousClock.now - began) / .seconds(1)
    print(
      "wrote \(count) entries of \(size) bytes in \(Int(duration)) s, peak memory \(peak()) MiB")
    // Ends without closing the log, as a kill does, but first writes out what was printed.
    fflush(nil)
    _exit(0)
  }

  private static func peak() -> Int {
    var usage = rusage()
    // RUSAGE_SELF; it fails for no other reason than a wrong number.
    _ = unsafe getrusage(0, &usage)
    return usage.ru_maxrss / 1_024
  }
}

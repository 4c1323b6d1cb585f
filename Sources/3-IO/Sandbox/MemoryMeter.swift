import CLinux
import Units

/// A reading of the kernel's memory counters for an attempt's processes. Like a control group at
/// its limit, it counts neither file-backed pages nor address space that was never written.
struct MemorySample {
  /// A lower bound on the attempt's memory: the memory of its largest process.
  var lowerBound: UInt64 = 0
  /// An upper bound on the attempt's memory: the sum over all processes, which counts shared pages
  /// repeatedly.
  var upperBound: UInt64 = 0
  /// One thread ID for each address space.
  var tasks: [Int32] = []
}

extension MemorySample {
  init(of processes: [ProcessTable.Entry]) {
    self.init()
    let byPID = Dictionary(processes.map { ($0.pid, $0) }) { first, _ in first }
    for process in processes {
      // After `vfork`, which `posix_spawn` uses, a child runs in the address space of its parent.
      if process.isFork, let parent = byPID[process.parent], parent.size == process.size,
        parent.resident == process.resident, process.hasMainThread
      {
        continue
      }
      let task = process.hasMainThread ? process.pid : MemorySample.thread(of: process.pid)
      let memory = carillon_process_memory(task)
      lowerBound = max(lowerBound, memory.anonymous)
      upperBound += memory.anonymous + memory.shared
      tasks.append(task)
    }
  }

  private static func thread(of pid: Int32) -> Int32 {
    Kernel.names(in: "/proc/\(pid)/task").compactMap { Int32($0) }.first { $0 != pid } ?? pid
  }
}

/// Tracks an attempt's peak memory, and whether the attempt exceeds a limit that no control group
/// enforces. This is a pure value that uses neither the clock nor system calls.
///
/// A sample is cheap, but gives only bounds. If the bounds are inconclusive, the meter requests a
/// measurement, which counts each page once and takes a few milliseconds per GiB.
struct MemoryMeter {
  enum Step: Equatable {
    case wait
    case measure
    case kill
  }

  /// The sampling interval is chosen for a handler that allocates 8 GiB per second.
  static let bytesPerMicrosecond: UInt64 = 8 << 10
  static let minInterval = TimeSpan.milliseconds(10)
  static let maxInterval = TimeSpan.milliseconds(100)
  /// The reported peak may be too low by this amount plus one sixteenth, so that a program and its
  /// shell need no measurement.
  static let peakTolerance: UInt64 = 4 << 20
  private static let maxCostPerMiB = TimeSpan.microseconds(20)

  /// The limit in bytes, or nil if the meter only tracks the peak.
  let limit: UInt64?
  private(set) var peak: UInt64 = 0
  private var upperBound: UInt64 = 0
  /// The amount by which the upper bound exceeded the last measurement.
  private var countedTwice: UInt64 = 0
  /// The start time of the measurement in progress, and the upper bound at that time.
  private var measuring: (since: Monotonic, upperBound: UInt64)?
  private var lastMeasurement = (end: Monotonic.zero, duration: TimeSpan.zero)
  private var wasOverLimit = false

  init(limit: UInt64?) { self.limit = limit }

  private var estimate: UInt64 { upperBound - min(upperBound, countedTwice) }

  /// The time until the next sample, which shrinks as usage approaches the limit. Nil if there is
  /// no limit.
  var interval: TimeSpan? {
    guard let limit else { return nil }
    let room = limit - min(limit, estimate)
    let time = TimeSpan.microseconds(Int64(room / MemoryMeter.bytesPerMicrosecond))
    return min(max(time, MemoryMeter.minInterval), MemoryMeter.maxInterval)
  }

  /// Records a sample. If the result is `.measure`, take a measurement and pass it to `measured`.
  mutating func sampled(_ sample: MemorySample, now: Monotonic) -> Step {
    // The memory that was freed may be the memory that was counted twice.
    countedTwice -= min(countedTwice, upperBound - min(upperBound, sample.upperBound))
    upperBound = sample.upperBound
    peak = max(peak, sample.lowerBound)
    if let limit, sample.lowerBound > limit { return .kill }
    guard measuring == nil, needsMeasurement(now) else { return .wait }
    measuring = (now, upperBound)
    return .measure
  }

  private mutating func needsMeasurement(_ now: Monotonic) -> Bool {
    func hasRested(for duration: TimeSpan) -> Bool {
      now >= lastMeasurement.end + max(MemoryMeter.maxInterval, duration)
    }
    if let limit, upperBound > limit {
      // A write to a shared page copies the page without changing any counter.
      return wasOverLimit || estimate > limit || hasRested(for: lastMeasurement.duration * 4)
    }
    wasOverLimit = false
    // On a busy host, most of a measurement's duration is its wait for a core, which costs nothing.
    let cost = min(lastMeasurement.duration, MemoryMeter.maxCostPerMiB * Int64(upperBound >> 20))
    return upperBound > peak + peak / 16 + MemoryMeter.peakTolerance && hasRested(for: cost * 50)
  }

  /// Records the result of a measurement, which is nil if it failed. `.measure` requests a new
  /// sample immediately.
  mutating func measured(_ bytes: UInt64?, now: Monotonic) -> Step {
    guard let (since, upperBound) = measuring else { return .wait }
    measuring = nil
    lastMeasurement = (now, now - since)
    // If the host cannot even start the measuring process, assume the worst.
    let total = bytes ?? (limit.map { upperBound > $0 } == true ? upperBound : 0)
    if bytes != nil { countedTwice = upperBound - min(upperBound, total) }
    if let limit, total > limit, !wasOverLimit {
      // The processes keep running while they are read one by one, so a second measurement must
      // confirm this.
      wasOverLimit = true
      return .measure
    }
    peak = max(peak, bytes ?? 0)
    guard let limit, total > limit else {
      wasOverLimit = false
      return .wait
    }
    return .kill
  }
}

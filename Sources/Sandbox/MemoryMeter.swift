import CLinux
import Units

/// What the kernel's counters say about the memory of an attempt's processes. Like a control group
/// at its limit, it counts neither pages of files nor address space that was never written.
struct MemorySample {
  /// The attempt has at least this much: the memory of its largest process.
  var lowerBound: UInt64 = 0
  /// It has at most this much: the sum, in which a shared page counts for each process.
  var upperBound: UInt64 = 0
  /// One thread for each address space.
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

/// Follows the memory of one attempt: its peak, and whether it is over a limit that no control
/// group enforces. A value without clock or system call.
///
/// A sample is cheap, but only gives bounds. Where they leave the answer open, the meter asks for a
/// measurement, which counts each page once and takes some milliseconds for each GiB.
struct MemoryMeter {
  enum Step: Equatable {
    case wait
    case measure
    case kill
  }

  /// The time between samples is chosen for a handler that fills 8 GiB in a second.
  static let bytesPerMicrosecond: UInt64 = 8 << 10
  static let minInterval = TimeSpan.milliseconds(10)
  static let maxInterval = TimeSpan.milliseconds(100)
  /// The peak may be too low by this much and a sixteenth, so that a shell beside a program needs
  /// no measurement.
  static let peakTolerance: UInt64 = 4 << 20

  /// In bytes; nil if the meter only looks for the peak.
  let limit: UInt64?
  private(set) var peak: UInt64 = 0
  private var upperBound: UInt64 = 0
  /// By how much the upper bound was too high at the last measurement.
  private var countedTwice: UInt64 = 0
  /// When the running measurement began, and the upper bound at that time.
  private var measuring: (since: Monotonic, upperBound: UInt64)?
  private var lastMeasurement = (end: Monotonic.zero, duration: TimeSpan.zero)
  private var wasOverLimit = false

  init(limit: UInt64?) { self.limit = limit }

  private var estimate: UInt64 { upperBound - min(upperBound, countedTwice) }

  /// The time until the next sample: shorter the nearer the limit is. Nil without a limit.
  var interval: TimeSpan? {
    guard let limit else { return nil }
    let room = limit - min(limit, estimate)
    let time = TimeSpan.microseconds(Int64(room / MemoryMeter.bytesPerMicrosecond))
    return min(max(time, MemoryMeter.minInterval), MemoryMeter.maxInterval)
  }

  /// After `.measure`, call `measured`.
  mutating func sampled(_ sample: MemorySample, now: Monotonic) -> Step {
    // Memory that has gone may be what was counted twice.
    countedTwice -= min(countedTwice, upperBound - min(upperBound, sample.upperBound))
    upperBound = sample.upperBound
    peak = max(peak, sample.lowerBound)
    if let limit, sample.lowerBound > limit { return .kill }
    guard measuring == nil, needsMeasurement(now) else { return .wait }
    measuring = (now, upperBound)
    return .measure
  }

  private mutating func needsMeasurement(_ now: Monotonic) -> Bool {
    func hasRested(_ factor: Int64) -> Bool {
      now >= lastMeasurement.end + max(MemoryMeter.maxInterval, lastMeasurement.duration * factor)
    }
    if let limit, upperBound > limit {
      // A write to a shared page copies it, and changes no counter.
      return wasOverLimit || estimate > limit || hasRested(4)
    }
    wasOverLimit = false
    return upperBound > peak + peak / 16 + MemoryMeter.peakTolerance && hasRested(50)
  }

  /// Takes the result of a measurement; nil if it failed. `.measure` asks for a sample at once.
  mutating func measured(_ bytes: UInt64?, now: Monotonic) -> Step {
    guard let (since, upperBound) = measuring else { return .wait }
    measuring = nil
    lastMeasurement = (now, now - since)
    // A host that cannot start one more process has no room for the benefit of the doubt.
    let total = bytes ?? (limit.map { upperBound > $0 } == true ? upperBound : 0)
    if bytes != nil { countedTwice = upperBound - min(upperBound, total) }
    if let limit, total > limit, !wasOverLimit {
      // The processes run while they are read one by one, so a second measurement has to agree.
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

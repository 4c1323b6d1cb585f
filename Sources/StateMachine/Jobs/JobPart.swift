import Messages
import Units

/// A member of one of a job's messages, by its path in an update mask. Changing it keeps the others.
enum JobPart: String, CaseIterable {
  case retries = "retry.retries"
  case backoff = "retry.backoff"
  case delay = "retry.delay"
  case maxDelay = "retry.max_delay"
  case jitter = "retry.jitter_percent"
  case timeout = "timeouts.attempt"
  case startWithin = "timeouts.start_within"
  case concurrency = "concurrency.limit"
  case keyPointer = "concurrency.key_pointer"
  case memory = "resources.memory_bytes"
  case cpuTime = "resources.cpu_time"
  case processes = "resources.processes"
  case openFiles = "resources.open_files"
  case fileSize = "resources.file_bytes"
  case scratch = "resources.scratch_bytes"
  case cpuShare = "resources.cpu_permille"
  case network = "resources.network"
  case strict = "resources.strict"

  var since: MachineVersion { self == .retries || self == .timeout ? .lists : .functions }

  static func isOfResources(_ path: String) -> Bool { path.utf8.starts(with: "resources.".utf8) }

  func copy(from new: Job, to job: inout Job) {
    func set<Message, Value>(
      _ holder: WritableKeyPath<Job, Message?>, _ empty: Message,
      _ member: WritableKeyPath<Message, Value>
    ) {
      var message = job[keyPath: holder] ?? empty
      message[keyPath: member] = (new[keyPath: holder] ?? empty)[keyPath: member]
      job[keyPath: holder] = message
    }
    switch self {
    case .retries: set(\.retry, RetryPolicy(), \.retries)
    case .backoff: set(\.retry, RetryPolicy(), \.backoff)
    case .delay: set(\.retry, RetryPolicy(), \.delay)
    case .maxDelay: set(\.retry, RetryPolicy(), \.maxDelay)
    case .jitter: set(\.retry, RetryPolicy(), \.jitterPercent)
    case .timeout: set(\.timeouts, Timeouts(), \.attempt)
    case .startWithin: set(\.timeouts, Timeouts(), \.startWithin)
    case .concurrency: set(\.concurrency, Concurrency(), \.limit)
    case .keyPointer: set(\.concurrency, Concurrency(), \.keyPointer)
    case .memory: set(\.resources, ResourceLimits(), \.memoryBytes)
    case .cpuTime: set(\.resources, ResourceLimits(), \.cpuTime)
    case .processes: set(\.resources, ResourceLimits(), \.processes)
    case .openFiles: set(\.resources, ResourceLimits(), \.openFiles)
    case .fileSize: set(\.resources, ResourceLimits(), \.fileBytes)
    case .scratch: set(\.resources, ResourceLimits(), \.scratchBytes)
    case .cpuShare: set(\.resources, ResourceLimits(), \.cpuPermille)
    case .network: set(\.resources, ResourceLimits(), \.network)
    case .strict: set(\.resources, ResourceLimits(), \.strict)
    }
  }
}

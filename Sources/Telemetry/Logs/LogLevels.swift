public import Logging
import Synchronization
public import Units

/// A part of the daemon that can have a log level of its own.
public enum DaemonPart: String, CaseIterable, Sendable {
  case node
  case worker
  case gateway
  /// Start, stop, metrics, traces, and whatever is no other part.
  case daemon

  /// - Parameter source: the module that logs.
  init(source: String) {
    switch source {
    case "Node", "Services": self = .node
    case "Worker": self = .worker
    case "Gateway", "Console", "HummingbirdCore": self = .gateway
    default: self = .daemon
    }
  }

  fileprivate var index: Int {
    switch self {
    case .node: 0
    case .worker: 1
    case .gateway: 2
    case .daemon: 3
    }
  }
}

/// The lowest level that each part logs. Any thread reads it with one atomic load. A change lasts for
/// a time, and then the configured level returns.
public final class LogLevels: Sendable {
  public let configured: Logger.Level
  private let changes = Mutex<[DaemonPart: (level: Logger.Level, end: Monotonic)]>([:])
  /// A byte for each part, and after them one for the lowest of all.
  private let packed: Atomic<UInt64>

  private static let all = Logger.Level.allCases
  private static let lowestPlace = 4

  public init(_ configured: Logger.Level) {
    self.configured = configured
    packed = Atomic(LogLevels.pack { _ in configured })
  }

  public func level(of part: DaemonPart) -> Logger.Level { level(at: part.index) }

  /// Nothing below it is logged by any part.
  var lowest: Logger.Level { level(at: LogLevels.lowestPlace) }

  /// When `expire` has something to do.
  public var nextEnd: Monotonic? { changes.withLock { $0.values.map(\.end).min() } }

  /// Replaces earlier changes of these parts, and their ends.
  public func set(_ level: Logger.Level, of parts: [DaemonPart], until end: Monotonic) {
    changes.withLock { changes in
      for part in parts { changes[part] = level == configured ? nil : (level, end) }
      publish(changes)
    }
  }

  /// Takes back the changes whose time is over, and returns their parts.
  public func expire(at now: Monotonic) -> [DaemonPart] {
    changes.withLock { changes in
      let over = DaemonPart.allCases.filter { changes[$0].map { $0.end <= now } ?? false }
      for part in over { changes[part] = nil }
      publish(changes)
      return over
    }
  }

  private func publish(_ changes: [DaemonPart: (level: Logger.Level, end: Monotonic)]) {
    packed.store(LogLevels.pack { changes[$0]?.level ?? configured }, ordering: .relaxed)
  }

  private func level(at index: Int) -> Logger.Level {
    LogLevels.all[Int(packed.load(ordering: .relaxed) >> (8 * index) & 0xFF)]
  }

  private static func pack(_ level: (DaemonPart) -> Logger.Level) -> UInt64 {
    var word: UInt64 = 0
    var lowest = all.count - 1
    for part in DaemonPart.allCases {
      let rank = all.firstIndex(of: level(part)) ?? 0
      word |= UInt64(rank) << (8 * part.index)
      lowest = min(lowest, rank)
    }
    return word | UInt64(lowest) << (8 * lowestPlace)
  }
}

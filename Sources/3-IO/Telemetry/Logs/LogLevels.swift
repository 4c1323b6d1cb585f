public import Logging
import Synchronization
public import Units

/// A part of the daemon that can have its own log level.
public enum DaemonPart: String, CaseIterable, Sendable {
  case node
  case worker
  case gateway
  /// Startup, shutdown, metrics, traces, and everything that belongs to no other part.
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

/// The minimum log level of each part. Any thread can read it with one atomic load. Changes are
/// temporary, and the configured level applies again when they expire.
public final class LogLevels: Sendable {
  public let configured: Logger.Level
  private let changes = Mutex<[DaemonPart: (level: Logger.Level, end: Monotonic)]>([:])
  /// One byte for the level of each part, followed by one for the lowest of all levels.
  private let packed: Atomic<UInt64>

  private static let all = Logger.Level.allCases
  private static let lowestIndex = 4

  public init(_ configured: Logger.Level) {
    self.configured = configured
    packed = Atomic(LogLevels.pack { _ in configured })
  }

  public func level(of part: DaemonPart) -> Logger.Level { level(at: part.index) }

  /// The lowest level that any part logs.
  var lowest: Logger.Level { level(at: LogLevels.lowestIndex) }

  /// The time at which the next change expires, if any.
  public var nextEnd: Monotonic? { changes.withLock { $0.values.map(\.end).min() } }

  /// Sets the level of these parts until `end`, replacing any earlier changes to them.
  public func set(_ level: Logger.Level, of parts: [DaemonPart], until end: Monotonic) {
    changes.withLock { changes in
      for part in parts { changes[part] = level == configured ? nil : (level, end) }
      publish(changes)
    }
  }

  /// Reverts the changes that have expired, and returns their parts.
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
    return word | UInt64(lowest) << (8 * lowestIndex)
  }
}

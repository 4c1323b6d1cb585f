public import Logging
import SystemClock

/// Writes the events that pass `LogLevels` to a `LogOutput`. A change of the levels affects all
/// copies of a logger.
public struct DaemonLogHandler: LogHandler {
  public let levels: LogLevels
  public var metadata: Logger.Metadata = [:]
  private let output: LogOutput
  /// A minimum level for this logger, which is used to keep a library quiet.
  private var floor: Logger.Level?

  public init(levels: LogLevels, output: LogOutput) {
    self.levels = levels
    self.output = output
  }

  public var logLevel: Logger.Level {
    get { floor.map { max($0, levels.lowest) } ?? levels.lowest }
    set { floor = newValue }
  }

  public subscript(metadataKey key: String) -> Logger.Metadata.Value? {
    get { metadata[key] }
    set { metadata[key] = newValue }
  }

  public func log(event: LogEvent) {
    guard event.level >= levels.level(of: DaemonPart(source: event.source)) else { return }
    write(event.level, "\(event.message)", event.metadata ?? [:])
  }

  /// Writes an event regardless of the log levels.
  public func write(_ level: Logger.Level, _ message: String, _ more: Logger.Metadata) {
    let fields = metadata.merging(more) { $1 }.map { (key: $0.key, value: "\($0.value)") }
    output.write(
      LogRecord(
        time: WallClock.now, level: level, message: message,
        fields: fields.sorted { $0.key < $1.key }))
  }
}

/// A duration in microseconds, the unit of `Instant`.
public struct TimeSpan: Hashable, Comparable, Sendable, CustomStringConvertible {
  public var microseconds: Int64

  public init(microseconds: Int64) { self.microseconds = microseconds }

  @inlinable public static var zero: TimeSpan { TimeSpan(microseconds: 0) }

  public static func microseconds(_ count: Int64) -> TimeSpan { TimeSpan(microseconds: count) }
  public static func milliseconds(_ count: Int64) -> TimeSpan {
    TimeSpan(microseconds: saturating(count, 1_000))
  }
  public static func seconds(_ count: Int64) -> TimeSpan {
    TimeSpan(microseconds: saturating(count, 1_000_000))
  }
  public static func minutes(_ count: Int64) -> TimeSpan {
    TimeSpan(microseconds: saturating(count, 60_000_000))
  }
  public static func hours(_ count: Int64) -> TimeSpan {
    TimeSpan(microseconds: saturating(count, 3_600_000_000))
  }

  /// The duration in whole milliseconds, rounded towards zero.
  public var milliseconds: Int64 { microseconds / 1_000 }

  /// The duration in nanoseconds, saturating on overflow.
  public var nanoseconds: Int64 { TimeSpan.saturating(microseconds, 1_000) }

  public static func < (left: TimeSpan, right: TimeSpan) -> Bool {
    left.microseconds < right.microseconds
  }

  public static func + (left: TimeSpan, right: TimeSpan) -> TimeSpan {
    let (sum, overflow) = left.microseconds.addingReportingOverflow(right.microseconds)
    return TimeSpan(microseconds: overflow ? (right.microseconds > 0 ? .max : .min) : sum)
  }

  public static func - (left: TimeSpan, right: TimeSpan) -> TimeSpan {
    let (difference, overflow) = left.microseconds.subtractingReportingOverflow(right.microseconds)
    return TimeSpan(microseconds: overflow ? (right.microseconds < 0 ? .max : .min) : difference)
  }

  /// Multiplies a duration, saturating on overflow.
  public static func * (left: TimeSpan, right: Int64) -> TimeSpan {
    TimeSpan(microseconds: saturating(left.microseconds, right))
  }

  private static func saturating(_ left: Int64, _ right: Int64) -> Int64 {
    let (product, overflow) = left.multipliedReportingOverflow(by: right)
    return overflow ? ((left < 0) == (right < 0) ? .max : .min) : product
  }

  /// A short, rounded form, such as `1.5s`, `20ms` or `70µs`.
  public var description: String {
    if microseconds % 1_000 != 0 && microseconds.magnitude < 1_000_000 {
      return "\(microseconds)µs"
    }
    if microseconds.magnitude < 1_000_000 { return "\(microseconds / 1_000)ms" }
    let tenths = microseconds / 100_000
    return tenths % 10 == 0 ? "\(tenths / 10)s" : "\(tenths / 10).\(abs(tenths % 10))s"
  }
}

/// A reading of a monotonic clock that includes time spent in suspend (CLOCK_BOOTTIME), in
/// nanoseconds since an arbitrary start. Only differences between readings on the same machine are
/// meaningful.
public struct Monotonic: Hashable, Comparable, Sendable {
  public var nanoseconds: UInt64

  public init(nanoseconds: UInt64) { self.nanoseconds = nanoseconds }

  @inlinable public static var zero: Monotonic { Monotonic(nanoseconds: 0) }
  @inlinable public static var distantFuture: Monotonic { Monotonic(nanoseconds: .max) }

  public static func < (left: Monotonic, right: Monotonic) -> Bool {
    left.nanoseconds < right.nanoseconds
  }

  /// Adds a duration, saturating at both ends of the range.
  public static func + (left: Monotonic, right: TimeSpan) -> Monotonic {
    let duration = right.nanoseconds
    if duration >= 0 {
      let (sum, overflow) = left.nanoseconds.addingReportingOverflow(UInt64(duration))
      return overflow ? .distantFuture : Monotonic(nanoseconds: sum)
    }
    let (difference, overflow) = left.nanoseconds.subtractingReportingOverflow(duration.magnitude)
    return overflow ? .zero : Monotonic(nanoseconds: difference)
  }

  /// Returns the time from `right` to `left`, which is negative if `left` is earlier.
  public static func - (left: Monotonic, right: Monotonic) -> TimeSpan {
    TimeSpan(microseconds: Int64(bitPattern: left.nanoseconds &- right.nanoseconds) / 1_000)
  }
}

import Histogram
import Units

/// Latencies and counts of one run. Successful operations count only while `isOpen`.
struct Meter {
  private var histogram = Histogram<UInt32>(
    highestTrackableValue: 600_000_000, numberOfSignificantValueDigits: .three)
  private(set) var operations: UInt64 = 0
  /// The number of successful operations, including those before and after the measurement.
  private(set) var allOperations = 0
  private(set) var errors: UInt64 = 0
  private(set) var firstError: String?
  var isOpen = false

  init() {}

  /// Records a successful operation.
  mutating func record(_ duration: TimeSpan) {
    allOperations += 1
    guard isOpen else { return }
    operations += 1
    histogram.record(UInt64(max(1, min(duration.microseconds, 600_000_000))))
  }

  /// Records an error. Errors always count, because a run with errors is not a valid measurement.
  mutating func fail(_ what: String) {
    errors += 1
    if firstError == nil { firstError = what }
  }

  /// Returns the execution that an enqueue created. Records an error if there is none.
  mutating func execution(in result: Result<ArraySlice<UInt8>, BenchFailure>) -> RecordID? {
    do {
      var fields = LeadingFields(try result.get())
      if let id = fields.execution() { return id }
      fail("the Enqueue response has no execution ID")
    } catch {
      fail("\(error)")
    }
    return nil
  }

  /// Returns the latency at a percentile, in microseconds.
  func percentile(_ percent: Double) -> Double {
    Double(histogram.valueAtPercentile(percent))
  }

  /// The slowest operation, in microseconds.
  var slowest: Double { Double(histogram.valueAtPercentile(100)) }
}

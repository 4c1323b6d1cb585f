import CoreMetrics
import Synchronization

/// The values behind one swift-metrics handle. Updates take no lock and allocate nothing.
protocol MetricSeries: AnyObject, Sendable {
  func write(_ family: MetricFamily, _ labels: [String], to text: inout MetricsText)
}

final class CounterSeries: MetricSeries, CounterHandler {
  private let count = Atomic<UInt64>(0)

  var value: UInt64 { count.load(ordering: .relaxed) }

  /// A negative amount is ignored, because Prometheus would interpret the decrease as a restart.
  func increment(by amount: Int64) { count.wrappingAdd(UInt64(max(0, amount)), ordering: .relaxed) }

  func reset() { count.store(0, ordering: .relaxed) }

  func write(_ family: MetricFamily, _ labels: [String], to text: inout MetricsText) {
    text.add(family, labels, count: value)
  }
}

final class GaugeSeries: MetricSeries, RecorderHandler {
  private let value = Atomic<Double>(0)

  func record(_ value: Int64) { record(Double(value)) }
  func record(_ value: Double) { self.value.store(value, ordering: .relaxed) }

  func write(_ family: MetricFamily, _ labels: [String], to text: inout MetricsText) {
    text.add(family, labels, value.load(ordering: .relaxed))
  }
}

/// A histogram. Its count is computed from its buckets, so the two agree although readers take no
/// lock.
final class HistogramSeries: MetricSeries, RecorderHandler, TimerHandler {
  private let bounds: [Double]
  private let boundTexts: [String]
  private let buckets: [CounterSeries]
  private let sum = Atomic<Double>(0)

  init(bounds: [Double]) {
    self.bounds = bounds
    boundTexts = (bounds + [.infinity]).map(MetricsText.text(of:))
    buckets = boundTexts.map { _ in CounterSeries() }
  }

  func recordNanoseconds(_ duration: Int64) { record(Double(max(0, duration)) / 1e9) }
  func record(_ value: Int64) { record(Double(value)) }

  func record(_ value: Double) {
    // A single NaN or infinity would corrupt the sum permanently.
    guard value.isFinite else { return }
    buckets[bounds.firstIndex { value <= $0 } ?? bounds.count].increment(by: 1)
    var seen = sum.load(ordering: .relaxed)
    while true {
      let result = sum.compareExchange(expected: seen, desired: seen + value, ordering: .relaxed)
      if result.exchanged { return }
      seen = result.original
    }
  }

  func write(_ family: MetricFamily, _ labels: [String], to text: inout MetricsText) {
    text.add(
      histogram: family, labels, buckets: zip(boundTexts, buckets).map { ($0, $1.value) },
      sum: sum.load(ordering: .relaxed))
  }
}

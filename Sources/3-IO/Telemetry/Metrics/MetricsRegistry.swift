public import CoreMetrics
import Synchronization

/// A swift-metrics backend that formats its series for Prometheus. Timers are histograms in
/// seconds.
///
/// Only declared families are exported. A handle with another name, kind or labels works but is not
/// exported, and neither is a handle beyond `seriesLimit`.
public final class MetricsRegistry: MetricsFactory {
  private struct Entry {
    var labels: [String]
    var series: any MetricSeries
  }

  private let families: [MetricFamily]
  private let seriesLimit: Int
  /// The series of each family, in order of creation.
  private let entries: Mutex<[[Entry]]>

  /// - Parameter seriesLimit: the maximum number of series per family.
  public init(_ families: [MetricFamily], seriesLimit: Int = 4_096) {
    self.seriesLimit = seriesLimit
    self.families = families
    entries = Mutex(families.map { _ in [] })
  }

  public func write(to text: inout MetricsText) {
    // Formatted without holding the lock, because an event loop may need it to create a handle.
    for (family, entries) in zip(families, entries.withLock { $0 }) {
      for entry in entries { entry.series.write(family, entry.labels, to: &text) }
    }
  }

  public func makeCounter(label: String, dimensions: [(String, String)]) -> any CounterHandler {
    series(label, dimensions) { $0 == .counter ? CounterSeries() : nil } ?? CounterSeries()
  }

  public func makeRecorder(
    label: String, dimensions: [(String, String)], aggregate: Bool
  ) -> any RecorderHandler {
    if aggregate { return histogram(label, dimensions) }
    return series(label, dimensions) { $0 == .gauge ? GaugeSeries() : nil } ?? GaugeSeries()
  }

  public func makeTimer(label: String, dimensions: [(String, String)]) -> any TimerHandler {
    histogram(label, dimensions)
  }

  public func destroyCounter(_ handler: any CounterHandler) { remove(handler) }
  public func destroyRecorder(_ handler: any RecorderHandler) { remove(handler) }
  public func destroyTimer(_ handler: any TimerHandler) { remove(handler) }

  private func histogram(_ name: String, _ dimensions: [(String, String)]) -> HistogramSeries {
    let found: HistogramSeries? = series(name, dimensions) { kind in
      guard case .histogram(let bounds) = kind else { return nil }
      return HistogramSeries(bounds: bounds)
    }
    return found ?? HistogramSeries(bounds: [])
  }

  /// Finds or creates a series. Returns nil if the series must not be exported. O(series in the
  /// family).
  private func series<Series: MetricSeries>(
    _ name: String, _ dimensions: [(String, String)], make: (MetricFamily.Kind) -> Series?
  ) -> Series? {
    guard let index = families.firstIndex(where: { $0.name == name }),
      families[index].labels == dimensions.map(\.0), let new = make(families[index].kind)
    else { return nil }
    let labels = dimensions.map(\.1)
    return entries.withLock { entries in
      if let known = entries[index].first(where: { $0.labels == labels }) {
        return known.series as? Series
      }
      guard entries[index].count < seriesLimit else { return nil }
      entries[index].append(Entry(labels: labels, series: new))
      return new
    }
  }

  private func remove(_ handler: AnyObject) {
    let id = ObjectIdentifier(handler)
    entries.withLock { entries in
      for index in entries.indices {
        entries[index].removeAll { ObjectIdentifier($0.series) == id }
      }
    }
  }
}

extension MetricFamily {
  /// - Parameter values: one for each label.
  public func counter(_ values: [String] = [], from factory: any MetricsFactory) -> Counter {
    Counter(label: name, dimensions: Array(zip(labels, values)), factory: factory)
  }

  public func timer(_ values: [String] = [], from factory: any MetricsFactory) -> Timer {
    Timer(label: name, dimensions: Array(zip(labels, values)), factory: factory)
  }
}

import CoreMetrics
import GRPC
import Messages
import Telemetry
import Units

/// The metric handles of one method. Each is created on first use, because most methods are never
/// called and most status codes never occur.
final class MethodMetrics {
  /// These counters start at zero on the method's first call, because a rate ignores the first
  /// value of a series.
  private static let expected: [Status.Code] = [
    .ok, .unavailable, .internal, .resourceExhausted, .deadlineExceeded,
  ]

  private let name: String
  private let factory: any MetricsFactory
  /// Indexed by status code. Empty before the first call.
  private var counters: [Counter?] = []
  private lazy var durations = Family.callDuration.timer([name], from: factory)

  init(_ method: Messages.Method, _ factory: any MetricsFactory) {
    name = "\(method.service.split(separator: ".").last ?? "").\(method.name)"
    self.factory = factory
  }

  /// - Parameter duration: nil for a call that stays open as long as the client wants.
  func count(_ code: Status.Code, duration: TimeSpan?) {
    if counters.isEmpty {
      counters = Array(repeating: nil, count: Status.Code.allCases.count)
      for code in MethodMetrics.expected { _ = counter(code) }
    }
    counter(code).increment()
    if let duration { durations.record(duration) }
  }

  private func counter(_ code: Status.Code) -> Counter {
    if let known = counters[Int(code.rawValue)] { return known }
    let new = Family.calls.counter([name, code.name], from: factory)
    counters[Int(code.rawValue)] = new
    return new
  }
}

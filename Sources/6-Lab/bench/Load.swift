/// Closed-loop clients that generate load on one system. Confined to one event loop.
protocol Load: AnyObject {
  var meter: Meter { get }
  func start()
  /// Starts or ends the measured part of the run.
  func measure(_ isOpen: Bool)
  /// Stops starting operations, and calls `body` when the last one has finished.
  func stop(_ body: @escaping () -> Void)
}

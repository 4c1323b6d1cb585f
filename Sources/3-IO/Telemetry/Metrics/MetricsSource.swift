public import Units

/// A process whose metrics and health are served. Its functions must return immediately and call
/// their callback once, from any thread.
public struct MetricsSource: Sendable {
  /// Formats the values of an earlier reading. It runs on the server's thread.
  public typealias Printer = @Sendable (inout MetricsText) -> Void

  /// Returns whether the token with this hash is valid. It runs on the server's thread.
  public typealias TokenTest = @Sendable (ContentHash) -> Bool

  /// Reports the reason why the process is not ready, or nil if it is ready.
  public var probe: @Sendable (_ answer: @escaping @Sendable (String?) -> Void) -> Void
  public var read: @Sendable (_ answer: @escaping @Sendable (@escaping Printer) -> Void) -> Void
  /// Reports which bearer tokens may read the metrics, besides the server's own.
  public var tokens:
    @Sendable (_ answer: @escaping @Sendable (@escaping TokenTest) -> Void) -> Void = {
      $0 { _ in false }
    }

  public init(
    probe: @escaping @Sendable (@escaping @Sendable (String?) -> Void) -> Void,
    read: @escaping @Sendable (@escaping @Sendable (@escaping Printer) -> Void) -> Void
  ) {
    self.probe = probe
    self.read = read
  }
}

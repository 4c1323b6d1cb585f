public import NIOPosix
import Synchronization

/// Counts how often an event loop has polled its sockets. Pass it to the loop's group as the
/// metrics delegate, and to the loop's `Turn`. The group must have no other loop.
public final class PollCounter: NIOEventLoopMetricsDelegate {
  private let count = Atomic<UInt64>(0)

  public init() {}

  var value: UInt64 { count.load(ordering: .relaxed) }

  /// Called when the loop has run all due tasks and is about to poll.
  public func processedTick(info: NIOEventLoopTickInfo) { count.add(1, ordering: .relaxed) }
}

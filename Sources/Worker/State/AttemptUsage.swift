import Sandbox
import Units

/// What an attempt used, and under which protection it ran.
struct AttemptUsage: Hashable, Sendable {
  /// The times are nil if the handler never started, or if its supervisor was killed.
  var wall: Timeout?
  var cpu: Timeout?
  var peakMemory = ByteCount.zero
  /// What should have held for this attempt and did not, as text for people.
  var unenforced: [String] = []
  var logBytes: UInt64 = 0
  var logDropped: UInt64 = 0
}

extension AttemptUsage {
  init(_ ended: HandlerExit, of grant: Grant, unenforcedByHost: [String]) {
    let ofHost = unenforcedByHost.filter {
      grant.memoryLimit != .zero || !$0.hasPrefix(SupervisorReport.memoryLimit)
    }
    self.init(
      wall: ended.wall, cpu: ended.cpu, peakMemory: ended.peakMemory,
      unenforced: grant.unsupportedLimits + ofHost)
  }
}

import Sandbox
import Units

/// What an attempt used, and under which protection it ran.
struct AttemptUsage: Hashable, Sendable {
  /// The times are nil if the handler never started, or if its supervisor was killed.
  var wall: TimeSpan?
  var cpu: TimeSpan?
  var peakMemory = ByteCount.zero
  /// What should have held for this attempt and did not, as text for people.
  var unenforced: [String] = []
  var logBytes: UInt64 = 0
  var logDropped: UInt64 = 0
  /// Whether the log has only messages of the worker.
  var hasNoOutput = false
}

extension AttemptUsage {
  init(_ ended: HandlerExit, of grant: Grant, unenforcedByHost: [String]) {
    // An attempt that needs a sandbox does not start without one.
    var unneeded = [SupervisorReport.sandbox, SupervisorReport.controlGroups]
    if !grant.limits.contains(.memory) { unneeded.append(SupervisorReport.memoryLimit) }
    if !grant.limits.contains(.cpu) { unneeded.append(SupervisorReport.cpuShare) }
    if !grant.limits.contains(.processes) { unneeded.append("processes of the attempt") }
    self.init(
      wall: ended.wall, cpu: ended.cpu, peakMemory: ended.peakMemory,
      unenforced: unenforcedByHost.filter { text in !unneeded.contains { text.hasPrefix($0) } })
  }
}

import Sandbox
import Units

/// The resources that an attempt used, and the protections that it lacked.
struct AttemptUsage: Hashable, Sendable {
  /// The wall-clock and CPU times are nil if the handler never started or its supervisor was
  /// killed.
  var wall: TimeSpan?
  var cpu: TimeSpan?
  var peakMemory = ByteCount.zero
  /// Descriptions of the limits that should have applied to this attempt but were not enforced.
  var unenforced: [String] = []
  var logBytes: UInt64 = 0
  var logDropped: UInt64 = 0
  /// Whether the log contains only messages from the worker.
  var hasNoOutput = false
}

extension AttemptUsage {
  init(_ ended: HandlerExit, of grant: Grant, unenforcedByHost: [String]) {
    // An attempt that needs a sandbox does not start without one.
    var unneeded = [SupervisorReport.sandbox, SupervisorReport.controlGroups]
    if !grant.limits.contains(.memory) { unneeded.append(SupervisorReport.memoryLimit) }
    if !grant.limits.contains(.cpu) { unneeded.append(SupervisorReport.cpuShare) }
    if !grant.limits.contains(.processes) { unneeded.append(SupervisorReport.processLimit) }
    self.init(
      wall: ended.wall, cpu: ended.cpu, peakMemory: ended.peakMemory,
      unenforced: unenforcedByHost.filter { text in !unneeded.contains { text.hasPrefix($0) } })
  }
}

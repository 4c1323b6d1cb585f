/// The CPU level that distinguishes an idle cluster from one that is still doing background work,
/// such as compaction. The level is measured, because idle nodes use several times as much CPU in a
/// debug build or on a slow machine.
package struct RestLevel: Equatable, Sendable {
  /// Waits one second, and returns the CPU seconds that the cluster used during that time.
  package typealias Sample = () async throws -> Double

  package struct Wait: Equatable, Sendable {
    package var seconds = 0
    /// The CPU seconds used during the wait, excluding the final idle second.
    package var cpuSeconds = 0.0
    package var hasRested = false
  }

  /// The lowest possible level, because the kernel counts CPU time in hundredths of a second for
  /// each process.
  package static let quiet = RestLevel(maxCores: 0.08)

  package let maxCores: Double

  /// Samples until the cluster is idle for one second. Waits at most ten times as long as the load
  /// ran, and at most two minutes.
  package func wait(afterLoadOf seconds: Double, _ sample: Sample) async rethrows -> Wait {
    var wait = Wait()
    while !wait.hasRested, Double(wait.seconds) < min(10 * seconds, 120) {
      let cores = try await sample()
      wait.seconds += 1
      if cores <= maxCores { wait.hasRested = true } else { wait.cpuSeconds += cores }
    }
    return wait
  }
}

extension RestLevel {
  /// Sets the level to twice the CPU use of a cluster before any load. The lowest of three seconds
  /// counts, because a cluster that has just started is briefly busy.
  package init(_ sample: Sample) async rethrows {
    var level = Double.infinity
    for _ in 0..<3 where level > Self.quiet.maxCores {
      level = min(level, 2 * (try await sample()))
    }
    self.init(maxCores: max(level, Self.quiet.maxCores))
  }
}

/// Tells a cluster at rest from one that still does background work, such as compaction. The level
/// is measured, because idle nodes use several times as much CPU in a debug build or on a slow machine.
package struct RestLevel: Equatable, Sendable {
  /// Waits a second, and returns the CPU seconds that the cluster used in it.
  package typealias Sample = () async throws -> Double

  package struct Wait: Equatable, Sendable {
    package var seconds = 0
    /// Without the second of rest.
    package var cpuSeconds = 0.0
    package var hasRested = false
  }

  /// The lowest level. The kernel counts CPU time in hundredths of a second for each process.
  package static let quiet = RestLevel(maxCores: 0.08)

  package let maxCores: Double

  /// Samples until a second of rest, for at most ten times the load's seconds and two minutes.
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
  /// Twice the CPU of a cluster before any load. The lowest of three seconds counts, because a cluster
  /// that has just started is busy for a moment.
  package init(_ sample: Sample) async rethrows {
    var level = Double.infinity
    for _ in 0..<3 where level > Self.quiet.maxCores {
      level = min(level, 2 * (try await sample()))
    }
    self.init(maxCores: max(level, Self.quiet.maxCores))
  }
}

public import Units

/// The settings that decide which of the cluster's safeguards apply to a job.
extension Job {
  /// Whether the job sets a resource limit for something that it runs itself. It then runs neither on SSH
  /// hosts nor in the workers of libraries.
  public var setsResourceLimits: Bool { !resourceLimitFeatures.isEmpty }

  /// The features by which a worker can declare that it enforces each of those limits.
  public var resourceLimitFeatures: [WorkerFeature] {
    guard let limits = resources, steps.isEmpty || hasStepCommands else { return [] }
    let hasOthers =
      limits.cpuTime ?? .zero > .zero || limits.openFiles > 0 || limits.fileBytes > 0
      || limits.scratchBytes > 0
    let all: [(WorkerFeature, Bool)] = [
      (.memory, limits.memoryBytes > 0), (.processes, limits.processes > 0),
      (.cpu, limits.cpuPermille > 0), (.allLimits, hasOthers),
    ]
    return all.filter(\.1).map(\.0)
  }

  /// Whether a command would escape the job's resource limits, because a launcher starts it.
  public var setsLimitsOnLauncher: Bool {
    setsResourceLimits && (!launcher.isEmpty || steps.contains { !$0.launcher.isEmpty })
  }

  /// Whether the job runs in waves, and leaves it to the default when they stop.
  public var stopsWavesByDefault: Bool {
    guard let target, target.mode == .all || target.mode == .count else { return false }
    return target.stopAfter == 0 && (target.wave > 0 || (1..<100).contains(target.wavePercent))
  }

  /// Whether the job has a deduplication rule whose key is the whole payload.
  public var deduplicatesByPayload: Bool {
    guard let rule = deduplication, rule != Deduplication() else { return false }
    return rule.keyPointer.isEmpty && rule.key.isEmpty
  }
}

extension Schedule {
  /// Whether the overlap policy makes a scheduled run yield to the job's other runs with its values.
  public var yieldsToOtherRuns: Bool { overlap != .allow }
}

extension Target {
  /// Whether `stopAfter` is the maximum number of hosts, which no run with a further wave can reach.
  public var neverStops: Bool { stopAfter >= 10_000 }
}

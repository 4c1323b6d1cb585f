public import Units

/// A one-off command runs as the only execution of a job that is deleted as soon as it is created.
public enum OneOffJob {
  public static let namePrefix = "one-off-"

  public static func name(for job: RecordID) -> String { namePrefix + job.text.lowercased() }

  /// Returns whether a name has the form of a one-off command's job. Real IDs begin with a zero, which
  /// distinguishes them from words of the same length.
  public static func isName(_ name: String) -> Bool {
    name.utf8.starts(with: (namePrefix + "0").utf8)
      && RecordID(text: String(name.dropFirst(namePrefix.count))) != nil
  }
}

extension Execution {
  public var isOneOff: Bool { OneOffJob.isName(job) }
  public var awaitsApproval: Bool { approval?.decision == .waiting }
}

extension Target {
  /// The target in words, such as `all matching hosts, in waves of 2`.
  public var inWords: String {
    guard mode == .all || mode == .count else { return "one host" }
    func counted(_ number: UInt32, _ noun: String) -> String {
      "\(number) \(noun)\(number == 1 ? "" : "s")"
    }
    var words = [mode == .all ? "all matching hosts" : counted(count, "host")]
    if canary > 0 { words.append("starting with \(counted(canary, "canary host"))") }
    if wave > 0 { words.append("in waves of \(wave)") }
    if wavePercent > 0 { words.append("in waves of \(wavePercent)%") }
    if let wavePause { words.append("\(wavePause.exactText) between waves") }
    if stopAfter > 0 {
      words.append(
        neverStops
          ? "continuing through failures" : "stopping after \(counted(stopAfter, "failure"))")
    }
    if let waitForHost { words.append("waiting \(waitForHost.exactText) for an offline host") }
    if let seenWithin { words.append("including hosts seen within \(seenWithin.exactText)") }
    return words.joined(separator: ", ")
  }
}

extension OmittedHosts {
  /// A sentence that names the first hosts, and says why they are left out and what to do.
  public var inWords: String {
    let shown = hosts.prefix(10).map { "'\($0)'" }
    let more = Int(hostCount) > shown.count ? " and \(Int(hostCount) - shown.count) more" : ""
    let (noun, verb) = hostCount == 1 ? ("host", "is") : ("hosts", "are")
    let cause =
      switch reason {
      case .absent:
        "away for longer than --seen-within; bring such a host back, or run 'clusterctl host forget'"
      case .sshHost:
        "reached over SSH, and not selected by name or label; set sshHosts to true to include it"
      default:
        "unable to run the job; check its queue, user, handler and settings, and the worker's role"
      }
    return "\(noun) \(shown.joined(separator: ", "))\(more) \(verb) left out: \(cause)"
  }
}

extension RunPlan {
  /// Returns the selectors of a part that the run as a whole does not have.
  public func ownPlacement(of part: Part) -> [String] {
    guard !part.path.isEmpty, let run = parts.first else { return part.placement }
    return part.placement.filter { !run.placement.contains($0) }
  }
}

extension RunPlan.Part {
  /// Returns the part's job with the settings of the part's own step, if it is a command step.
  public func settings(in job: Job) -> Job {
    guard job.hasStepCommands, let step = path.split(separator: "/").last else { return job }
    return job.running(step: String(step))
  }

  /// The listed hosts, grouped by wave.
  public var waves: [(number: UInt32, isCanary: Bool, hosts: [RunPlan.Host])] {
    let byWave = Dictionary(grouping: hosts, by: \.wave)
    return byWave.sorted { $0.key < $1.key }.map { ($0.key, $0.value[0].canary, $0.value) }
  }

  /// The number of the part's hosts that `hosts` omits.
  public var unlistedHosts: Int { target == nil ? 0 : max(0, Int(hostCount) - hosts.count) }

  /// Phrases that say when a step or a child runs, and how its outcome counts.
  public var conditions: [String] {
    var words: [String] = []
    if !needs.isEmpty { words.append("after " + needs.joined(separator: " and ")) }
    if runsOnFailure { words.append("only after a failure") }
    if runsAlways { words.append("always runs") }
    if !condition.isEmpty { words.append("only if \(condition)") }
    if allowFailure { words.append("may fail") }
    if !forEach.isEmpty { words.append("for each item of \(forEach)") }
    if needsApproval { words.append("needs its own approval") }
    if jobMissing { words.append("its job does not exist") }
    if job.isEmpty { words.append("its job is hidden from you") }
    return words
  }
}

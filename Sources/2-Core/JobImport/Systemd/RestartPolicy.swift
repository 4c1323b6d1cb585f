import Messages
import Units

/// Converts `Restart=on-failure` to a job's retry policy.
struct RestartPolicy {
  private static let maxRetries = 100

  private let retries: Int
  private let delay: Int64
  private let finalCodes: [Int32]
  private(set) var notes: [String] = []

  /// Returns nil if systemd does not restart the service.
  init?(of unit: inout UnitFile) throws {
    guard let mode = unit.value("Restart"), mode != "no" else { return nil }
    guard mode == "on-failure" else {
      throw unit.refusal(
        "Restart", "\(mode.cited) is not supported; only on-failure can be converted to retries")
    }
    guard let delay = try UnitValue.seconds(unit.value("RestartSec") ?? "0") else {
      throw unit.refusal("RestartSec", "expected a finite duration")
    }
    self.delay = delay
    finalCodes = try ExitStatuses("RestartPreventExitStatus", of: &unit).codes
    let interval = try UnitValue.seconds(
      unit.value("StartLimitIntervalSec", "StartLimitInterval") ?? "10")
    guard let burst = (unit.value("StartLimitBurst") ?? "5").number else {
      throw unit.refusal("StartLimitBurst", "expected a number")
    }
    // systemd gives up only if it would start the service more than `burst` times within the
    // interval.
    let isEndless = burst == 0 || interval.map { $0 / Int64(burst) <= delay } == true
    retries = isEndless ? Self.maxRetries : min(burst - 1, Self.maxRetries)
    if isEndless || burst - 1 > retries {
      notes = [
        "Restart=on-failure becomes \(retries) retries, whereas systemd would keep retrying"
      ]
    } else if let interval {
      notes = [
        """
        Restart=on-failure becomes \(retries) retries, whereas systemd would keep retrying if \
        \(burst) attempts take longer than \(interval)s
        """
      ]
    }
  }

  func apply(to job: inout Job) {
    job.retry?.retries = UInt32(retries)
    job.retry?.backoff = .fixed
    job.retry?.delay = .seconds(max(delay, 1))
    job.retry?.maxDelay = .seconds(max(delay, 1))
    job.retry?.finalExitCodes = finalCodes
  }
}

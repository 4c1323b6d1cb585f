internal import Messages

/// Describes silent workers that keep their attempts because of `without_contact`. Only the leader
/// knows about them, so a diagnosis on another node takes their names from the warnings in the
/// leader's status.
enum SilentWorkers {
  private static let remedy =
    """
    check the workers' hosts; the executions stay RUNNING until their job's without_contact \
    period or timeout has passed, or until a job's launcher has stopped them; if a host is down, end \
    them with 'clusterctl execution abandon'
    """

  private static func problem(_ names: [String]) -> String {
    "silent workers hold attempts that may go on without contact: \(Findings.list(names))"
  }

  /// Workers on absent hosts get a separate warning, so that it can be omitted when the alerts
  /// already report those hosts.
  static func warnings(_ workers: [(name: String, isHostAbsent: Bool)]) -> [Warning] {
    [false, true].compactMap { isHostAbsent -> Warning? in
      let names = workers.filter { $0.isHostAbsent == isHostAbsent }.map(\.name)
      guard !names.isEmpty else { return nil }
      return Warning(
        code: isHostAbsent ? .workersOnAbsentHosts : .workersSilent, subjects: names,
        message: "\(problem(names)); \(remedy)")
    }
  }

  static func finding(in warnings: [Warning]) -> Finding? {
    let names = warnings.filter { $0.code == .workersSilent || $0.code == .workersOnAbsentHosts }
      .flatMap(\.subjects)
    return names.isEmpty ? nil : .warning(problem(names), remedy)
  }
}

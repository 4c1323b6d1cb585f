/// The words about silent workers that keep attempts with `without_contact`. Only the leader knows
/// them, so a diagnosis on another node takes them from the warnings of the leader's status.
enum SilentWorkers {
  private static let opening = "silent workers hold attempts that may go on without contact: "
  static let remedy =
    "check their hosts; those executions stay RUNNING until their job's without_contact or timeout "
    + "has passed"

  static func warning(_ names: [String]) -> String? {
    names.isEmpty ? nil : "\(opening)\(Findings.list(names)); \(remedy)"
  }

  static func finding(in warnings: [String]) -> Finding? {
    warnings.first { $0.hasPrefix(opening) }.map {
      .warning($0.replacing("; \(remedy)", with: ""), remedy)
    }
  }
}

import Messages
import StateMachine
import Units

/// Requests that many scripts send.
extension Scripts {
  static func json(_ text: String) -> Bytes { Bytes(text.utf8) }

  static func set(_ leader: inout Leader, _ settings: Settings, _ paths: String...) {
    leader.expectAccepted(
      .updateSettings, UpdateSettingsRequest(settings: settings, updateMask: paths))
  }

  /// Sends jobs that apply must refuse, each by the named rule.
  static func refuseJobs(
    _ leader: inout Leader, _ cases: [(String, Change<Job>)], line: UInt = #line
  ) {
    for (index, (rule, change)) in cases.enumerated() {
      var job = Job(name: "refused", handler: "run")
      change(&job)
      leader.expect(rule, .createJob, CreateJobRequest(job: job), file: "job \(index)", line: line)
    }
  }

  /// Creates `first`, updates each path from `second` and deletes the resource, with the dry runs and
  /// the refusals that all resources have in common.
  static func lifeCycle<Resource>(
    _ leader: inout Leader, _ name: String, _ kinds: [CommandKind], _ first: Resource,
    _ second: Resource, paths: String, create: (Resource?, Bool) -> some WireMessage,
    update: (Resource?, [String], UInt64, Bool) -> some WireMessage,
    delete: (String, UInt64, Bool) -> some WireMessage
  ) {
    leader.expect("required", kinds[0], create(nil, false))
    for isDryRun in [true, false] { leader.expectAccepted(kinds[0], create(first, isDryRun)) }
    leader.expect("exists", kinds[0], create(first, false))
    leader.expect("required", kinds[1], update(nil, [], 0, false))
    leader.expect("versionMismatch", kinds[1], update(second, [], 99, false))
    leader.expect("notUpdatable", kinds[1], update(second, ["creator"], 0, false))
    leader.expectAccepted(kinds[1], update(second, [], 1, true))
    for path in paths.split(separator: " ") {
      leader.expectAccepted(kinds[1], update(second, [String(path)], 0, false))
    }
    for _ in 0..<2 { leader.expectAccepted(kinds[1], update(first, [], 0, false)) }
    leader.expect("versionMismatch", kinds[2], delete(name, 99, false))
    for isDryRun in [true, false] { leader.expectAccepted(kinds[2], delete(name, 0, isDryRun)) }
    leader.expect("notFound", kinds[2], delete(name, 0, false))
  }
}

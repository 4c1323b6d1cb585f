import Messages
import Units

/// A worker with the label `only-selected=true` takes only the work that selects it, so that a new host
/// does not run the jobs that were written for another one.
extension SessionState {
  static let onlySelected = Label("only-selected", "true")

  @inline(__always)
  func takesOnlySelected(at version: UInt32) -> Bool {
    !labels.isEmpty && version.follows(.onlySelectedWorkers)
      && labels.value(of: Self.onlySelected.key) == Self.onlySelected.value
  }

  /// Whether the worker leaves this work to others. The caller checks that the selectors match.
  func ignores(_ kind: ReadyIndex.KindName, at version: UInt32) -> Bool {
    takesOnlySelected(at: version) && !kind.selectsEveryWorker
      && kind.requirements?.selectsAddedHosts != true
  }
}

extension ReadyIndex.KindName {
  /// The same work for a search that also considers the workers that take only selected work.
  var onEveryWorker: Self {
    var kind = self
    kind.selectsEveryWorker = true
    return kind
  }
}

extension Rendering {
  /// Explains that the only workers that could run this work take only the jobs that select them.
  static func unselected(_ kind: ReadyIndex.KindName, in machine: StateMachine) -> String? {
    guard machine.sessions.hasOnlySelected else { return nil }
    var host: String?
    for session in machine.workers(for: kind)
    where session.silentSince == nil && machine.mayRun(kind.onEveryWorker, on: session) {
      guard session.ignores(kind, at: machine.version) else { return nil }
      host = host ?? session.hostLabel
    }
    return host.map {
      """
      host '\($0)' takes only the jobs that select it, and no other connected worker can run this job: \
      give the job '--on \($0)', or join the host with 'clusterctl worker join-command \($0) --general'
      """
    }
  }

  /// Returns the same explanation for the first such part of a job, which may be one of its steps.
  static func unselected(
    version: Int32, queue: Int32, _ rule: PlacementRule?, in machine: StateMachine
  ) -> String? {
    // Each boot creates an execution that names its host.
    guard machine.sessions.hasOnlySelected, !machine.jobs[version: version].runsAtBoot
    else { return nil }
    for demand in machine.demands(of: version, in: queue, rule) {
      if let text = unselected(demand.kind, in: machine) { return text }
    }
    return nil
  }
}

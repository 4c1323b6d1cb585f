internal import Messages
internal import StateMachine

extension Denial {
  /// `night-shift may run and pause jobs of module datacenter; deleting needs admin`.
  var sentence: String {
    let abilities = rights.grants.prefix(3).map(\.ability).joined(separator: ", and ")
    let more = rights.grants.count > 3 ? ", among other things" : ""
    let has =
      abilities.isEmpty ? "\(principal) has no role" : "\(principal) may \(abilities)\(more)"
    guard rights.has(role) else { return "\(has); \(activity) needs \(role.name)" }
    if kind == .module, ["CreateJob", "UpdateJob", "ApplyJobs"].contains(method) {
      let module = name.isEmpty ? "any module" : "the module '\(name.prefix(80))'"
      return
        "\(has); setting what a job runs, where, as whom or with which secrets, or weakening its "
        + "isolation or masking, needs the right to apply \(module)"
    }
    let scope =
      switch (kind, name) {
      case (.settings, _): "the whole cluster"
      case (_, ""): "each \(kind.name) that it touches"
      default: "the \(kind.name) '\(name.prefix(80))'"
      }
    return "\(has); \(activity) needs \(role.name) for \(scope)"
  }

  private var activity: String {
    switch method {
    case "DeleteJob", "DeleteModule": "deleting"
    case "ApplyJobs" where role == .admin: "pruning"
    case "ExecuteJob", "Enqueue", "EnqueueBatch", "TriggerSchedule": "running"
    case "PublishEvents": "publishing"
    case "CallHook": "calling this hook"
    case "Work": "working"
    default: role == .viewer ? "reading" : method
    }
  }
}

extension AccessGrant {
  /// `run and pause jobs of module datacenter`.
  fileprivate var ability: String {
    var text =
      switch role {
      case .admin: "administer jobs"
      case .operator: "run and pause jobs"
      case .publisher: "publish events"
      case .worker: "run handlers"
      default: "view jobs"
      }
    for (words, list) in [("named", names), ("of module", modules), ("in queue", queues)]
    where !list.isEmpty {
      text += " \(words) \(list.prefix(4).joined(separator: " or "))\(list.count > 4 ? " …" : "")"
    }
    return text
  }
}

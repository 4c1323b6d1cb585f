internal import ArgumentParser
package import Messages
internal import Units

struct WorkerGet: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Show a worker's state, labels and capabilities.",
    discussion: """
      Examples:
        clusterctl worker get db1
        clusterctl worker get db1 -o json
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The name or session ID of the worker.") var worker: String

  func run(on cluster: Cluster) async throws {
    var found: Worker = try await cluster.read(
      Methods.WorkerService.getWorker, GetWorkerRequest(worker: worker))
    // Only the list has the problem that a worker has reported to the leader.
    let namesakes: ListWorkersResponse? = try? await cluster.read(
      Methods.WorkerService.listWorkers,
      ListWorkersRequest(filter: "name = \(JSON.string(found.name).encoded)"))
    found.problem = namesakes?.workers.first { $0.createTime == found.createTime }?.problem ?? ""
    Printer(format: cluster.output).object(found, name: found.name) { WorkerGet.lines(found) }
  }

  private static func lines(_ worker: Worker) -> [String] {
    func list(_ names: [String]) -> String { names.joined(separator: ", ") }
    let capabilities = worker.capabilities ?? Capabilities()
    let since = worker.createTime.map { TimeText.moment($0, now: TimeText.now()) }
    let fields = FieldLine.all([
      "state": worker.stateText, "note": worker.note,
      "host": worker.hostLabel, "labels": list(worker.labels.map { "\($0.key)=\($0.value)" }),
      "busy": "\(worker.busy) of \(worker.capacity)",
      "running": list(worker.leases.map(\.execution)),
      "queues": worker.queues.isEmpty ? "all" : list(worker.queues),
      "users": list(capabilities.userNames), "features": list(capabilities.features),
      "runtimes": list(capabilities.runtimes), "version": worker.softwareVersion,
      "session": worker.id, "since": since ?? "",
    ])
    let enforced = worker.isolation.enumerated().map {
      FieldLine.text($0 == 0 ? "enforces" : "", $1)
    }
    return ["worker \(worker.name)"] + fields + enforced
  }
}

extension Worker {
  var stateText: String {
    problem.isEmpty || state != .active ? state.protoName?.lowercased() ?? "" : "cannot start jobs"
  }

  var note: String { [problem, drain?.note ?? ""].filter { !$0.isEmpty }.joined(separator: "; ") }

  /// The value that `--on host=…` is compared with.
  package var hostLabel: String { labels.last { $0.key == "host" }?.value ?? host }
}

internal import Messages

/// The jobs of a module in the cluster.
struct ModuleJobs {
  let all: [Job]
  /// The jobs that belong to the module but are not defined in its manifest.
  let attached: [Job]

  init(of module: Module, on cluster: Cluster) async throws {
    all = try await cluster.allJobs(filter: "module = \"\(module.name)\"")
    let declared = Set(module.handlers.map(\.job) + module.listeners.map(\.job))
    attached = all.filter { !declared.contains($0.name) }
  }
}

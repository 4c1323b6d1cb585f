package import ArgumentParser
internal import Units

/// A command that talks to the cluster. The connection is opened before the command runs, and is
/// closed afterwards even if the command fails.
package protocol ClusterCommand: AsyncParsableCommand {
  var global: GlobalOptions { get }

  func run(on cluster: Cluster) async throws
}

extension ClusterCommand {
  package func run() async throws {
    let cluster = try await Cluster.connect(global)
    defer { Terminal.printPostponedWarnings() }
    do {
      if (self as? any WatchableCommand)?.watching.watch == true {
        try await Watch.run(on: cluster) { try await run(on: $0) }
      } else {
        try await run(on: cluster)
      }
    } catch {
      let explained = await JobSuggestion.added(to: error, on: cluster)
      await cluster.close()
      throw FlagNames.applied(to: explained, of: self)
    }
    await cluster.close()
  }
}

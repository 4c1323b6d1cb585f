import ArgumentParser
internal import CLinux
import GRPC
import Logging
import Node
import Sandbox

/// `clusterd`: runs a node until SIGTERM.
struct ServeCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "serve", abstract: "Run a node.",
    discussion: """
      A node stores a replica of the cluster's state and serves the API. Start the first node \
      with --found, which creates the cluster's certificate authority and keys, and logs you in. Start \
      the others with --join and your login, or with 'clusterctl member join-command'. On SIGTERM or SIGINT, the node transfers \
      leadership, waits for calls in progress, and exits.

      Exit status:
        0   The node was asked to stop.
        64  The command line is invalid.
        65  The data is damaged or belongs to another cluster.
        66  The configuration file cannot be read.
        67  The node was removed from its cluster.
        69  The address cannot be used.
        70  The node's state differs from that of the other nodes.
        74  The disk failed.
        75  The data directory is in use.
        78  A setting is invalid, or the certificates cannot be used.

      Examples:
        clusterd --name n1 --listen 127.0.0.1:7601 --data n1 --found
        clusterd --name n2 --listen 127.0.0.1:7602 --data n2 --join 127.0.0.1:7601
        clusterd --name n1 --listen 10.0.0.1:7600 --data n1 --found
      """)

  @OptionGroup var flags: NodeFlags

  func run() async throws {
    await NodeProcess.run(flags) { try await NodeSettings.load(flags) }
  }
}

/// `clusterd dev`: runs a single-node cluster, with the same code as any other node.
struct DevCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "dev", abstract: "Run a single-node cluster for development.",
    discussion: """
      The node creates a cluster and, unless you set --workers, runs up to four executions at \
      once. Without --data, it creates a directory under $TMPDIR and prints the path. Other \
      nodes can join later.

      Examples:
        clusterd dev
        clusterd dev --console
        clusterd dev --data ~/carillon --listen 127.0.0.1:7600
      """)

  @OptionGroup var flags: NodeFlags

  func run() async throws {
    await NodeProcess.run(flags) {
      var flags = flags
      flags.found = true
      flags.workers = flags.workers ?? 4
      if flags.data == nil { flags.data = try DevCommand.temporaryDirectory() }
      var settings = try await NodeSettings.load(flags)
      settings.toleratesExposure = true
      return settings
    }
  }

  private static func temporaryDirectory() throws(UsageFailure) -> String {
    do {
      return try PrivateDirectory.make(prefix: "carillon-dev")
    } catch {
      throw UsageFailure(.configuration, "\(error); set TMPDIR, or use --data")
    }
  }
}

/// Runs a node as the process's service.
enum NodeProcess {
  static func run(_ flags: NodeFlags, _ load: () async throws -> NodeSettings) async {
    var settings: NodeSettings
    do {
      settings = try await load()
      try await settings.obtainCredentials(hasTicket: flags.ticketStdin)
    } catch { Daemon.fail(error) }
    if flags.enrolOnly { return print("\(settings.options.name) is enrolled") }
    // Handlers run as the same user, so a handler could enable core dumps for this process, kill it
    // with a signal, and read the key from the dump.
    if settings.hasKeys, settings.options.workerSlots > 0 { carillon_forbid_dumps() }
    await Daemon.run(settings.log, label: "clusterd") { logger in
      var (settings, logger) = (settings, logger)
      logger[metadataKey: "node"] = "\(settings.options.name)"
      let connections = Daemon.connections(logger: logger)
      settings.options.server.maxConnections = min(
        settings.options.server.maxConnections,
        settings.console?.share(of: connections) ?? connections)
      return NodeService(settings: settings, logger: logger)
    }
  }
}

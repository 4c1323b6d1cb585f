import ArgumentParser
internal import CLinux
import GRPC
import Logging
import Node
import Sandbox

/// `clusterd`: runs a node until SIGTERM.
struct ServeCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "serve", abstract: "Run a node (the default).",
    discussion: """
      On SIGTERM or SIGINT the node transfers leadership, waits for open calls, and exits.
      Exit status: 0 after a stop; 64 the command line cannot be read; 65 the data is damaged or
      belongs to another cluster; 66 the configuration file cannot be read; 67 the node was removed
      from its cluster; 69 the address cannot be used; 70 the node's state differs from the others';
      74 the disk failed; 75 the data directory is in use; 78 a setting is invalid, or the
      certificates cannot be used.

      Examples:
        clusterd --name n1 --listen 127.0.0.1:7601 --data n1 --found
        clusterd --name n2 --listen 127.0.0.1:7602 --data n2 --join 127.0.0.1:7601
        clusterd --name n1 --listen 10.0.0.1:7600 --data n1 --tls-directory pki/n1 --found
      """)

  @OptionGroup var flags: NodeFlags

  func run() async throws {
    await NodeProcess.run { try await NodeSettings.load(flags) }
  }
}

/// `clusterd dev`: runs a single voter with exactly the same code.
struct DevCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "dev", abstract: "Run a single node to develop against.",
    discussion: """
      Without --data it uses a new directory under $TMPDIR and prints its path. Other nodes can join
      it later.

      Examples:
        clusterd dev
        clusterd dev --console
        clusterd dev --data ~/carillon --listen 127.0.0.1:7600
      """)

  @OptionGroup var flags: NodeFlags

  func run() async throws {
    await NodeProcess.run {
      var flags = flags
      flags.found = true
      flags.workers = flags.workers ?? 4
      if flags.data == nil { flags.data = try DevCommand.temporaryDirectory() }
      return try await NodeSettings.load(flags)
    }
  }

  private static func temporaryDirectory() throws(UsageFailure) -> String {
    do {
      return try PrivateDirectory.make(prefix: "carillon-dev")
    } catch {
      throw UsageFailure(.configuration, "\(error); set TMPDIR, or give --data")
    }
  }
}

/// Runs a node as the process's service.
enum NodeProcess {
  static func run(_ load: () async throws -> NodeSettings) async {
    let settings: NodeSettings
    do {
      settings = try await load()
    } catch { Daemon.fail(error) }
    // Handlers run as the same user. One could allow core dumps of this process, end it by a signal
    // and find the key in the dump.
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

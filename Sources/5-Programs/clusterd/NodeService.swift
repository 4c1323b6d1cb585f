import CLinux
import Client
import GRPC
import Logging
import NIOCore
import NIOPosix
import Node
import Sandbox
import ServiceLifecycle
import Services
import Telemetry
import Units
import Worker

/// Runs a node until the process is asked to stop or the node stops on its own.
struct NodeService: Service {
  let settings: NodeSettings
  let logger: Logger

  func run() async throws {
    let check = StartCheck(settings.options)
    let doubt = try check.checkOwner(isLenient: true)
    if let doubt { logger.warning("\(doubt)") }
    let starting = Daemon.manager?.extendStart(status: "opening \(settings.options.dataDirectory)")
    defer { starting?.cancel() }
    // The replica, the server and all connections run on this single event loop.
    let polls = PollCounter()
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1, metricsDelegate: polls)
    group.next().execute { carillon_report_stack_overflow() }
    let tracing = RunningTraces(settings.traces, instance: settings.options.name, logger: logger)
    var options = settings.options
    tracing.attach(to: &options)
    settings.metrics?.attach(to: &options)
    let node: RunningNode
    do {
      node = try await RunningNode.start(
        options, on: group.next(), polls: polls, logger: logger
      ) { node, router in Services.register(on: node, into: &router) }
    } catch {
      try? await group.shutdownGracefully()
      // A wrong file owner is a more useful error than the call that failed because of it.
      if doubt != nil, error.code == .io { _ = try check.checkOwner() }
      throw error
    }
    var metadata: Logger.Metadata = [
      "address": "\(node.address)", "data": "\(settings.options.dataDirectory)",
      "version": "\(Version.text)",
    ]
    if let tls = settings.options.tls {
      metadata["transport"] = .string(tls.allowsPlaintext ? "mixed" : "tls")
    }
    logger.notice("listening", metadata: metadata)
    let console = try await startConsole(node)
    let metrics = try await RunningMetrics.start(settings.metrics, of: node, logger: logger)
    let worker = try await startWorker(node, tracing)
    starting?.cancel()
    Daemon.manager?.ready()
    let watchdog = Daemon.manager?.watch(node.eventLoop) {
      node.onLoop { Daemon.manager?.show($0.statusLine) }
    }
    let end = await withTaskGroup(of: NodeEnd?.self) { tasks in
      tasks.addTask { await node.whenEnded() }
      tasks.addTask {
        guard (try? await gracefulShutdown()) != nil else { return nil }
        logger.notice("stopping")
        // The worker and the node drain one after the other, and then the state is flushed.
        Daemon.manager?.stopping(
          within: settings.drain + settings.options.server.drainGrace + RunningWorker.reportingTime
            + .seconds(30))
        await worker?.drain(within: settings.drain)
        // Stop the console concurrently, because the node's drain is what ends the console's long
        // polls.
        async let closed: Void? = console?.stop(within: settings.options.server.drainGrace)
        await node.drain()
        await closed
        return nil
      }
      var end = NodeEnd(.ok, "stopped")
      for await result in tasks {
        guard let result else { continue }
        end = result
        tasks.cancelAll()
      }
      return end
    }
    watchdog?.cancel()
    // After a disk failure nothing may be written, but closing the state would write, and RocksDB
    // aborts the process when it is used after an error.
    if end.code == .io || end.code == .data { Daemon.fail(end, atOnce: true) }
    await worker?.close()
    if end.code != .ok { await node.stop() }
    await metrics?.stop()
    await tracing.stop()
    try? await group.shutdownGracefully()
    guard end.code == .ok else { throw end }
    logger.notice("stopped")
  }

  private func startConsole(_ node: RunningNode) async throws -> RunningConsole? {
    guard let console = settings.console else { return nil }
    do {
      return try await RunningConsole.start(console, of: node, settings.options, logger: logger)
    } catch {
      await node.stop()
      throw error
    }
  }

  /// Starts the node's built-in worker, which connects to the node's address like any other worker.
  private func startWorker(
    _ node: RunningNode, _ tracing: RunningTraces
  ) async throws -> RunningWorker? {
    guard settings.options.workerSlots > 0 else { return nil }
    var options = WorkerOptions(
      name: settings.options.name,
      directory: Daemon.absolute(settings.options.dataDirectory) + "/worker")
    options.version = Version.text
    options.capacity = settings.options.workerSlots
    options.queues = settings.workerQueues
    settings.worker.attach(to: &options)
    tracing.attach(to: &options)
    options.hidden += settings.privateDirectories
    // Hide the key files individually too, because a directory such as /etc stays visible.
    options.hidden += settings.keyFiles.map { Daemon.absolute($0) }
    if let file = settings.metrics?.tokenFile { options.hidden.append(file) }
    options.hidesKeys = settings.hasKeys
    if settings.options.machineDirectory != nil {
      options.hidden += Logins.hiddenDirectory
      options.requiresHiding = !settings.toleratesExposure && settings.hasKeys
    }
    var client = ClientOptions()
    if let credentials = node.credentials {
      // The worker accepts any node's certificate, because it follows the leader.
      client.security = .tls(credentials, expects: .node(nil), orPlaintext: false)
    } else {
      // Without TLS, only this option distinguishes a node's built-in worker from a client.
      client.usesChecksums = true
    }
    node.onLoop { $0.noteTrial(nil) }
    do {
      return try await RunningWorker.start(
        options, addresses: [node.address], client: client, logger: logger,
        onTrialReport: { report in
          let trial = report.map { WorkerTrial(failure: $0.failure, timedOut: $0.timedOut) }
          node.onLoop { $0.noteTrial(trial) }
        })
    } catch {
      await node.stop()
      if error is WorkerOptions.Conflict { throw error }
      if error is SupervisorProcess.Failure { throw NodeEnd(.io, "the worker \(error)") }
      throw NodeEnd(.io, "cannot use the worker directory \(options.directory): \(error)")
    }
  }
}

import Certificates
import Console
import Files
import GRPC
import Gateway
import Logging
import NIOPosix
import Node
import Sandbox
import Units

/// A node's gateway, with the tasks that keep its certificates current.
struct RunningConsole: Sendable {
  private let gateway: RunningGateway
  private let watches: [Task<Void, Never>]

  private static let interval = Duration.seconds(2)

  static func start(
    _ settings: ConsoleSettings, of node: RunningNode, _ nodeOptions: NodeOptions, logger: Logger
  ) async throws -> RunningConsole {
    let listen = try settings.address ?? ConsoleSettings.defaultAddress(beside: node.address)
    var options = GatewayOptions(listen: listen, node: reachable(node.address))
    options.hosts = settings.hosts
    options.base = settings.base
    options.limits = settings.limits
    options.onOverloadRejection = { node.onLoop { $0.countOverloadRejection() } }
    var authorities: CertificateWatch?
    if let tls = nodeOptions.tls {
      // Omit the node's certificate and key, or every caller would be authenticated as the node.
      let files = CertificateFiles(authority: tls.files.authority)
      let credentials = try TLSCredentials(
        CertificateSet(reading: files, at: HostFiles.wallClock(), node: nil), minimum: tls.minimum)
      options.authorities = credentials
      authorities = CertificateWatch(files: files, credentials: credentials, logger: logger)
    }
    if let files = settings.files {
      options.certificate = try ServerCertificate(
        .files(certificate: files.certificate, key: files.key), minimum: settings.minimum,
        logger: logger)
    } else if !listen.isLoopback, let credentials = node.credentials {
      options.certificate = try ServerCertificate(
        .node(credentials), minimum: settings.minimum, logger: logger)
    }
    let gateway = try await listening(options, logger: logger)
    let scheme = options.certificate == nil ? "http" : "https"
    logger.notice(
      "serving the REST API", metadata: ["url": "\(scheme)://\(gateway.address)/api/v1"])
    let shown = Address(host: settings.host(for: listen), port: gateway.address.port)
    let url = "\(scheme)://\(reachable(shown))\(settings.base.text)"
    node.onLoop { $0.consoleURL = url }
    logger.notice("serving the console", metadata: ["url": "\(url)"])
    let watches = [
      authorities.map { watch in Task { await watch.run() } },
      options.certificate.map { certificate in
        Task { await renew(certificate, for: node, logger: logger) }
      },
    ]
    return RunningConsole(gateway: gateway, watches: watches.compactMap { $0 })
  }

  func stop(within grace: TimeSpan) async {
    for watch in watches { watch.cancel() }
    await gateway.stop(within: grace)
  }

  /// An installation has the manual's site among its shared files, and a build has it beside the
  /// program.
  private static var manualDirectory: String {
    let programs = Files.parent(of: HostFiles.resolved("/proc/self/exe") ?? "/")
    let isInstalled = programs.hasSuffix("/bin") && HostFiles.resolved(programs + "/manual") == nil
    return programs + (isInstalled ? "/../share/carillon/manual" : "/manual")
  }

  private static func listening(
    _ options: GatewayOptions, logger: Logger
  ) async throws(NodeEnd) -> RunningGateway {
    do {
      return try await RunningGateway.start(
        options, pages: WebConsole(under: options.base, manualDirectory: manualDirectory),
        logger: logger)
    } catch {
      switch error {
      case .invalid(let why): throw NodeEnd(.configuration, "console: \(why)")
      case .cannotListen(let why):
        throw NodeEnd(
          .unavailable,
          """
          the console cannot listen on \(options.listen): \(why); choose another address with \
          --console HOST:PORT
          """)
      }
    }
  }

  private static func reachable(_ address: Address) -> Address {
    let loopback = ["0.0.0.0": "127.0.0.1", "::": "::1"]
    return Address(host: loopback[address.host] ?? address.host, port: address.port)
  }

  /// Polls for a renewed certificate until the task is cancelled, and tells the node which
  /// certificate is in use.
  private static func renew(
    _ certificate: ServerCertificate, for node: RunningNode, logger: Logger
  ) async {
    var reported = ""
    repeat {
      do {
        let isNew = try await NIOThreadPool.singleton.runIfActive {
          try certificate.refresh(at: HostFiles.wallClock())
        }
        if isNew { logger.notice("reloaded the console certificate") }
        reported = ""
      } catch {
        if !Task.isCancelled, reported != "\(error)" {
          logger.warning(
            "cannot reload the console certificate; still using the previous one",
            metadata: ["reason": "\(error)"])
        }
        reported = "\(error)"
      }
      guard !Task.isCancelled else { return }
      let path = certificate.path
      node.onLoop { $0.watchConsoleCertificates(path) }
    } while (try? await Task.sleep(for: interval)) != nil
  }
}

import ArgumentParser
import CLinux
import Certificates
import Client
import GRPC
import Gateway
import Logging
import Messages
import NIOCore
import NIOPosix
import Node
import Sandbox
import ServiceLifecycle
import Telemetry
import Units
import Worker

/// `clusterd worker`: runs a standalone worker, without a node.
struct WorkerCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "worker", abstract: "Run a standalone worker.",
    discussion: """
      A worker connects to a cluster and runs its jobs on this host. On SIGTERM, it stops \
      accepting work and gives running attempts --drain seconds to finish.

      At its first start, it enrols with a ticket from 'clusterctl worker join-command', or with your \
      login if you are an admin. It keeps its certificate in its data directory, and renews it.

      Each flag that starts with --worker- can also be set by an environment variable, such as \
      CARILLON_WORKER_PATH.

      Exit status:
        0   The worker was asked to stop.
        64  A flag is invalid.
        69  The trial attempt at startup failed, the address of --probes cannot be used, or \
      --check reached no node.
        78  The certificates or the token cannot be used.

      Examples:
        clusterd worker --endpoint 127.0.0.1:7601,127.0.0.1:7602 \\
          --data /var/lib/carillon-worker
        clusterd worker --endpoint 10.0.0.1:7600 --data w1 --slots 8 \\
          --queue nightly --label rack=b4
        clusterd worker --endpoint 10.0.0.1:7600 --data w1 \\
          --tls-authority pki/authority.pem
      """)

  @Option(
    help: ArgumentHelp(
      """
      The comma-separated addresses of the nodes (default: CARILLON_ENDPOINTS, or \
      127.0.0.1:7600).
      """,
      valueName: "host:port,..."))
  var endpoint: String?

  @Option(help: ArgumentHelp("The name of the worker (default: the host name)."))
  var name: String?

  @Option(
    help: ArgumentHelp(
      "The worker's data directory, which must not be shared with another worker.",
      valueName: "directory"))
  var data: String

  @Option(
    help: ArgumentHelp("The number of executions to run at once, from 1 to 1,024.", valueName: "n"))
  var slots = 4

  @Option(
    help: ArgumentHelp(
      "Run executions only from this queue. Can be repeated (default: all queues)."))
  var queue: [String] = []

  @Option(
    help: ArgumentHelp(
      "A label by which jobs can select this worker. Can be repeated.", valueName: "key=value"))
  var label: [String] = []

  @Option(
    help: ArgumentHelp(
      "The directory of the handlers that do not belong to a module.", valueName: "directory"))
  var handlers: String?

  @OptionGroup(title: "Job environment options") var worker: WorkerFlags

  @Option(
    help: ArgumentHelp(
      """
      The CA certificate with which the nodes are verified (default: CARILLON_TLS_AUTHORITY). \
      Without one, the worker does not use TLS.
      """,
      valueName: "file"))
  var tlsAuthority: String?

  @Option(
    help: ArgumentHelp(
      "The worker's client certificate, if it has one (default: CARILLON_TLS_CERTIFICATE).",
      valueName: "file"))
  var tlsCertificate: String?

  @Option(
    help: ArgumentHelp(
      "The private key of the client certificate (default: CARILLON_TLS_KEY).", valueName: "file"))
  var tlsKey: String?

  @Option(
    help: ArgumentHelp(
      "A file that contains the worker's token (default: the token in CARILLON_TOKEN).",
      valueName: "file"))
  var tokenFile: String?

  @Flag(help: "Read the token, followed by the CA certificate, from standard input.")
  var credentialsStdin = false

  @Flag(help: "Enrol with the ticket and the CA certificate on standard input.")
  var ticketStdin = false

  @Flag(
    help:
      "Check the flags, run a trial attempt, verify that a node accepts the credentials, and exit.")
  var check = false

  @Option(
    help: ArgumentHelp(
      "How long running attempts may take to finish when the worker stops.", valueName: "seconds"))
  var drain = Int(RunningWorker.defaultDrain.milliseconds / 1_000)

  @Option(
    help: ArgumentHelp(
      "Serve /livez and /readyz over plain HTTP at this address.", valueName: "host:port"))
  var probes: String?

  @OptionGroup(title: "Monitoring options") var log: LogFlags
  @OptionGroup(title: "Monitoring options") var traces: TraceFlags

  func validate() throws {
    guard (1...1_024).contains(slots) else {
      throw ValidationError("--slots \(slots) is out of range: use 1 to 1,024")
    }
    guard (0...86_400).contains(drain) else {
      throw ValidationError("--drain \(drain) is out of range: use 0 to 86,400 seconds")
    }
    if ticketStdin, credentialsStdin || tokenFile != nil || tlsCertificate != nil {
      throw ValidationError("--ticket-stdin cannot be used with other credentials")
    }
    do { _ = try LogSettings(log) } catch { throw ValidationError(error.description) }
    let texts = endpoints.split(separator: ",").map(String.init) + [probes].compactMap(\.self)
    for text in texts where Address(text) == nil {
      throw ValidationError("invalid address '\(text)': use HOST:PORT, such as 127.0.0.1:7600")
    }
    for (name, path) in [
      ("authority", tlsAuthority), ("certificate", tlsCertificate), ("key", tlsKey),
    ] where path == "" {
      throw ValidationError("--tls-\(name) must not be empty: specify a file, or omit the flag")
    }
    for text in queue where !WorkerOptions.isQueueName(text) {
      throw ValidationError("invalid queue name '\(text)': \(WorkerOptions.queueNameRule)")
    }
    do { _ = try WorkerOptions.labels(label) } catch { throw ValidationError(error.description) }
    do { _ = try WorkerSettings(worker, labels: label) } catch {
      throw ValidationError(error.description)
    }
  }

  func run() async throws {
    let enrolment: Enrolment?
    do {
      enrolment = try await enrol()
      if check { return try await checkCluster(enrolment) }
    } catch { Daemon.fail(error) }
    await Daemon.run(try LogSettings(log), label: "worker") { logger in
      var options = WorkerOptions(name: try ownName(enrolment), directory: absolute(data))
      options.version = Version.text
      options.capacity = slots
      options.queues = queue
      options.handlers = handlers.map { absolute($0) }
      try WorkerSettings(worker, labels: label).attach(to: &options)
      let credentialsFile = credentialsStdin ? HostFiles.resolved("/dev/stdin") : nil
      let (client, files) = try connection(enrolment, savingIn: options.directory)
      if enrolment != nil { options.hidden += [MachineDirectory(data: options.directory).path] }
      if client.token != nil || files?.key != nil,
        WorkerCommand.variable("CARILLON_INSECURE") != "true"
      {
        options.hidden += Logins.hiddenDirectory
        options.requiresHiding = files?.key != nil || tokenFile != nil
      }
      let keys = [tokenFile, files?.key, WorkerCommand.variable("CARILLON_KEY_FILE")].compactMap(
        \.self)
      // A token may also come from a descriptor path. Do not hide that, because it means a
      // different file in a handler.
      let input = credentialsFile.map { [$0] } ?? []
      options.hidden += (keys.map(absolute) + input).filter { path in
        HostFiles.isFile(path)
          && !["/dev/stdin", "/dev/fd/", "/proc/"].contains { path.hasPrefix($0) }
      }
      // Otherwise a handler could kill this process with a signal and read the token from the core
      // dump.
      carillon_forbid_dumps()
      var watch: CertificateWatch?
      if case .tls(let credentials, _, _) = client.security, let files {
        watch = CertificateWatch(files: files, credentials: credentials, logger: logger)
      }
      return WorkerService(
        traces: try TraceSettings(traces),
        options: options, addresses: addresses, client: client, certificates: watch,
        enrolment: enrolment,
        drain: .seconds(Int64(drain)), probes: probes.flatMap(Address.init), logger: logger)
    }
  }

  /// Returns nil if the worker has other credentials than an enrolled key, or none.
  private func enrol() async throws -> Enrolment? {
    let enrolment = Enrolment(data: absolute(data), addresses: addresses)
    let directory = MachineDirectory(data: enrolment.data)
    if ticketStdin {
      try await enrolment.redeemPastedTicket(as: MachineRecord(name: name ?? ""))
    } else {
      let own = tlsCertificate ?? WorkerCommand.variable("CARILLON_TLS_CERTIFICATE")
      guard !credentialsStdin, own == nil, try AccessToken.reading(file: nil) == nil,
        tokenFile == nil
      else { return nil }
      try await enrolWithLogin(enrolment, try MachineRecord.read(directory))
      guard directory.has(.record) else { return nil }
    }
    do { try await enrolment.renewIfDue() } catch {
      // The certificate may still be valid, and the worker tries again later.
      let isValid =
        (try? CertificateSet(reading: directory.files, at: HostFiles.wallClock(), node: nil))
      if isValid == nil { throw error }
    }
    return enrolment
  }

  /// A worker that has enrolled with a login does so again if its name or its labels have changed.
  private func enrolWithLogin(_ enrolment: Enrolment, _ known: MachineRecord?) async throws {
    var options = WorkerOptions(name: name ?? Daemon.hostName, directory: enrolment.data)
    try WorkerSettings(worker, labels: label).attach(to: &options)
    var machine = Machine(kind: .worker, name: options.name, labels: options.labels, ticket: true)
    if !options.labels.contains(where: { $0.key == "host" }) { machine.host = Daemon.hostName }
    let request = machine.json
    guard known.map({ !$0.request.isEmpty && $0.request != request }) ?? true, !check,
      Logins.ofUser != nil, WorkerCommand.variable("CARILLON_INSECURE") != "true"
    else { return }
    if addresses.allSatisfy(\.isLoopback) {
      let loop = MultiThreadedEventLoopGroup.singleton.any()
      _ = await addresses.waitUntilListening(for: .seconds(10), on: loop)
    }
    // Several workers can have one name, and must not replace each other's credentials.
    let hash = ContentHash(of: Bytes("\(Daemon.hostName) \(enrolment.data)".utf8)).description
      .suffix(8)
    let plain = options.name.lowercased().filter { $0.isASCII && ($0.isLetter || $0.isNumber) }
    var token = Token(principal: "worker-\(plain.prefix(80))-\(hash)")
    token.machine = machine
    _ = try await enrolment.enrolWithLogin(
      token, Binding(principal: token.principal, role: .worker),
      as: MachineRecord(name: options.name, request: request))
  }

  private func ownName(_ enrolment: Enrolment?) throws -> String {
    let record = try enrolment.flatMap { try MachineRecord.read(MachineDirectory(data: $0.data)) }
    return name ?? record?.name ?? Daemon.hostName
  }

  /// - Parameter directory: The directory in which to save a certificate read from standard input.
  private func connection(_ enrolment: Enrolment?, savingIn directory: String) throws -> (
    ClientOptions, CertificateFiles?
  ) {
    if let enrolment {
      let files = MachineDirectory(data: enrolment.data).files
      let set = try CertificateSet(reading: files, at: HostFiles.wallClock(), node: nil)
      var client = ClientOptions()
      client.security = .tls(try TLSCredentials(set), expects: .node(nil), orPlaintext: false)
      return (client, files)
    }
    let pasted = credentialsStdin ? try PastedCredentials(savingIn: directory) : nil
    let authority = pasted?.authority ?? tlsAuthority
    var client = try ClientOptions.reading(
      authority: authority, certificate: tlsCertificate, key: tlsKey)
    try client.setToken(pasted?.token ?? AccessToken.reading(file: tokenFile), for: addresses)
    return (client, certificateFiles(authority))
  }

  private func checkCluster(_ enrolment: Enrolment?) async throws {
    try WorkerSettings(worker, labels: label).runTrialAttempt()
    let options = try PrivateDirectory.with { try connection(enrolment, savingIn: $0).0 }
    let client = try await Client.connect(
      to: addresses, options: options, on: MultiThreadedEventLoopGroup.singleton.any())
    var call = CallOptions()
    call.isRead = true
    do {
      let request = CheckAccessRequest(method: "Work", resource: queue.first ?? "")
      let reply = try await client.unary(
        Methods.AccessService.checkAccess.path, request.encoded(), call)
      let answer = try CheckAccessResponse(decoding: reply.message)
      guard answer.allowed || !answer.accessEnabled else {
        throw UsageFailure(.configuration, answer.reason)
      }
    } catch let error as CallError where !error.isFromServer || error.status.code == .unavailable {
      throw NodeEnd(.unavailable, "cannot reach the cluster: \(error)")
    }
    print("the cluster accepts this worker")
  }

  private var addresses: [Address] {
    endpoints.split(separator: ",").compactMap { Address(String($0)) }
  }

  private var endpoints: String {
    endpoint ?? WorkerCommand.variable("CARILLON_ENDPOINTS") ?? "127.0.0.1:7600"
  }

  /// Returns the files that `ClientOptions.reading` reads.
  private func certificateFiles(_ authority: String?) -> CertificateFiles? {
    (authority ?? WorkerCommand.variable("CARILLON_TLS_AUTHORITY")).map { authority in
      CertificateFiles(
        authority: authority,
        certificate: tlsCertificate ?? WorkerCommand.variable("CARILLON_TLS_CERTIFICATE"),
        key: tlsKey ?? WorkerCommand.variable("CARILLON_TLS_KEY"))
    }
  }

  /// Returns the value of an environment variable, or nil if it is unset or empty.
  private static func variable(_ name: String) -> String? {
    HostFiles.variable(name).flatMap { $0.isEmpty ? nil : $0 }
  }

  private func absolute(_ path: String) -> String { Daemon.absolute(path) }
}

/// Runs a worker until the process is asked to stop.
struct WorkerService: Service {
  let traces: TraceSettings?
  let options: WorkerOptions
  let addresses: [Address]
  let client: ClientOptions
  /// The watcher of the certificate files, or nil without TLS.
  let certificates: CertificateWatch?
  /// Nil unless the worker has an enrolled key.
  let enrolment: Enrolment?
  let drain: TimeSpan
  let probes: Address?
  let logger: Logger

  func run() async throws {
    let tracing = RunningTraces(traces, instance: options.name, logger: logger)
    var options = options
    tracing.attach(to: &options)
    let worker = try await RunningWorker.start(
      options, addresses: addresses, client: client, logger: logger, awaitsTrial: true,
      savesMembers: true)
    var server: MetricsServer?
    if let probes {
      do {
        server = try await .start(host: probes.host, port: probes.port, source: worker.probes)
      } catch {
        await worker.drain(within: .zero)
        throw NodeEnd(.unavailable, "cannot serve --probes on \(probes): \(error.why)")
      }
    }
    logger.notice("worker", metadata: ["name": "\(options.name)", "slots": "\(options.capacity)"])
    let watching = certificates.map { certificates in Task { await certificates.run() } }
    let renewing = enrolment.map { enrolment in Task { await renew(enrolment) } }
    Daemon.manager?.show("worker \(options.name), \(options.capacity) slots")
    Daemon.manager?.ready()
    let watchdog = Daemon.manager?.watch(worker.eventLoop)
    try? await gracefulShutdown()
    watching?.cancel()
    renewing?.cancel()
    Daemon.manager?.stopping(within: drain + RunningWorker.reportingTime + .seconds(10))
    // Cancel the watchdog first, because the drain shuts down the event loop.
    watchdog?.cancel()
    logger.notice("stopping")
    await worker.drain(within: drain) { await server?.stop() }
    await tracing.stop()
    logger.notice("stopped")
  }

  /// `certificates` then loads the new file.
  private func renew(_ enrolment: Enrolment) async {
    var (pause, nextCheck) = (Duration.seconds(5), Monotonic.zero)
    while (try? await Task.sleep(for: pause)) != nil {
      do {
        let checksAuthority = BootClock.now >= nextCheck
        try await enrolment.renewIfDue(checksAuthority: checksAuthority)
        if checksAuthority { nextCheck = BootClock.now + .minutes(10) }
        pause = .seconds(5)
      } catch {
        logger.warning("cannot renew the certificate yet", metadata: ["why": "\(error)"])
        pause = min(pause * 2, .seconds(300))
      }
    }
  }
}

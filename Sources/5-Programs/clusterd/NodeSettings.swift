import Certificates
import GRPC
import Node
import Sealing
import Units
import Worker

/// A node's validated settings, merged from flags, the environment and the configuration file.
struct NodeSettings {
  var options: NodeOptions
  /// The queues that the node's built-in worker serves. Empty means all queues.
  var workerQueues: [String] = []
  var worker: WorkerSettings
  /// How long running attempts may continue when the node stops.
  var drain = RunningWorker.defaultDrain
  var log: LogSettings
  var console: ConsoleSettings?
  var metrics: MetricsSettings?
  var traces: TraceSettings?
  /// Whether a founder saves its admin token as the user's login.
  var savesLogin = true
  /// Whether the node's own jobs may run even if they could read its keys.
  var toleratesExposure = false

  /// The keys of the configuration file. A key's environment variable is CARILLON_ followed by the
  /// key's words in upper case, joined by `_`.
  static let keys =
    [
      "name", "listen", "advertise", "data", "join", "workers", "worker.queues",
      "insecure", "saveLogin", "allowPlaintext", "keyFile", "electionTimeout", "clockGuard",
      "backups.directory", "backups.keep", "tls.directory", "tls.certificate", "tls.key",
      "tls.authority", "tls.minimum", "tls.renewedElsewhere",
      "zones", "pacing", "drain.seconds", "limits.waitingCalls", "limits.openCalls",
      "disk.segment", "disk.tail", "disk.tailEntries", "disk.flush", "disk.flushMilliseconds",
      "disk.snapshotRate", "disk.low", "disk.critical", "disk.reserve", "disk.scrubRate",
    ] + WorkerSettings.keys + LogSettings.keys + ConsoleSettings.keys + MetricsSettings.keys
    + TraceSettings.keys

  static func load(_ flags: NodeFlags) async throws -> NodeSettings {
    NodeSettings.unsetEmptyVariables()
    let file = try flags.config.map { try ConfigurationFile(path: $0, known: keys) }
    let reader = reader(flags, file)
    var settings = try NodeSettings(reader, founds: flags.found, hasTicket: flags.ticketStdin)
    if settings.options.keyFile == nil, let config = flags.config {
      settings.options.keyFile = KeyFile.path(besideConfiguration: Daemon.absolute(config))
    }
    // Nodes share a key only over TLS, but a restore may have brought one.
    if settings.options.keyFile == nil, let directory = settings.options.machineDirectory,
      settings.options.tls != nil || directory.has(.secretKeys)
    {
      settings.options.keyFile = directory.path(of: .secretKeys)
    }
    guard flags.ticketStdin || !flags.enrolOnly else {
      throw UsageFailure(.usage, "--enrol-only has no effect without --ticket-stdin")
    }
    return settings
  }

  private static func reader(_ flags: NodeFlags, _ file: ConfigurationFile?) -> SettingReader {
    let texts: [(String, String?)] = [
      ("name", flags.name), ("listen", flags.listen), ("advertise", flags.advertise),
      ("data", flags.data), ("join", flags.join), ("keyFile", flags.keyFile),
      ("electionTimeout", flags.electionTimeout), ("worker.queues", flags.workerQueues),
      ("workers", flags.workers?.description), ("insecure", flags.insecure ? "true" : nil),
      ("allowPlaintext", flags.allowPlaintext ? "true" : nil),
      ("tls.directory", flags.tlsDirectory), ("tls.certificate", flags.tlsCertificate),
      ("tls.key", flags.tlsKey), ("tls.authority", flags.tlsAuthority),
      ("tls.minimum", flags.tlsMinimum), ("console", flags.console),
      ("consoleCertificate", flags.consoleCertificate), ("consoleKey", flags.consoleKey),
      ("consoleTlsMinimum", flags.consoleTlsMinimum), ("consoleHosts", flags.consoleHosts),
      ("consolePath", flags.consolePath),
    ]
    let groups = [flags.worker.values, flags.log.values, flags.metrics.values, flags.traces.values]
    return SettingReader(flags: texts + groups.joined(), file: file)
  }

  private init(_ reader: SettingReader, founds: Bool, hasTicket: Bool) throws(UsageFailure) {
    let place = try reader.string("data") ?? ""
    let record =
      hasTicket || place.isEmpty ? nil : try MachineRecord.read(MachineDirectory(data: place))
    let join = try reader.addresses("join")
    let listen =
      try reader.address("listen") ?? record?.listen
      ?? (hasTicket ? join.lazy.compactMap(NodeSettings.ownAddress).first : nil)
      ?? Address(host: "127.0.0.1", port: 7600)
    let name = try reader.string("name") ?? record?.name ?? "n1"
    guard (1...128).contains(name.utf8.count) else {
      throw reader.invalid("name", "the name must be 1 to 128 bytes long")
    }
    guard let data = try reader.string("data"), !data.isEmpty else {
      throw UsageFailure(
        .usage,
        """
        no data directory specified: use --data, CARILLON_DATA, or 'data' in the \
        configuration file
        """)
    }
    options = NodeOptions(name: name, listen: listen, dataDirectory: data)
    options.advertise = try reader.address("advertise")
    // A member knows the other members, and the addresses at which it once joined may be outdated.
    let check = StartCheck(options)
    options.join = join.isEmpty && !founds && !check.isMember ? record?.endpoints ?? [] : join
    options.isInsecure = try reader.bool("insecure") ?? false
    savesLogin = try reader.bool("saveLogin") ?? true
    options.founds = founds
    if let path = try reader.string("keyFile"), !path.isEmpty {
      // Reject a key given in place of a path, because the path appears in warnings that viewers
      // can read.
      guard !path.hasSuffix("=") || Base64.decode(Bytes(path.utf8)[...])?.count != 32 else {
        throw reader.invalid(
          "keyFile",
          "the value looks like a key, not a path: save the key in a file, and specify that file")
      }
      options.keyFile = Daemon.absolute(path)
    }
    options.version = Version.text
    options.workerSlots = try reader.int("workers", 0...1_024) ?? 0
    workerQueues = try reader.strings("worker.queues")
    for queue in workerQueues where !WorkerOptions.isQueueName(queue) {
      throw reader.invalid(
        "worker.queues", "invalid queue name '\(queue)': \(WorkerOptions.queueNameRule)")
    }
    worker = try WorkerSettings(reader)
    options.zoneDirectory = try reader.string("zones") ?? options.zoneDirectory
    drain = try reader.duration("drain.seconds", in: .seconds(1), 0...3_600) ?? drain
    options.server.drainGrace = min(drain, .seconds(10))
    if let calls = try reader.int("limits.waitingCalls", 0...1_000_000) {
      options.limits.waitingCalls = calls
    }
    if let calls = try reader.int("limits.openCalls", 1...1_000_000) {
      options.limits.openCalls = calls
    }
    if let timeout = try reader.duration("electionTimeout", in: .milliseconds(1), 200...5_000) {
      options.electionTimeout = timeout
    }
    options.guardsClock = try reader.bool("clockGuard") ?? true
    options.isPaced = try reader.bool("pacing") ?? true
    try NodeSettings.readDisk(reader, into: &options)
    log = try LogSettings(reader)
    let allowsPlaintext = try reader.bool("allowPlaintext") ?? false
    options.tls = try NodeSettings.readTLS(reader, data: data, allowsPlaintext: allowsPlaintext)
    try useMachineDirectory(reader, hasTicket: hasTicket)
    let backups = try NodeSettings.readPath("backups.directory", reader) ?? data + "/backups"
    let keep = try reader.int("backups.keep", 0...100) ?? 3
    options.backups = keep == 0 ? nil : (Daemon.absolute(backups), keep)
    options.awaitsConsentToRaise = true
    try NodeSettings.checkPlaintextIsAllowed(
      listen, isAllowed: allowsPlaintext, hasTLS: options.tls != nil)
    guard options.advertise != nil || !["0.0.0.0", "::"].contains(listen.host) else {
      throw UsageFailure(
        .usage,
        """
        other nodes cannot connect to the wildcard address \(listen): specify a reachable \
        address with --advertise
        """)
    }
    console = try ConsoleSettings(reader, node: options)
    metrics = try MetricsSettings(reader, node: options)
    traces = try TraceSettings(reader)
    try checkMinimumHasAUse(reader)
  }

  /// Reads the disk settings; sizes are in bytes.
  private static func readDisk(
    _ reader: SettingReader, into options: inout NodeOptions
  ) throws(UsageFailure) {
    func bytes(_ key: String, _ range: ClosedRange<Int>) throws(UsageFailure) -> ByteCount? {
      try reader.int(key, range).map { ByteCount(UInt64($0)) }
    }
    let (mebi, gibi) = (1 << 20, 1 << 30)
    // A segment must hold the largest entry, which is 8 MiB.
    if let size = try bytes("disk.segment", 9 * mebi...gibi) { options.limits.logSegment = size }
    if let size = try bytes("disk.tail", 0...16 * gibi) { options.tailBytes = size }
    if let count = try reader.int("disk.tailEntries", 0...10_000_000) {
      options.tailEntries = count
    }
    if let size = try bytes("disk.flush", mebi...gibi) { options.flushBytes = size }
    if let time = try reader.duration("disk.flushMilliseconds", in: .milliseconds(1), 100...600_000)
    {
      options.flushAge = time
    }
    options.limits.diskLow = try bytes("disk.low", 0...1_024 * gibi)
    options.limits.diskCritical = try bytes("disk.critical", 0...1_024 * gibi)
    options.limits.diskReserve = try bytes("disk.reserve", 0...1_024 * gibi)
    if let low = options.limits.diskLow, let critical = options.limits.diskCritical, low < critical
    {
      throw UsageFailure(
        .usage,
        "disk.low (\(low)) must not be less than disk.critical (\(critical))")
    }
    if let rate = try bytes("disk.scrubRate", 0...gibi) { options.limits.scrubRate = rate }
    if let rate = try bytes("disk.snapshotRate", 0...16 * gibi) {
      options.limits.snapshotRate = rate
    }
  }

  /// Decision 0005: without certificates a node listens on loopback addresses only, unless the
  /// operator allows more.
  static func checkPlaintextIsAllowed(
    _ listen: Address, isAllowed: Bool, hasTLS: Bool
  ) throws(UsageFailure) {
    guard !listen.isLoopback, !isAllowed, !hasTLS else { return }
    throw UsageFailure(
      .configuration,
      """
      \(listen) is not a loopback address, and this node has no certificates: enable TLS with \
      --tls-directory, listen on 127.0.0.1, or use --allow-plaintext on a trusted private \
      network
      """)
  }
}

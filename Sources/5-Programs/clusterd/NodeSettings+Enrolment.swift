import Certificates
import Client
import GRPC
import Glibc
import Messages
import NIOCore
import NIOPosix
import Node
import Sandbox
import Sealing
import Units

/// Gives a node the credentials of a closed cluster: it makes them as the founder, or enrols.
extension NodeSettings {
  /// The reason why a node with data, but without certificates, creates a CA.
  private enum Beginning {
    /// The data is a backup that has just been restored, so the node founds a cluster with it.
    case restored
    /// The node is the only member of an earlier release's cluster. Any local user could join that.
    case upgraded
  }

  private var beginning: Beginning? {
    let (data, check) = (options.dataDirectory, StartCheck(options))
    guard !MachineDirectory(data: data).has(.record), !check.isEmpty else { return nil }
    let origin = HostFiles.contents(data + "/origin", limit: 64 << 10).flatMap {
      try? JSON(parsing: $0)
    }
    guard let count = check.memberCount else {
      let isRestored = origin?["cause"]?.text == "restore"
      return isRestored && (!options.isInsecure || origin?["authority"] != nil) ? .restored : nil
    }
    return count == 1 && !options.isInsecure && options.listen.isLoopback ? .upgraded : nil
  }

  /// Decides whether the node uses the cluster's own CA, and then takes its files from the machine's
  /// directory.
  mutating func useMachineDirectory(_ reader: SettingReader, hasTicket: Bool) throws(UsageFailure) {
    let directory = MachineDirectory(data: Daemon.absolute(options.dataDirectory))
    let isEnrolled = directory.has(.certificate) || directory.has(.record)
    let isOwn: Bool
    if let file = options.tls?.files.authority {
      // Once its CA has been imported, the configured files are no longer renewed, and may be gone.
      let trusted = try? ParsedCertificate.all(inPEM: FileSystem.read(file), of: file)
      isOwn = hasTicket || directory.has(.certificate) && trusted.map(directory.continues) != false
    } else {
      let isNew = !options.isInsecure && StartCheck(options).isEmpty
      let isPlain = try reader.bool("allowPlaintext") == true
      isOwn = hasTicket || isEnrolled || isNew || beginning != nil && !isPlain
    }
    if isOwn || isEnrolled || !options.isInsecure || directory.has(.secretKeys) {
      options.machineDirectory = directory
    }
    guard isOwn else { return }
    guard try reader.bool("allowPlaintext") != true else {
      throw reader.invalid(
        "allowPlaintext",
        "anybody who can connect could then act as a node: remove this setting, or add --insecure")
    }
    var tls = NodeTLS(files: directory.nodeFiles)
    tls.minimum = try NodeSettings.readMinimum("tls.minimum", reader) ?? tls.minimum
    let console = (try? reader.address("console"))?.host
    let hosts = [(options.advertise ?? options.listen).host, options.listen.host, console]
    tls.ownHosts = (hosts.compactMap(\.self) + (try reader.strings("consoleHosts")))
      .filter(MachineDirectory.isValid)
    if tls.ownHosts == [] { tls.ownHosts = ["localhost"] }
    options.tls = tls
  }

  /// Runs before the node starts, and changes nothing if the node already has its credentials.
  mutating func obtainCredentials(hasTicket: Bool) async throws {
    guard let directory = options.machineDirectory else { return }
    let check = StartCheck(options)
    let record = MachineRecord(name: options.name, listen: options.listen, endpoints: options.join)
    var enrolment = Enrolment(
      data: Daemon.absolute(options.dataDirectory),
      addresses: options.join.filter { $0 != options.listen },
      hosts: options.tls?.ownHosts ?? [])
    if hasTicket {
      guard !options.founds, !enrolment.addresses.isEmpty else {
        throw UsageFailure(
          .usage, "--ticket-stdin needs --join, and excludes --found")
      }
      // The ticket would cut off the node that is running here.
      if let holder = check.holder { throw holder }
      enrolment.beforeAdopting = options.setDataAside
      return try await enrolment.redeemPastedTicket(as: record)
    }
    if options.founds, check.isEmpty { return try await found(in: directory, record) }
    guard options.tls?.ownHosts != nil else { return }
    switch beginning {
    case .restored?: return try await found(in: directory, record, isRestored: true)
    case .upgraded?:
      try directory.createAuthority(at: HostFiles.wallClock())
      return try directory.write(record.encoded, to: .record)
    case nil: break
    }
    let isEnrolled = directory.has(.record) && !directory.has(.founding)
    guard check.isEmpty, !isEnrolled else { return }
    guard !enrolment.addresses.isEmpty else { return try check.checkData() }
    if try await !enrol(enrolment, record) {
      throw UsageFailure(
        .configuration,
        """
        this node has no ticket, and you have no admin login for a cluster that enrols machines: run what \
        'clusterctl member join-command \(options.name)' prints. To join a cluster with its own \
        certificates, add --tls-directory, and for an open one, add --insecure
        """)
    }
  }

  private func enrol(_ enrolment: Enrolment, _ record: MachineRecord) async throws -> Bool {
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    if await !enrolment.addresses.waitUntilListening(for: .seconds(5), on: loop) {
      Daemon.warn("waiting for the cluster at \(enrolment.addresses[0])")
      _ = await enrolment.addresses.waitUntilListening(for: .hours(24 * 365), on: loop)
    }
    let plain = options.name.lowercased().filter { $0.isASCII && ($0.isLetter || $0.isNumber) }
    var token = Token(principal: "node-\(plain.isEmpty ? "unnamed" : plain.prefix(90))")
    token.machine = Machine(kind: .node, name: options.name, ticket: true)
    return try await enrolment.enrolWithLogin(token, as: record)
  }

  private mutating func found(
    in directory: MachineDirectory, _ record: MachineRecord, isRestored: Bool = false
  ) async throws {
    guard !options.isInsecure || !directory.has(.record) else {
      throw UsageFailure(
        .configuration,
        "\(directory.path) belongs to a closed cluster: remove --insecure, or move it away")
    }
    if options.tls?.ownHosts != nil, !isRestored {
      // The other nodes cannot listen before they have enrolled, so one that does has a cluster.
      let others = options.join.filter { $0 != options.listen && $0 != options.advertise }
      guard await !others.isAnyListening(on: MultiThreadedEventLoopGroup.singleton.any()) else {
        throw UsageFailure(
          .configuration,
          """
          \(options.dataDirectory) is empty, but a node in --join is already running, so --found would \
          create a second cluster: start without --found to join the existing one
          """)
      }
      options.join = []
    }
    try HostFiles.makeDirectories(Daemon.absolute(options.dataDirectory))
    var generator = SystemRandomNumberGenerator()
    let token = AccessToken(using: &generator)
    try directory.write(token.hash.bytes, to: .founding)
    // A restore without the recovery key has brought no keys, and the cluster must stop using that key.
    if !directory.has(.recoveryKey),
      !isRestored || !directory.has(.authorityKey) && !directory.has(.secretKeys)
    {
      try directory.write(Bytes((RecoveryKey().text + "\n").utf8), to: .recoveryKey)
    }
    if options.ownsKeyFile, !directory.has(.secretKeys) {
      try directory.write(KeyFile.newLine(), to: .secretKeys)
    }
    if options.tls?.ownHosts != nil { try directory.createAuthority(at: HostFiles.wallClock()) }
    try directory.write(Bytes((token.secret + "\n").utf8), to: .adminToken)
    try directory.write(record.encoded, to: .record)
    guard savesLogin, let tls = options.tls else { return }
    let file = tls.ownHosts == nil ? tls.files.authority : directory.files.authority
    do {
      guard let logins = Logins.ofUser else { throw CertificateProblem("HOME is not set") }
      let authorities = try ParsedCertificate.all(inPEM: FileSystem.read(file), of: file)
      try logins.add(token, for: [options.advertise ?? options.listen], authorities: authorities)
      try directory.remove(.adminToken)
    } catch {
      Daemon.warn("your admin token is in \(directory.path(of: .adminToken)), because \(error)")
    }
  }

  /// Returns this machine's address on the route to a node. Connecting a UDP socket sends nothing.
  static func ownAddress(toward node: Address) -> Address? {
    guard let target = try? SocketAddress.makeAddressResolvingHost(node.host, port: node.port)
    else {
      return nil
    }
    let bound = DatagramBootstrap(group: MultiThreadedEventLoopGroup.singleton).connect(to: target)
    guard let channel = try? bound.wait() else { return nil }
    defer { channel.close(promise: nil) }
    return channel.localAddress?.ipAddress.map { Address(host: $0, port: 7600) }
  }
}

extension Logins {
  /// The user's saved logins, which jobs must not read. The directory is created, so that it also hides a
  /// later login.
  static var hiddenDirectory: [String] {
    guard let logins = ofUser, (try? logins.makeDirectory()) != nil else { return [] }
    return [logins.directory]
  }
}

import Certificates
import Client
import GRPC
import Messages
import NIOPosix
import Sandbox
import Units

/// The record that an enrolled machine keeps for its later starts. Its settings override these values.
struct MachineRecord {
  var name: String
  /// A node's own address.
  var listen: Address?
  /// The nodes that the machine has enrolled with.
  var endpoints: [Address] = []
  /// The hash of the ticket, so that repeating the command that contains it does nothing.
  var ticket = ""
  /// The request of a worker that enrolled with a login, so that it notices changed flags.
  var request = ""

  var encoded: Bytes {
    let tree = JSON.object([
      .init("name", .string(name)),
      .init("listen", listen.map { .string($0.description) } ?? .null),
      .init("endpoints", .array(endpoints.map { .string($0.description) })),
      .init("ticket", .string(ticket)), .init("request", .string(request)),
    ])
    return Bytes((tree.encoded + "\n").utf8)
  }

  /// Returns nil if the machine is not enrolled.
  static func read(_ directory: MachineDirectory) throws(UsageFailure) -> MachineRecord? {
    guard directory.has(.record) else { return nil }
    let bytes: Bytes?
    do { bytes = try directory.read(.record) } catch {
      throw UsageFailure(.configuration, "\(error)")
    }
    guard let tree = try? JSON(parsing: bytes ?? []), let name = tree["name"]?.text else {
      throw UsageFailure(
        .configuration,
        "\(directory.path(of: .record)) is damaged: delete it, and join this machine again")
    }
    return MachineRecord(
      name: name, listen: tree["listen"]?.text.flatMap { Address($0) },
      endpoints: tree.endpoints,
      ticket: tree["ticket"]?.text ?? "", request: tree["request"]?.text ?? "")
  }
}

/// Obtains a machine's certificate from the cluster at `addresses`.
struct Enrolment {
  let data: String
  let addresses: [Address]
  /// A node's hosts. Empty for a worker.
  var hosts: [String] = []
  /// Runs after a ticket has been accepted. The machine counts as enrolled only afterwards.
  var beforeAdopting: @Sendable () throws -> Void = {}

  private var directory: MachineDirectory { MachineDirectory(data: data) }
  private static let timeout = TimeSpan.seconds(60)

  /// Redeems the ticket on standard input.
  func redeemPastedTicket(as record: MachineRecord) async throws {
    try HostFiles.makeDirectories(data)
    try FileSystem.makeDirectory(directory.path)
    let pasted = try PastedCredentials(savingIn: directory.path + "/pasted")
    guard let ticket = pasted.token, let file = pasted.authority else {
      throw UsageFailure(
        .configuration,
        "standard input lacks the ticket or the CA: paste all the lines that join-command printed"
      )
    }
    guard try MachineRecord.read(directory)?.ticket != ticket.hash.description else { return }
    try await redeem(ticket, trusting: file, as: record)
  }

  /// Creates a ticket with the user's saved login, and redeems it. Returns false if there is no login for
  /// a cluster that enrols machines.
  func enrolWithLogin(_ token: Token, _ binding: Binding? = nil, as record: MachineRecord)
    async throws
    -> Bool
  {
    var options = ClientOptions()
    try await options.useSavedLogin(for: addresses, on: MultiThreadedEventLoopGroup.singleton.any())
    guard options.token != nil, case .tls(let credentials, _, _) = options.security else {
      return false
    }
    let caller: WhoAmIResponse = try await call(
      Methods.AccessService.whoAmI, WhoAmIRequest(), options)
    guard caller.enrolsMachines else { return false }
    var generator = SystemRandomNumberGenerator()
    let ticket = AccessToken(using: &generator)
    let _: CreateTokenResponse = try await call(
      Methods.AccessService.createToken,
      CreateTokenRequest(token: token, secretHash: ticket.hash.bytes, binding: binding), options)
    let file = directory.path + "/pasted/authority.pem"
    try HostFiles.makeDirectories(data)
    try FileSystem.makeDirectory(directory.path)
    try FileWrite(path: file, content: credentials.current.authorities.text).run()
    try await redeem(ticket, trusting: file, as: record)
    return true
  }

  /// Replaces a worker's certificate if it is due. An expired one is replaced too.
  /// - Parameter checksAuthority: whether to ask even if it is not due, because the CA may have been
  ///   replaced.
  func renewIfDue(checksAuthority: Bool = false) async throws {
    let own = try? ParsedCertificate.all(inPEM: directory.read(.certificate) ?? [], of: "").first
    let isDue = own.map { MachineDirectory.isDue($0, at: HostFiles.wallClock()) } ?? true
    guard isDue || checksAuthority else { return }
    let answer: EnrolResponse = try await call(
      Methods.AccessService.enrol, EnrolRequest(publicKey: try directory.publicKey()),
      try Self.options(trusting: directory.files.authority))
    let authority = Bytes(answer.authority.utf8)
    guard try isDue || directory.read(.authority) != authority else { return }
    // The new certificate is valid under both CAs, so it comes first.
    try directory.write(Bytes(answer.certificate.utf8), to: .certificate)
    try directory.write(authority, to: .authority)
  }

  private func redeem(_ ticket: AccessToken, trusting file: String, as record: MachineRecord)
    async throws
  {
    let request = EnrolRequest(
      ticket: ticket.secret, publicKey: try directory.publicKey(for: ticket.hash), hosts: hosts)
    let answer: EnrolResponse = try await call(
      Methods.AccessService.enrol, request, try Self.options(trusting: file))
    if let name = answer.machine?.name, !record.name.isEmpty, name != record.name {
      throw UsageFailure(
        .configuration,
        "this ticket is for '\(name)': repeat the command on this machine with that name")
    }
    var record = record
    (record.name, record.ticket) = (answer.machine?.name ?? record.name, ticket.hash.description)
    record.endpoints = addresses
    try beforeAdopting()
    try directory.adopt(
      ticket.hash, certificate: Bytes(answer.certificate.utf8),
      authority: Bytes(answer.authority.utf8),
      record: record.encoded)
  }

  private static func options(trusting authority: String) throws -> ClientOptions {
    let set = try CertificateSet(
      reading: CertificateFiles(authority: authority), at: HostFiles.wallClock(), node: nil)
    var options = ClientOptions()
    options.security = .tls(try TLSCredentials(set), expects: .node(nil), orPlaintext: false)
    return options
  }

  /// Each of these calls can be repeated safely.
  private func call<Response: WireMessage>(
    _ method: Messages.Method, _ request: some WireMessage, _ options: ClientOptions
  ) async throws -> Response {
    let client = try await Client.connect(
      to: addresses, options: options, on: MultiThreadedEventLoopGroup.singleton.any())
    var call = CallOptions()
    (call.isRead, call.timeout) = (true, Enrolment.timeout)
    do {
      let answer = try await client.unary(method.path, request.encoded(), call)
      await client.close()
      return try Response(decoding: answer.message)
    } catch let error as CallError {
      await client.close()
      let isFinal =
        error.isFromServer && ![.unavailable, .deadlineExceeded].contains(error.status.code)
      let list = addresses.map(\.description).joined(separator: ", ")
      throw UsageFailure(
        isFinal ? .configuration : .unavailable,
        "cannot enrol with the cluster at \(list): \(TLSRefusal(error)?.sentence ?? error.status.message)"
      )
    }
  }
}

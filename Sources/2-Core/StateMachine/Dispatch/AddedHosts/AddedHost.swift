package import Definitions
package import Messages
package import Units

/// A host that an admin has added, and that workers reach through a launcher (decision 0076).
package struct AddedHost: Sendable {
  /// The features that work through a launcher.
  static let features = [
    WorkerFeature.commands, .launch, .secrets, .masking, .parameters, .outputs, .successExitCodes,
    .keepBackground,
  ].map(\.rawValue)

  package let definition: AddHostRequest
  package let workerSelector: LabelSelector?
  /// The host as a worker without a session, for comparison with selectors and requirements.
  package let identity: SessionState
  let address: SSHAddress?
  package var status: Status

  package struct Status: Sendable {
    package var added: Instant
    /// Nil once a test has succeeded, until one fails.
    package var awaySince: Instant?
    package var nextTest: Instant?
    package var lastTest: Instant?
    /// The execution of the test in progress.
    package var test = RecordID.none
    /// The error that a worker reported for the last test.
    package var error = ""
    /// The public key that the launcher verified in the last successful test.
    package var hostKey = ""
  }

  package var name: String { definition.host }
  package var connection: HostConnection { definition.connection.orEmpty }

  init(_ request: AddHostRequest, _ status: Status) throws(Refusal) {
    let connection = request.connection.orEmpty
    definition = AddHostRequest(host: request.host, labels: request.labels, connection: connection)
    workerSelector = try LabelSelector(connection.workerSelector, "connection.worker_selector")
    var session = SessionState()
    (session.host, session.labels, session.isStandIn) = (request.host, request.labels, true)
    let users = [connection.usualAccount].filter { !$0.isEmpty } + connection.users
    session.capabilities = Capabilities(features: Self.features, users: users)
    address = SSHAddress(launcher: connection.launcher, Self.options(of: definition))
    (identity, self.status) = (session, status)
  }

  var options: [Label] { Self.options(of: definition) }

  /// The launcher's options. The key's variable has a reserved name, so no job can replace it.
  private static func options(of host: AddHostRequest) -> [Label] {
    let connection = host.connection.orEmpty
    let needsName =
      connection.launcher == "ssh" && !connection.options.contains { $0.key == "host" }
    return connection.options + (needsName ? [Label("host", host.host)] : [])
      + (connection.secret.isEmpty ? [] : [Label("key", keyVariable)])
  }

  static let keyVariable = "CARILLON_LOGIN_KEY"
  /// Tells the launcher `ssh` the host's recorded key. The value `?` asks it for the key instead.
  static let hostKeyVariable = "CARILLON_HOST_KEY"
  static let maxUsers = 64

  func connect(_ job: inout Job) {
    var options = options
    if !job.user.isEmpty, job.user != connection.usualAccount {
      options.removeAll { $0.key == "become" }
      if job.user != options.value(of: "user") { options.append(Label("become", job.user)) }
    }
    // The host's options select the user. A lease's user would apply to the launcher's own process.
    (job.launcher, job.launcherOptions, job.user) = (connection.launcher, options, "")
    guard !connection.secret.isEmpty else { return }
    job.secrets.append(SecretReference(name: connection.secret, delivery: .file(Self.keyVariable)))
  }

  /// The settings that decide where a launcher's `stop` looks for a command, and with which secret.
  var destination: [Bytes] {
    let own = options.filter {
      connection.launcher != "ssh" || ["host", "port", "user", "become", "jump"].contains($0.key)
    }
    return ([connection.launcher, connection.secret] + own.flatMap { [$0.key, $0.value] }).map {
      Bytes($0.utf8)
    }
  }

  /// An unchanged host key shows that a new address belongs to the same machine.
  func isSameMachine(as other: AddedHost) -> Bool {
    guard let address, other.address != nil else { return destination == other.destination }
    let key = options.value(of: "host_key").utf8
    return address == other.address
      || !key.isEmpty && key.elementsEqual(other.options.value(of: "host_key").utf8)
  }

  func encoded() -> Bytes {
    var record = RecordWriter()
    record.byte(1)
    record.blob(definition.encoded())
    for time in [status.added, status.awaySince, status.nextTest, status.lastTest] {
      record.time(time ?? .epoch)
    }
    record.id(status.test)
    record.text(status.error)
    if !status.hostKey.isEmpty { record.text(status.hostKey) }
    return record.bytes
  }

  init?(_ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1, let request = try? AddHostRequest(decoding: record.blob()) else {
      return nil
    }
    let added = record.time()
    let times = (0..<3).map { _ in record.time() }.map { $0 == .epoch ? nil : $0 }
    let status = Status(
      added: added, awaySince: times[0], nextTest: times[1], lastTest: times[2], test: record.id(),
      error: record.text(), hostKey: record.isAtEnd ? "" : record.text())
    guard !record.isDamaged, let host = try? AddedHost(request, status) else { return nil }
    self = host
  }
}

extension HostConnection {
  /// The account of a job that names no user. It is empty if the worker's SSH configuration decides.
  package var usualAccount: String {
    let become = options.value(of: "become")
    return become.isEmpty ? options.value(of: "user") : become
  }
}

/// The added hosts, sorted by name.
package struct AddedHostTable: Sendable {
  static let maxHosts = 2_000

  package private(set) var all: [AddedHost] = []
  private(set) var soonestTest: Instant?

  private func position(_ name: String) -> Int {
    all.lowerBound { $0.name.utf8.lexicographicallyPrecedes(name.utf8) }
  }

  package subscript(name: String) -> AddedHost? {
    all[position(name)...].prefix(1).first { $0.name.utf8.elementsEqual(name.utf8) }
  }

  mutating func set(_ host: AddedHost?, named name: String, _ output: inout ApplyOutput) {
    store(host, name)
    let key = Keys.key(.addedHost, HostTable.key(name))
    if let host { output.put(key, host.encoded()) } else { output.delete(key) }
  }

  mutating func load(_ value: Bytes) -> Bool {
    guard let host = AddedHost(value) else { return false }
    store(host, host.name)
    return true
  }

  private mutating func store(_ host: AddedHost?, _ name: String) {
    let (index, old) = (position(name), self[name])
    all.replaceSubrange(index..<index + (old == nil ? 0 : 1), with: host.map { [$0] } ?? [])
    guard old?.status.nextTest != host?.status.nextTest else { return }
    soonestTest = all.lazy.compactMap(\.status.nextTest).min()
  }

  var memoryLines: [String] { all.map { "added host \($0.name) \(Hash128(of: $0.encoded()))" } }

  mutating func correct(_ rewind: Rewind, _ output: inout ApplyOutput) {
    for var host in all {
      rewind.clamp(&host.status.added)
      rewind.clamp(&host.status.awaySince)
      rewind.clamp(&host.status.lastTest)
      rewind.shift(&host.status.nextTest)
      set(host, named: host.name, &output)
    }
  }
}

extension StateMachine {
  /// Returns nil if the host can be reached.
  package func awayReason(of host: AddedHost) -> Host.AwayReason? {
    let isServed = sessions.sessions.contains { $0.silentSince == nil && serves($0, host) }
    return !isServed ? .noWorker : host.status.awaySince == nil ? nil : .unreachable
  }
}

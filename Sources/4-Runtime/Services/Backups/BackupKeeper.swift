internal import Curl
internal import Definitions
internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import Sealing
internal import StateMachine
internal import Units

/// Takes a node's daily backups, and on the leader also those for the cluster's destination.
final class BackupKeeper {
  private let node: Node
  private let (local, remote): (BackupLane, BackupLane)
  private let started: Instant
  /// The settings and the term for which `remote` has its knowledge.
  private var known = (settings: BackupSettings(), term: Term(0))

  init(_ node: Node) {
    (self.node, local, remote, started) = (node, BackupLane(node), BackupLane(node), node.wallClock)
    setTimer()
  }

  private var ownDirectory: BackupDirectory? {
    node.options.backups.map { directory($0.directory, keep: $0.keep, isOwn: true) }
  }

  private func directory(_ path: String, keep: Int, isOwn: Bool) -> BackupDirectory {
    // Twice the mark, so that a backup never brings the node to the point of rejecting writes.
    let disk = (node.options.dataDirectory, 2 * node.lowDiskMark.rawValue)
    return BackupDirectory(location: path, keep: keep, node: disk, isOwn: isOwn)
  }

  private func destination(_ settings: BackupSettings) throws(Failure) -> any BackupPlace {
    let keep = settings.keep == 0 ? 14 : Int(settings.keep)
    guard settings.isBucket else {
      return directory(settings.destination, keep: keep, isOwn: false)
    }
    return BackupBucket(
      location: settings.destination, keep: keep, region: settings.region,
      credentials: try node.openSecret(named: settings.secret))
  }

  private func setTimer() {
    node.turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(5)) { [weak self] in
      self?.check()
      self?.setTimer()
    }
  }

  private func check() {
    if let directory = ownDirectory, node.status().disk != .normal { local.shrink(directory) }
    // A held cluster is a copy of a backup, which may be all that the operator wants from it.
    guard node.isServing, node.heldSince == nil, let settings = node.settings?.backups else {
      return
    }
    // A node that has just started has other work, and nodes that started together take turns.
    let delay = TimeSpan.minutes(5 + Int64(node.id.rawValue % 5))
    if let directory = ownDirectory, node.wallClock >= started + delay || node.wallClock < started {
      local.check { directory }
    }
    if known != (settings, node.term) { remote.reset() }
    known = (settings, node.term)
    guard node.isLeading, !settings.destination.isEmpty else { return }
    remote.check({ try destination(settings) }, then: node.recordBackup)
  }

  /// Takes a backup on the node's own disk. It succeeds without one if the operator has turned those off.
  func takeBeforeUpgrade(then done: @escaping (_ problem: String?) -> Void) {
    guard let directory = ownDirectory else { return done(nil) }
    local.take(for: directory, isBeforeUpgrade: true) {
      if case .failure(let problem) = $0 { done(problem.description) } else { done(nil) }
    }
  }

  /// Implements `CreateBackup`.
  func create(_ request: CreateBackupRequest, _ call: NodeCall) throws(Failure) {
    try request.settings?.check(at: "settings")
    guard request.settings?.recoveryPublicKey.isEmpty != false else {
      throw .field(
        "settings.recovery_public_key", .fieldInvalid,
        "a backup always uses the cluster's recovery key")
    }
    var settings = request.settings ?? node.settings?.backups ?? BackupSettings()
    let isLocal = settings.destination.isEmpty
    // A test of a destination must not delete anything there.
    if request.settings != nil, settings.keep == 0 { settings.keep = 1_000 }
    guard let place: any BackupPlace = isLocal ? ownDirectory : try destination(settings) else {
      throw Failure(
        .failedPrecondition, .fieldInvalid,
        "\(node.options.name) keeps no backups, and has no destination: run 'clusterctl backup setup'"
      )
    }
    node.auditLater(call)
    (isLocal ? local : remote).take(for: place, isTest: request.settings != nil) { [node] outcome in
      if case .success = outcome, !isLocal { node.recordBackup() }
      if call.isEnded { return call.release() }
      switch outcome {
      case .success(let response): call.respond(response.encoded(), at: node.appliedPosition)
      case .failure(let problem):
        let text = "\(node.options.name) cannot store a backup: \(problem)"
        call.fail(Failure(.failedPrecondition, .fieldInvalid, text), at: node.appliedPosition)
      }
    }
  }

  // MARK: For doctor

  var findings: [DiagnoseResponse] {
    guard node.heldSince == nil else { return [] }
    let (name, destination) = (node.options.name, known.settings.destination)
    let own = ownDirectory.map {
      local.finding(
        about: $0.location, remedy: "free some space, or set backups.directory to another disk")
    }
    var sent = remote.finding(
      about: destination, remedy: "fix the cause, and run 'clusterctl backup create'")
    if sent.verdict == .good, remote.sharesDisk {
      sent = .advice(
        "\(destination) is on the disk of this node's data, so the backups would be lost with it",
        "mount another machine's file system there, or name a bucket with 'clusterctl backup setup'"
      )
    }
    let keyFile = node.recoveryKeyFile.map {
      Finding.advice(
        "the recovery key is still in \($0)", "store it outside the cluster, and delete that file")
    }
    return [
      own?.of(name, "backup"), keyFile?.of(name, "recovery-key"),
      node.isLeading && !destination.isEmpty ? sent.of(name, "destination") : nil,
    ].compactMap(\.self)
  }

  var recoveryKeyFinding: Finding? {
    guard node.machineVersion.follows(.backups), node.hasPrivateKeys,
      node.settings?.backups.recoveryPublicKey == ""
    else { return nil }
    let text =
      "the cluster has no recovery key, so its backups lack the keys for its secrets and certificates"
    let remedy = "run 'clusterctl backup new-recovery-key', and store the key outside the cluster"
    return node.options.isInsecure ? .advice(text, remedy) : .warning(text, remedy)
  }
}

extension BackupSettings {
  func check(at path: String) throws(Failure) {
    guard recoveryPublicKey.isEmpty || (try? RecoveryKey.seal([], for: recoveryPublicKey)) != nil
    else {
      throw .field(
        path + ".recovery_public_key", .fieldInvalid,
        "this is not a public key: use 'clusterctl backup new-recovery-key'")
    }
    guard isBucket else { return }
    guard (try? BucketClient.parse(destination)) != nil else {
      throw .field(
        path + ".destination", .fieldInvalid,
        "use an absolute path, or https://HOST/BUCKET/PREFIX with letters, digits and -._ only")
    }
    try LogBucket.check(region: region, at: path + ".region")
  }
}

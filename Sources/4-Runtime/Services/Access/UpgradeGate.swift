internal import Definitions
internal import GRPC
internal import Logging
internal import Messages
internal import NIOCore
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Lets the leader raise the machine version once it has a backup, and closes an open cluster. Neither
/// can be undone, so both wait, with an alert, while they would do harm.
final class UpgradeGate {
  private let node: Node
  private let backups: BackupKeeper
  private var askMembers: (@escaping ([Facts.Member]) -> Void) -> Void = { _ in }
  private var obstacle: Finding?
  private var backupTime: Monotonic?
  private var isBusy = false
  /// The workers without credentials by name, each with the time at which it was last connected.
  private var lacking: [String: Monotonic] = [:]

  init(_ node: Node, _ backups: BackupKeeper) {
    (self.node, self.backups) = (node, backups)
  }

  func watch(_ askMembers: @escaping (@escaping ([Facts.Member]) -> Void) -> Void) {
    guard node.options.awaitsConsentToRaise else { return }
    self.askMembers = askMembers
    node.onChange { [weak self] in self?.start(after: .zero) }
  }

  private var isOld: Bool { node.machineVersion < node.options.machineVersion }
  private var mustClose: Bool { !node.access.isOn && !node.options.isInsecure && !node.isFounding }

  private func start(after pause: TimeAmount) {
    guard node.isLeading, isOld || mustClose else {
      (obstacle, node.upgradeObstacle) = (nil, nil)
      return
    }
    guard !isBusy else { return }
    isBusy = true
    node.turn.eventLoop.assumeIsolated().scheduleTask(in: pause) { [weak self] in self?.step() }
  }

  private func end(_ found: Finding?, pause: TimeAmount = .milliseconds(200)) {
    if let found, found.text != obstacle?.text {
      node.logger.warning(
        "the upgrade is waiting", metadata: ["why": "\(found.text)", "what": "\(found.remedy)"])
    }
    (obstacle, isBusy, node.upgradeObstacle) = (
      found, false, found.map { "\($0.text): \($0.remedy)" }
    )
    start(after: pause)
  }

  private func step() {
    if mustClose { noteWorkers() }
    guard node.isLeading, node.versionHolders.isEmpty else { return end(nil) }
    guard mustClose else { return raise() }
    askMembers { [self] members in
      if let found = Self.obstacle(toClosing: members, lacking.keys.sorted()) {
        return end(found, pause: .seconds(1))
      }
      guard mustClose, !isOld else { return raise() }
      let header = CommandHeader(
        .enableAccess, principal: BuiltInPrincipal.owner(node.options.name))
      node.submit(Command(header, body: EnableAccessRequest().encoded()), for: nil) { [self] _ in
        end(nil)
      }
    }
  }

  /// A worker that is only restarting still counts, unless it has returned with credentials.
  private func noteWorkers() {
    let present = Set(node.readMachine { $0.allSessions.map(\.name) } ?? [])
    lacking = lacking.filter { !present.contains($0) && node.turn.now - $1 < .minutes(10) }
    for session in node.refusedWorkers { lacking[session.worker] = node.turn.now }
  }

  private func raise() {
    guard isOld, node.machineVersion > StateMachine.firstVersion else { return end(nil) }
    // A restored cluster has its backup already.
    if node.heldSince != nil || backupTime.map({ node.turn.now - $0 < .minutes(10) }) == true {
      node.consentToRaise()
      return end(nil)
    }
    backups.takeBeforeUpgrade { [self] problem in
      let saved = node.readMachine { $0.lastBackup } ?? .epoch
      guard let problem, node.wallClock - saved > .hours(1) else {
        backupTime = node.turn.now
        return end(nil, pause: .zero)
      }
      end(
        .bad(
          "the machine version does not rise without a backup, which has failed: \(problem)",
          "fix the cause, or run 'clusterctl backup save FILE' on another machine"),
        pause: .seconds(10))
    }
  }

  /// Returns the reason why access control must not be enabled yet.
  static func obstacle(toClosing members: [Facts.Member], _ workers: [String])
    -> Finding?
  {
    func waits(_ why: String, _ remedy: String) -> Finding {
      .bad(
        "the upgrade will enable access control, and waits because \(why)",
        "\(remedy); to keep the cluster open, restart all nodes with --insecure")
    }
    func names(_ isAffected: (Facts.Member) -> Bool) -> String? {
      members.contains(where: isAffected)
        ? Findings.list(members.filter(isAffected).map(\.name)) : nil
    }
    if let silent = names({ $0.report == nil }) {
      return waits("these nodes do not respond: \(silent)", "start or remove them")
    }
    if let open = names({ $0.report?.isInsecure == true }) {
      return waits("only these nodes have --insecure: \(open)", "restart them without it")
    }
    if let plain = names({
      $0.report?.acceptsPlaintext == true && Address($0.address)?.isLoopback != true
    }) {
      return waits(
        "these nodes accept unencrypted connections: \(plain)",
        "move the cluster to TLS, as the manual's page on certificates describes")
    }
    guard !workers.isEmpty else { return nil }
    return waits(
      "these workers have no credentials: \(Findings.list(workers))",
      "add each of them again with 'clusterctl worker join-command', or stop it for 10 minutes")
  }

  var findings: [DiagnoseResponse] {
    let callers = node.lockedOutCallers.recent(at: node.wallClock).map { host, last, method in
      var finding = Finding.warning(
        """
        a caller at \(host) has no credentials, and is refused since the upgrade has enabled access control, \
        most recently when it called \(method) at \(Instant(seconds: last.seconds).shortText)
        """,
        """
        give it a token from 'clusterctl access grant NAME ROLE', or restart the nodes with --insecure and run \
        'clusterctl access disable'. This warning ends after a day without such calls
        """
      ).of(node.options.name, "callers")
      (finding.subject, finding.lastLossTime) = (host, last)
      return finding
    }
    return callers + (obstacle.map { [$0.of(node.options.name, "upgrade")] } ?? [])
  }
}

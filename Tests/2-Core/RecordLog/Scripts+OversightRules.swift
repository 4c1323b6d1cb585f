import Definitions
import Leader
import Messages
import Queries
import StateMachine
import Units

/// Edge cases of alerts, recovery and access.
extension Scripts {
  static let oversightRules: [Change<Leader>] = [
    causesInAlerts, recoveredBuckets, roles, providerTimes, maskedDefinitions, delegatedHandlers,
  ]

  private static func causesInAlerts(_ leader: inout Leader) {
    let session = leader.worker(on: "h1", boot: "1")
    let notify = NotifyPolicy(to: ["a@example.org"], stoppedFor: .hours(1))
    leader.command("lost") {
      ($0.retry, $0.notify) = (RetryPolicy(retries: 0, onLost: .fail), notify)
    }
    guard let grant = leader.begin("lost", on: session) else { return }
    leader.fail(grant, .lost) { ($0.error, $0.reason) = ("", "SUPERVISOR") }
    leader.check(leader.notifications.isEmpty, is: true)
    leader.pass(.minutes(1))
    leader.notify()
    leader.check(leader.notifications.map(\.error), is: ["SUPERVISOR"])

    for name in ["stopped", "imported"] {
      leader.command(name) {
        ($0.schedule, $0.notify) = ("* * * * *", notify)
        if name == "imported" { $0.importRecord = "crontab" }
      }
      leader.expectAccepted(.disableJob, DisableJobRequest(job: name, note: "migration"))
      leader.pass(.hours(2))
      let stop = leader.stop(of: name)
      leader.judge(name) { ($0.stop, $0.isStopOverdue) = (stop, true) }
      leader.pass(.minutes(3))
      leader.notify()
      leader.check(leader.health(of: name).cause, is: "ann: migration")
    }
  }

  private static func recoveredBuckets(_ leader: inout Leader) {
    leader.expectAccepted(.createSecret, CreateSecretRequest(secret: sealed("bucket")))
    let bucket = LogBucket(url: "s3://logs", secret: "bucket", deleteInherited: true)
    set(&leader, Settings(logBucket: bucket), "log_bucket")
    leader.archiveLogs(rounds: 1)
    let member = MemberRecord(node: NodeID(4), name: "n4", address: "10.0.0.4:7601")
    let command = RecoverCommand(
      .quorumLoss, from: ClusterID(high: 4, low: 5), index: LogIndex(77), term: Term(3),
      member: member, done: leader.clock, note: "", holds: false)
    leader.propose(.recover, command.encoded())
    leader.check(leader.settings.logBucket?.deleteInherited, is: true)
  }

  private static func providerTimes(_ leader: inout Leader) {
    let issuer = addIssuer(&leader)
    // This provider backdates its tokens by five minutes.
    var command = ExchangeTokenCommand(
      issuer: issuer, issuerVersion: 1, displayName: "joe@example.org", groups: ["group:sso/ops"],
      secretHash: secret("joe"))
    command.issued = leader.clock - .minutes(5)
    command.fetched = leader.clock
    leader.principal = "user:sso/joe"
    leader.expect(nil, .exchangeToken, bytes: command.encoded())
    leader.principal = "ann"
    for isLocked in [true, false] {
      leader.expectAccepted(
        .setLockOut, SetLockOutRequest(principal: "user:sso/joe", locked: isLocked))
    }
    leader.expect(
      nil, .setLockOut,
      bytes: SetLockOutRequest(principal: "address:eve@example.org", locked: true).encoded())
    let outcome = exchange(&leader, issuer: issuer, user: "eve@example.org", "eve")
    leader.check(outcome.isRefusal, is: true)

    let admins = Binding(principal: "group:sso/admins", role: .admin)
    leader.expectAccepted(.createBinding, CreateBindingRequest(binding: admins))
    exchange(&leader, issuer: issuer, user: "root", "root", groups: ["admins"])
    leader.principal = "user:sso/root"
    var request = CreateTokenRequest(
      token: Token(principal: "joined"), secretHash: secret("joined"))
    request.binding = Binding(principal: "joined", role: .worker)
    leader.expect(nil, .createToken, bytes: request.encoded())
    leader.expect(
      "signIn.lastingToken", .createBinding,
      CreateBindingRequest(binding: Binding(principal: "joined", role: .admin)))
    leader.principal = "ann"
    leader.expectAccepted(.revokeToken, RevokeTokenRequest(principal: "user:sso/root"))
  }

  private static func maskedDefinitions(_ leader: inout Leader) {
    leader.command("dumps") { $0.command = "dump --password=first" }
    leader.edit("dumps", "command") { $0.command = "dump --password=second" }
    guard var command = MaskAuditCommand((leader.query(.unmaskedAudit, []) ?? [])[...]) else {
      return leader.check(false)
    }
    command.mask { $0 }
    leader.propose(.maskAudit, command.encoded())
  }

  /// The handler of a module with its own operators acts only with their rights.
  private static func delegatedHandlers(_ leader: inout Leader) {
    let session = leader.worker(on: "h1", boot: "1")
    leader.command("trusted")
    leader.command("delegated") { $0.module = "mix" }
    let reports: [Change<Fail>] = [
      { $0.events = [EventDraft(name: "mix.done", source: "trusted")] },
      { ($0.outcome, $0.next) = (.snoozed, .hold(Hold(scope: .queue, span: .minutes(1)))) },
    ]
    var refusals: [Bool] = []
    for change in reports {
      guard let grant = leader.begin("delegated", on: session) else { return }
      refusals.append(leader.fail(grant, .failed, change).isRefusal)
    }
    leader.check(refusals[0], is: true)
    leader.check(leader.holdScopes, is: [.job])
  }
}

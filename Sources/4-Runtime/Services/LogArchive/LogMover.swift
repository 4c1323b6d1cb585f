internal import Curl
internal import GRPC
internal import Leader
internal import Logging
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Runs one `LogRound` after another while this node is the leader.
final class LogMover {
  /// An upload starts within 5 minutes of its round, and its signature expires after 15 more.
  private static let maxUploadDelay = TimeSpan.minutes(30)

  private let node: Node
  private let diagnosis: Diagnosis
  private let transfers: BucketTransfers
  private var isBusy = false
  private var lastProbe: Monotonic
  private var failingSince: Monotonic?
  private var nextHandover = Monotonic.zero
  /// The revision that becomes `settled` once it is `maxUploadDelay` old.
  private var mark: (revision: UInt64, time: Monotonic)?
  private var settled: UInt64 = 0

  init(_ node: Node, _ diagnosis: Diagnosis) {
    self.diagnosis = diagnosis
    (self.node, transfers, lastProbe) = (node, BucketTransfers(node, patience: 15), node.turn.now)
  }

  func startIfIdle() {
    guard !isBusy, node.isLeading, let round = node.readMachine({ LogRound($0) }) else { return }
    isBusy = true
    let (now, deadline) = (node.turn.now, ContinuousClock.now + .seconds(300))
    if mark.map({ now - $0.time >= Self.maxUploadDelay }) ?? true {
      (settled, mark) = (mark?.revision ?? 0, (round.archive.revision, now))
    }
    failingSince = round.isFailing ? failingSince ?? now : nil
    // The probes of a failing bucket write, so they slow down as the failure lasts.
    let pause = failingSince.map { min(max(3, (now - $0).microseconds / 10_000_000), 60) } ?? 60
    let probes = now - lastProbe >= .seconds(pause)
    if probes { lastProbe = now }
    if probes, round.isFailing, now >= nextHandover { handOverIfCutOff() }
    node.query(LogRound.survey(settled: settled), .stale, for: nil) { [self] answer in
      guard case .success(let survey) = answer.result else {
        isBusy = false
        return
      }
      node.runInBackground { [cluster = node.status().cluster.description] in
        var round = round
        let nonce = UInt64.random(in: 0...UInt64.max)
        return (round.begin(survey, cluster: cluster, probes: probes, nonce: nonce), round)
      } then: { [self] (command: Command?, round: LogRound) in
        submit(command) { self.transfer(round, before: deadline, continues: command != nil) }
      }
    }
  }

  /// Yields to a healthy voter that reaches the bucket, if this node does not.
  private func handOverIfCutOff() {
    diagnosis.survey { [self] findings, _ in
      let own = node.status()
      let fit = Findings.standIns(for: own.name, in: findings)
      let successor = own.members.first { $0.role == .voter && fit.contains($0.name) }
      guard let successor, node.isLeading, node.turn.now >= nextHandover else { return }
      nextHandover = node.turn.now + .minutes(10)
      node.logger.warning("handing over the leadership: this node cannot use the log bucket")
      node.transferLeadership(to: successor.id) { _ in }
    }
  }

  private func transfer(
    _ round: LogRound, before deadline: ContinuousClock.Instant, continues: Bool
  ) {
    let requests = round.transfers.map { transfer in
      let work: BucketTransfers.Work = { client in
        guard ContinuousClock.now < deadline else { throw BucketClient.Problem("it is too slow") }
        if let content = transfer.content { try client.put(transfer.object, content) }
        if transfer.deletes { try client.delete(transfer.object) }
        let onlyReads = transfer.content == nil && !transfer.deletes
        return onlyReads ? try client.expectMissing(transfer.object, strictly: false) : []
      }
      return (bucket: round.locations[transfer.bucket] ?? LogBucket(), work: work)
    }
    // Deletions run separately, because a failed upload cancels the requests after it.
    let count = round.transfers.count { $0.content != nil }
    transfers.run(Array(requests[..<count])) { [self] uploads in
      transfers.run(Array(requests[count...])) { [self] deletions in
        var round = round
        submit(round.finish(errors: (uploads + deletions).map(\.error))) { [self] in
          isBusy = false
          if continues { startIfIdle() }
        }
      }
    }
  }

  private func submit(_ command: Command?, then next: @escaping () -> Void) {
    guard let command else { return next() }
    node.submit(command, for: nil) {
      if case .success = $0.result { next() } else { self.isBusy = false }
    }
  }
}

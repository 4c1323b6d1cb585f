internal import Curl
internal import GRPC
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Runs one `LogRound` after another while this node is the leader.
final class LogMover {
  /// An upload starts within 5 minutes of its round, and its signature expires after 15 more.
  private static let maxUploadDelay = TimeSpan.minutes(30)

  private let node: Node
  private let transfers: BucketTransfers
  private var isBusy = false
  private var lastProbe: Monotonic
  /// The revision that becomes `settled` once it is `maxUploadDelay` old.
  private var mark: (revision: UInt64, time: Monotonic)?
  private var settled: UInt64 = 0

  init(_ node: Node) {
    (self.node, transfers, lastProbe) = (node, BucketTransfers(node, patience: 15), node.turn.now)
  }

  func startIfIdle() {
    guard !isBusy, node.isLeading, let round = node.readMachine({ LogRound($0) }) else { return }
    isBusy = true
    let (now, deadline) = (node.turn.now, ContinuousClock.now + .seconds(300))
    if mark.map({ now - $0.time >= Self.maxUploadDelay }) ?? true {
      (settled, mark) = (mark?.revision ?? 0, (round.archive.revision, now))
    }
    let probes = now - lastProbe >= .seconds(round.isFailing ? 3 : 60)
    if probes { lastProbe = now }
    node.query(LogRound.survey(settled: settled), .stale, for: nil) { [self] answer in
      guard case .success(let survey) = answer.result else {
        isBusy = false
        return
      }
      node.runInBackground { [cluster = node.status().cluster.description] in
        var round = round
        return (round.begin(survey, cluster: cluster, probes: probes), round)
      } then: { [self] (command: Command?, round: LogRound) in
        submit(command) { self.transfer(round, before: deadline, continues: command != nil) }
      }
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
        return []
      }
      return (bucket: round.locations[transfer.bucket] ?? LogBucket(), work: work)
    }
    // Deletions run separately, because a failed upload cancels the requests after it.
    let count = round.transfers.count { $0.content != nil }
    transfers.run(Array(requests[..<count])) { [self] uploads in
      transfers.run(Array(requests[count...])) { [self] deletions in
        var round = round
        let errors: [String?] = (uploads + deletions).map {
          if case .failure(let error) = $0 { error.message } else { nil }
        }
        submit(round.finish(errors: errors)) { [self] in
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

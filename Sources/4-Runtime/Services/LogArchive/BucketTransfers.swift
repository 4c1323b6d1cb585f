internal import Curl
internal import Messages
internal import Node
internal import Units

/// Runs requests to buckets on a limited number of threads, with the credentials that are stored now.
final class BucketTransfers {
  typealias Outcome = Result<Bytes, BucketClient.Problem>
  typealias Work = @Sendable (BucketClient) throws -> Bytes

  private let node: Node
  private let tasks: BackgroundTasks<[Outcome]>
  private let patience: Int

  init(_ node: Node, patience: Int) {
    (self.node, tasks, self.patience) = (node, BackgroundTasks(node), patience)
  }

  var isFull: Bool { tasks.count >= 64 }

  func run(_ requests: [(bucket: LogBucket, work: Work)], then done: @escaping ([Outcome]) -> Void)
  {
    var outcomes = [Outcome?](repeating: nil, count: requests.count)
    if requests.isEmpty { return done([]) }
    for (bucket, indexes) in Dictionary(grouping: requests.indices, by: { requests[$0].bucket }) {
      let secret = Result { () throws(Failure) in try node.openSecret(named: bucket.secret) }
        .mapError { BucketClient.Problem($0.message) }
      let lanes = min(8, (indexes.count + 3) / 4)
      for lane in Dictionary(grouping: indexes, by: { $0 % lanes }).values {
        tasks.start { [works = lane.map { requests[$0].work }, patience] in
          await Self.perform(works) {
            try BucketClient(
              url: bucket.url, region: bucket.region, credentials: secret.get(), patience: patience)
          }
        } then: { results in
          for (step, index) in lane.enumerated() { outcomes[index] = results.prefix(step + 1).last }
          if outcomes.allSatisfy({ $0 != nil }) { done(outcomes.compactMap { $0 }) }
        }
      }
    }
  }

  /// Stops at the first failure other than a lost object. That failure also stands for the remaining
  /// requests.
  private static func perform(
    _ works: [Work], connect: @escaping @Sendable () throws -> BucketClient
  ) async -> [Outcome] {
    await withCheckedContinuation { caller in
      let isStarted = TransferThread.start {
        var results: [Outcome] = []
        do {
          let client = try connect()
          for work in works {
            do {
              results.append(.success(try work(client)))
            } catch let problem as BucketClient.Problem where problem.isLoss {
              results.append(.failure(problem))
            }
          }
        } catch { results.append(.failure(error as? BucketClient.Problem ?? .init("\(error)"))) }
        caller.resume(returning: results)
      }
      if !isStarted { caller.resume(returning: [.failure(.init("cannot start a thread"))]) }
    }
  }
}

internal import Curl
internal import GRPC
internal import Messages
internal import NIOCore
internal import Node
internal import StateMachine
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

  /// Tests the current bucket for `doctor`. A problem is only advice, because other nodes stand in.
  func check(then done: @escaping (Finding?) -> Void) {
    let bucket = node.readMachine { $0.logBucket } ?? LogBucket()
    if bucket.url.isEmpty { return done(nil) }
    var done: Optional = done
    let remedy = "check the key, its rights, and this node's connection to the bucket"
    // libcurl's own timeouts do not end the wait for a name server.
    node.turn.eventLoop.assumeIsolated().scheduleTask(in: .seconds(2)) {
      done.take()?(.advice("the log bucket did not respond within 2 seconds", remedy))
    }
    run([(bucket, { @Sendable in try $0.expectMissing("probe-missing") })]) {
      let failed = $0[0].error.map { Finding.advice("the log bucket failed a test: \($0)", remedy) }
      done.take()?(failed ?? .good("the log bucket responds"))
    }
  }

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

  /// Stops at the first failure that concerns more than its object. That failure also stands for the
  /// remaining requests.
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
            } catch let problem as BucketClient.Problem where problem.concernsOneObject {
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

extension BucketTransfers.Outcome {
  var error: String? { if case .failure(let problem) = self { problem.message } else { nil } }
}

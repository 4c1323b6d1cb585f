internal import Curl
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Runs every query that reads logs. If the query asks for blocks from a bucket, they are fetched and
/// the query runs again, with all its checks.
final class LogReader {
  private static let maxCacheBytes = 64 << 20
  /// The beginning of the message about a block that cannot be fetched.
  static let unreadable = "cannot read the log object"

  private let node: Node
  private let transfers: BucketTransfers
  private var cache = (blocks: [ContentHash: Bytes](), bytes: 0)
  /// The number of `LogSearch` calls in progress.
  var searches = 0

  init(_ node: Node) { (self.node, transfers) = (node, BucketTransfers(node, patience: 3)) }

  func query(
    _ query: Query, _ freshness: Freshness, for call: NodeCall?,
    completion: @escaping NodeCompletion
  ) {
    var query = query
    query.logBlocks = query.logBlocks ?? cache.blocks
    node.query(query, freshness, for: call) { [self] answer in
      guard case .success(let bytes) = answer.result else { return completion(answer) }
      func finish(_ result: Result<Bytes, Failure>) {
        completion(.init(result, at: answer.position))
      }
      let blocks = LogBlock.wanted(by: bytes)
      guard !blocks.isEmpty else { return finish(.success(bytes.dropLast())) }
      guard !transfers.isFull else {
        let text = "this node is reading too many logs from the bucket: try again"
        return finish(
          .failure(Failure(.resourceExhausted, .quotaExceeded, text, retryAfter: .seconds(1))))
      }
      let locations = node.readMachine { $0.logLocations } ?? [:]
      transfers.run(blocks.map { (locations[$0.bucket] ?? LogBucket(), $0.fetch) }) {
        [self] outcomes in
        if cache.bytes > Self.maxCacheBytes { cache = ([:], 0) }
        for (block, outcome) in zip(blocks, outcomes) {
          do throws(BucketClient.Problem) {
            cache.blocks[block.hash] = try outcome.get()
          } catch {
            let failure = block.failure(error, in: locations[block.bucket])
            guard error.concernsOneObject, query.showsLosses else {
              return relay(query, for: error.kind == .lost ? nil : call, or: failure, finish)
            }
            // The substitute is not cached, because the object may be restored.
            query.logBlocks?[block.hash] = block.substitute(saying: failure.message)
            continue
          }
          cache.bytes += block.size
          query.logBlocks?[block.hash] = cache.blocks[block.hash]
        }
        self.query(query, .stale, for: call, completion: completion)
      }
    }
  }

  /// Asks the other members with the caller's credentials, because they may reach the bucket.
  private func relay(
    _ query: Query, for call: NodeCall?, or failure: Failure,
    _ finish: @escaping (Result<Bytes, Failure>) -> Void
  ) {
    var waiting = Set(node.status().members.map(\.id)).subtracting([node.id])
    let mayRelay = call?.requester.isForwarded == false && query.kind == .listLogs
    guard mayRelay, !waiting.isEmpty else { return finish(.failure(failure)) }
    let (method, end) = (Methods.ExecutionService.listLogs, node.turn.now + .seconds(4))
    for id in waiting {
      node.collect(from: id, method, query.body, for: call, limit: 1, deadline: end) { pages, _ in
        guard waiting.remove(id) != nil, !pages.isEmpty || waiting.isEmpty else { return }
        waiting = []
        finish(pages.first.map { .success($0) } ?? .failure(failure))
      }
    }
  }
}

extension Query {
  /// Whether a lost object becomes a system line, so that it does not hide the logs of the other parts.
  fileprivate var showsLosses: Bool {
    guard let request = try? ListLogsRequest(decoding: body) else { return false }
    return (kind == .jointLog || request.parts) && request.stream == .unspecified
  }
}

extension LogBlock {
  fileprivate func fetch(_ client: BucketClient) throws -> Bytes {
    try client.get(object, offset: offset, size: size, hash: hash)
  }

  /// The code is never UNAVAILABLE, because clients would keep trying other nodes in silence.
  fileprivate func failure(_ problem: BucketClient.Problem, in bucket: LogBucket?) -> Failure {
    let cause =
      bucket.map { "\($0.url): \(problem.message)" } ?? "its bucket, whose secret was deleted"
    let step =
      problem.kind == .lost
      ? "restore the object, if you have a copy" : "check the bucket and try again"
    return Failure(
      problem.kind == .lost ? .dataLoss : .failedPrecondition, .logUnavailable,
      "\(LogReader.unreadable) \(object) from \(cause); \(step)")
  }
}

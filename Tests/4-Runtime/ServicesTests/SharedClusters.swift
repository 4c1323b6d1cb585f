import Synchronization
import Testing

/// Keeps the clusters that the tests of a suite get from `ServiceCluster.shared`, and stops them
/// after the suite. The suite must be serialized.
struct SharedClusters: SuiteTrait, TestScoping {
  final class Pool: Sendable {
    let clustersBySize = Mutex<[Int: ServiceCluster]>([:])
    let users = Atomic(0)
  }

  @TaskLocal static var pool: Pool?

  func provideScope(
    for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
  ) async throws {
    let pool = Pool()
    try await Self.$pool.withValue(pool) { try await function() }
    for cluster in pool.clustersBySize.withLock({ Array($0.values) }) { try await cluster.stop() }
  }
}

extension Trait where Self == SharedClusters {
  static var sharesClusters: Self { SharedClusters() }
}

extension ServiceCluster {
  /// Connects to the suite's cluster of this size, with a job name and a queue that no other test
  /// uses. A test that injects a fault, or changes the members, the leader or the access rules,
  /// must start a cluster of its own instead.
  static func shared(_ count: Int = 3) async throws -> ServiceCluster {
    let pool = try #require(SharedClusters.pool, "the suite needs the trait .sharesClusters")
    var known = pool.clustersBySize.withLock { $0[count] }
    if known == nil { known = try await start(count) }
    let cluster = try #require(known)
    pool.clustersBySize.withLock { $0[count] = cluster }
    let number = pool.users.add(1, ordering: .relaxed).newValue
    return try await connect(to: cluster.nodes, on: cluster.host, as: "test-\(number)")
  }
}

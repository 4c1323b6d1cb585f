internal import Client
internal import GRPC
internal import Messages
internal import NIOCore
internal import Units

/// Polls every node for its view of the leader, and records the changes.
actor LeaderWatch {
  /// A change of leader. A node counts as the leader if it says so itself and a majority of the
  /// voters agrees. `leader` is nil if there is none.
  struct Change: Hashable, Sendable {
    var time: Monotonic
    var leader: String?
    var term: UInt64
  }

  private struct View {
    var leader = ""
    var term: UInt64 = 0
    /// The number of voters that the node knows.
    var voters: UInt32 = 0
    var isFresh = false
  }

  private let clients: [LabClient]
  private let names: [String]
  private let interval: TimeSpan
  private var views: [View]
  private(set) var changes: [Change] = []

  /// - Parameter interval: the time between two polls of one node.
  init(_ clients: [LabClient], names: [String], interval: TimeSpan) {
    self.clients = clients
    self.names = names
    self.interval = interval
    views = Array(repeating: View(), count: clients.count)
  }

  /// Polls until the task is cancelled.
  func run() async {
    await withTaskGroup(of: Void.self) { group in
      for index in clients.indices { group.addTask { await self.watch(index) } }
      for await _ in group {}
    }
  }

  private func watch(_ index: Int) async {
    while !Task.isCancelled {
      if let status = try? await clients[index].status(local: true, within: .milliseconds(300)) {
        views[index] = View(
          leader: status.leader, term: status.term, voters: status.voters, isFresh: true)
      } else {
        views[index].isFresh = false
      }
      updateLeader()
      try? await Task.sleep(for: .microseconds(interval.microseconds))
    }
  }

  func close() async { for client in clients { await client.client.close() } }

  /// The name of the current leader.
  var leader: String? { changes.last?.leader }
  var term: UInt64 { changes.last?.term ?? 0 }

  private func updateLeader() {
    var found: (leader: String, term: UInt64)?
    for (index, view) in views.enumerated() where view.isFresh && view.leader == names[index] {
      let followers = views.count { $0.isFresh && $0.leader == view.leader && $0.term == view.term }
      if followers > Int(view.voters) / 2, view.term > found?.term ?? 0 {
        found = (view.leader, view.term)
      }
    }
    if changes.last?.leader != found?.leader || (found != nil && changes.last?.term != found?.term)
    {
      changes.append(
        Change(time: System.now, leader: found?.leader, term: found?.term ?? term))
    }
  }
}

import Client
import GRPC
import NIOCore
import Synchronization

/// A pool of connections to the node, for a limited number of concurrent calls. It uses as few
/// connections as the node's limits per connection allow, and opens each when it is first needed.
final class NodeConnections: Sendable {
  /// A reservation for one call, which lasts until this object is released.
  final class Slot: Sendable {
    let client: Client
    private let owner: NodeConnections
    private let place: Int

    fileprivate init(_ owner: NodeConnections, _ index: Int) {
      client = owner.clients[index]
      self.owner = owner
      self.place = index
    }

    deinit { owner.room.withLock { $0[place] += 1 } }
  }

  private let clients: [Client]
  private let room: Mutex<[Int]>

  init(
    to node: Address, _ options: ClientOptions, calls: Int, each: Int, on loop: any EventLoop
  ) async throws {
    let shares = stride(from: 0, to: calls, by: each).map { min(each, calls - $0) }
    var clients: [Client] = []
    for _ in shares {
      clients.append(try await Client.connect(to: [node], options: options, on: loop))
    }
    self.clients = clients
    room = Mutex(shares)
  }

  /// Reserves a slot, or returns nil if all slots are taken.
  func take() -> Slot? {
    let index = room.withLock { room -> Int? in
      guard let index = room.firstIndex(where: { $0 > 0 }) else { return nil }
      room[index] -= 1
      return index
    }
    return index.map { Slot(self, $0) }
  }

  func close() async { for client in clients { await client.close() } }
}

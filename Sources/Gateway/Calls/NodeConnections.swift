import Client
import GRPC
import NIOCore
import Synchronization
import Units

/// A bounded number of calls, spread over as few connections to the node as its limits for one
/// connection allow. A connection is opened when it is first needed.
final class NodeConnections: Sendable {
  /// The right to one call, until the object is released.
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

  /// Nil if all slots are taken.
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

import GRPC
import NIOCore
import Units

/// A node that speaks TLS only. It closes the connections of a node in plain text without a word,
/// which therefore has to find out by itself why.
enum TLSOnlyNode {
  static func sentence(about address: Address) -> String {
    "\(address) speaks TLS only: start this node with its certificates (--tls-directory)"
  }

  /// Finds out whether the node at `address` speaks TLS. `completion` is called later, on the loop.
  static func find(at address: Address, _ turn: Turn, completion: @escaping (Bool) -> Void) {
    TLSProbe.certificates(of: address, on: turn.eventLoop, within: .seconds(1)).assumeIsolated()
      .whenComplete { result in
        switch result {
        case .success: completion(true)
        case .failure: completion(false)
        }
      }
  }
}

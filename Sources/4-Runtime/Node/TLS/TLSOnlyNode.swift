import GRPC
import NIOCore
import Units

/// Detects a peer that only accepts TLS. Such a peer closes plaintext connections without giving a
/// reason, so the connecting node has to find the cause itself.
enum TLSOnlyNode {
  static func sentence(about address: Address) -> String {
    """
    \(address) only accepts TLS connections: start this node with its certificates \
    (--tls-directory)
    """
  }

  /// Checks whether the node at `address` accepts TLS. `completion` is called later, on the event
  /// loop.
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

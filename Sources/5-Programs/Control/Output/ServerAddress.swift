internal import GRPC

/// Checks addresses that nodes advertise to each other.
package enum ServerAddress {
  package static func isMalformed(_ text: String) -> Bool {
    Address(text).map { $0.port == 0 } ?? true
  }
}

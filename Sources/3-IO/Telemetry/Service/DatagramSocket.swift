import Glibc
import Units

/// Sends datagrams to a local socket. The socket is not connected, so the receiver may restart at
/// any time.
final class DatagramSocket: Sendable {
  static let atOnce = Int32(MSG_DONTWAIT) | Int32(MSG_NOSIGNAL)

  private let descriptor: Int32
  private let address: Bytes

  /// Returns nil if `name` is not a valid address or no file descriptor is available.
  init?(to name: String) {
    guard let address = DatagramSocket.address(name) else { return nil }
    let descriptor = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    guard descriptor >= 0 else { return nil }
    self.address = address
    self.descriptor = descriptor
    // Requests a buffer for bursts. The kernel caps it at its own limit.
    var size: Int32 = 8 << 20
    _ = unsafe setsockopt(descriptor, SOL_SOCKET, SO_SNDBUF, &size, 4)
    var patience = timeval(tv_sec: 5, tv_usec: 0)
    _ = unsafe setsockopt(
      descriptor, SOL_SOCKET, SO_SNDTIMEO, &patience, socklen_t(MemoryLayout<timeval>.size))
  }

  deinit { close(descriptor) }

  /// A `sockaddr_un` for an absolute path, or for `@name` in the abstract namespace, where the length
  /// of the address ends the name (unix(7)).
  static func address(_ name: String) -> Bytes? {
    let family = unsafe withUnsafeBytes(of: sa_family_t(AF_UNIX)) { unsafe Bytes($0) }
    let text = Bytes(name.utf8)
    guard (2...107).contains(text.count) else { return nil }
    switch text[0] {
    case UInt8(ascii: "/"): return family + text + [0]
    case UInt8(ascii: "@"): return family + [0] + text.dropFirst()
    default: return nil
    }
  }

  /// Returns whether the receiver's queue accepted the datagram.
  ///
  /// - Parameter waits: whether to wait up to five seconds if the queue is full.
  @discardableResult
  func send(_ datagram: Bytes, waits: Bool = false) -> Bool {
    let flags = waits ? Int32(MSG_NOSIGNAL) : DatagramSocket.atOnce
    // Only the kernel reads the address, and only within the given length.
    return unsafe address.withUnsafeBytes { address in
      unsafe sendto(
        descriptor, datagram, datagram.count, flags,
        address.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t(address.count)) >= 0
    }
  }
}

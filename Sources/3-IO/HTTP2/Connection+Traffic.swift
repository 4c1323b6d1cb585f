internal import Glibc
internal import NIOCore

extension Connection {
  /// Reads the socket's TCP counters, or returns nil if the socket is closed. An upload that has
  /// advanced since the last call postpones the keepalive ping, which would only wait behind it.
  public final func measureTraffic() -> (acknowledged: UInt64, received: UInt64, isSending: Bool)? {
    guard let socket = context?.channel as? any SocketOptionProvider else { return nil }
    // Glibc's `tcp_info` ends before these counters, so the struct of linux/tcp.h is read as words.
    // On the event loop, the future is already complete.
    var info = SIMD32<UInt64>.zero
    socket.unsafeGetSocketOption(level: .tcp, name: NIOBSDSocket.Option(rawValue: TCP_INFO))
      .assumeIsolated().whenSuccess { (words: SIMD32<UInt64>) in info = words }
    let (acknowledged, received) = (info[15], info[16])
    let (segmentsInFlight, unsentBytes) = (info[3] & 0xFFFF_FFFF, info[18] & 0xFFFF_FFFF)
    let isSending = segmentsInFlight > 1 || unsentBytes > 0
    if isSending, acknowledged > lastAcknowledged { (lastRead, lastProgress) = (now, now) }
    lastAcknowledged = acknowledged
    return (acknowledged, received, isSending)
  }
}

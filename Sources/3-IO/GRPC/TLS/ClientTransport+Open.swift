internal import Certificates
internal import HTTP2
internal import NIOCore
internal import NIOSSL
internal import Units

/// Attaches a client connection to a socket, using TLS, checksums or neither.
extension ClientTransport {
  func open(
    _ channel: any Channel, to address: Address, _ options: ClientOptions, inPlaintext: Bool
  ) throws {
    guard
      case .tls(let credentials, expects: let expected, orPlaintext: _) = options.security,
      !inPlaintext
    else {
      if options.usesChecksums {
        extraHeaders = ChecksummedFrames.extraHeaders
        try channel.pipeline.syncOperations.addHandler(ChecksummedFrames(isServer: false))
      }
      return try attach(to: channel)
    }
    let contexts = credentials.contexts
    // A server accepts larger headers from a client with a node certificate.
    if contexts.set.own?.node != nil { extraHeaders = ChecksummedFrames.extraHeaders }
    let peer = TLSPeer(
      server: TLSPeer.Server(address: address, expected: expected),
      authorities: contexts.set.authorities, nodeKeys: credentials.nodeKeys)
    let gate = TLSGate(peer, for: self)
    let tls = try gate.verification.clientHandler(contexts.client, serverName: address.serverName)
    // NIOSSL begins the handshake as soon as it is added, so the handlers above it come first.
    try attach(to: channel)
    let handlers: [any ChannelHandler] = [FirstAnswer(from: address), tls, gate]
    try channel.pipeline.syncOperations.addHandlers(
      handlers, position: ChannelPipeline.SynchronousOperations.Position.first)
  }
}

extension Address {
  /// The host name for TLS server name indication, or nil if the host is an IP address or not a
  /// valid name (RFC 6066, section 3).
  var serverName: String? {
    let isAddress = host.contains(":") || (try? SocketAddress(ipAddress: host, port: port)) != nil
    return isAddress || !(1...255).contains(host.utf8.count) || host.containsNUL ? nil : host
  }
}

internal import Certificates
package import GRPC
internal import Messages
internal import NIOCore
internal import NIOPosix
internal import Units

extension Address {
  /// Whether a node of the cluster runs at this address. The question needs no credentials and contains
  /// no secret, so it accepts whichever CA the server presents. A node that presents none counts too.
  package func isNode(of cluster: String) async -> Bool {
    let loop = MultiThreadedEventLoopGroup.singleton.any()
    guard await [self].isAnyListening(on: loop) else { return false }
    var options = ClientOptions()
    if let chain = await [self].firstCertificates(on: loop) {
      guard let last = chain.last, last.isAuthority,
        let credentials = try? TLSCredentials(CertificateSet(trusting: last), minimum: .v12)
      else { return chain.first?.node != nil }
      options.security = .tls(credentials, expects: .node(nil), orPlaintext: false)
    }
    let answer = loop.makePromise(of: String?.self)
    loop.execute { [options] in
      let connection = ClientConnection(
        turn: Turn(eventLoop: loop), address: self, options: options)
      connection.connect()
      connection.identify(within: .seconds(3), isProbe: false) {
        connection.close()
        answer.succeed($0?.cluster)
      }
    }
    return (try? await answer.futureResult.get()) == cluster
  }
}

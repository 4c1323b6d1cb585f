package import Certificates
package import GRPC
package import NIOCore
internal import NIOPosix
internal import SystemClock
package import Units

extension ClientOptions {
  /// Adds the token and the CA of the saved login, if any, for the cluster at these addresses. The
  /// connections then use TLS, so the token reaches only a server that has proved that CA.
  package mutating func useSavedLogin(
    for addresses: [Address], in logins: Logins? = .ofUser, on loop: any EventLoop
  ) async throws(CertificateProblem) {
    // A job must not act as the person whose home it has. There, this variable holds a number.
    guard ClientOptions.environmentVariable("CARILLON_TOKEN").flatMap({ UInt64($0) }) == nil,
      let saved = try logins?.read(), !saved.isEmpty
    else { return }
    // Several clusters can share an outside CA.
    let ranked = saved.filter { $0.overlaps(addresses) } + saved.filter { !$0.overlaps(addresses) }
    if case .tls(let credentials, _, _) = security {
      // A user who passes a certificate wants to authenticate with it, but a token would take precedence.
      guard credentials.current.own == nil, token == nil else { return }
      let keys = credentials.current.authorities.map(\.keyHash)
      // The second kind was saved before its cluster had TLS.
      token =
        (ranked.first { $0.authorities.contains { keys.contains($0.keyHash) } }
        ?? ranked.first { $0.authority == nil && $0.covers(addresses) })?.token
      return
    }
    guard let login = await Self.login(among: ranked, at: addresses, on: loop) else { return }
    if let authority = login.authority {
      let set = try CertificateSet(
        reading: CertificateFiles(authority: authority), at: WallClock.now, node: nil)
      security = .tls(try TLSCredentials(set), expects: .host, orPlaintext: false)
    }
    try setToken(token ?? login.token, for: addresses)
  }

  private static func login(among ranked: [Login], at addresses: [Address], on loop: any EventLoop)
    async -> Login?
  {
    let plain = ranked.first { $0.authority == nil && $0.covers(addresses) }
    guard ranked.contains(where: { $0.authority != nil }) else { return plain }
    let near = ranked.filter { $0.authority != nil && $0.overlaps(addresses) }
    // On loopback, one cluster often follows another at the same address.
    if near.count == 1, !addresses.contains(where: \.isLoopback) { return near[0] }
    var chain = await addresses.firstCertificates(on: loop)
    if chain == nil {
      guard await addresses.isAnyListening(on: loop) else { return near.first ?? plain }
      // The node may have begun to listen only just now, or have been too busy for the handshake.
      chain = await addresses.firstCertificates(on: loop)
    }
    guard let chain else { return plain }
    return ranked.first { login in
      login.authorities.contains { authority in chain.contains { $0.isIssued(by: authority) } }
    }
  }
}

extension Login {
  var authorities: [ParsedCertificate] {
    authority.flatMap { try? ParsedCertificate.all(inPEM: FileSystem.read($0), of: $0) } ?? []
  }
}

extension [Address] {
  private static let probeLimit = TimeSpan.seconds(3)

  /// Returns the certificates of the first server that completes a TLS handshake. They are not verified.
  package func firstCertificates(on loop: any EventLoop) async -> [ParsedCertificate]? {
    await first(on: loop) { TLSProbe.certificates(of: $0, on: loop, within: Self.probeLimit) }
  }

  package func isAnyListening(on loop: any EventLoop) async -> Bool {
    await first(on: loop) { address in
      ClientBootstrap(group: loop).connectTimeout(.microseconds(Self.probeLimit.microseconds))
        .connect(host: address.host, port: address.port).map { $0.close(promise: nil) }
    } != nil
  }

  /// Waits for a cluster that is just being started, whose founder saves its login before it listens.
  package func waitUntilListening(for limit: TimeSpan, on loop: any EventLoop) async -> Bool {
    let end = ContinuousClock.now + .microseconds(limit.microseconds)
    while await !isAnyListening(on: loop) {
      guard ContinuousClock.now < end, (try? await Task.sleep(for: .milliseconds(50))) != nil else {
        return false
      }
    }
    return true
  }

  /// Tries the next address when one has failed or is slow. A healthy cluster gets one connection.
  private func first<Value: Sendable>(
    on loop: any EventLoop, _ attempt: @escaping @Sendable (Address) -> EventLoopFuture<Value>
  ) async -> Value? {
    let winner = loop.makePromise(of: Value?.self)
    var turn = loop.makeSucceededVoidFuture()
    var all: [EventLoopFuture<Void>] = []
    for address in self {
      let next = loop.makePromise(of: Void.self)
      winner.futureResult.whenComplete { _ in next.fail(CancellationError()) }
      all.append(
        turn.flatMap {
          loop.scheduleTask(in: .milliseconds(250)) { next.succeed() }
          return attempt(address).map { winner.succeed($0) }.recover { _ in next.succeed() }
        })
      turn = next.futureResult
    }
    EventLoopFuture.whenAllComplete(all, on: loop).whenComplete { _ in winner.succeed(nil) }
    return try? await winner.futureResult.get()
  }
}

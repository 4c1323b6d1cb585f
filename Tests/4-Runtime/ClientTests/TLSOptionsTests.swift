import Certificates
import GRPC
import NIOCore
import NIOPosix
import NetworkTestKit
import Testing
import Units

@testable import Client

/// How a client finds its certificates, and calls over TLS with them.
@Suite struct TLSOptionsTests {
  private static func options(
    authority: String? = nil, certificate: String? = nil, key: String? = nil,
    _ variables: [String: String] = [:]
  ) throws -> ClientOptions {
    try ClientOptions.reading(
      authority: authority, certificate: certificate, key: key, environment: { variables[$0] })
  }

  private static func credentials(_ options: ClientOptions) -> TLSCredentials? {
    guard case .tls(let credentials, expects: .host, orPlaintext: false) = options.security else {
      return nil
    }
    return credentials
  }

  @Test func withoutAnAuthorityConnectionsAreInPlainText() throws {
    #expect(TLSOptionsTests.credentials(try TLSOptionsTests.options()) == nil)
    let empty = ["CARILLON_TLS_AUTHORITY": "", "CARILLON_TLS_CERTIFICATE": ""]
    #expect(TLSOptionsTests.credentials(try TLSOptionsTests.options(empty)) == nil)
  }

  @Test func argumentOverridesTheEnvironment() throws {
    let certificates = try TestCertificates(nodes: ["n1"], clients: ["alice", "bob"])
    let (alice, bob) = (certificates.files("alice"), certificates.files("bob"))
    let variables = [
      "CARILLON_TLS_AUTHORITY": alice.authority,
      "CARILLON_TLS_CERTIFICATE": try #require(alice.certificate),
      "CARILLON_TLS_KEY": try #require(alice.key),
    ]
    func name(_ options: ClientOptions) -> String? {
      TLSOptionsTests.credentials(options)?.current.own?.commonName
    }
    #expect(name(try TLSOptionsTests.options(variables)) == "alice")
    let overridden = try TLSOptionsTests.options(
      certificate: bob.certificate, key: bob.key, variables)
    #expect(name(overridden) == "bob")
    #expect(throws: CertificateProblem.self) {
      try TLSOptionsTests.options(authority: "/no/such/file", variables)
    }
  }

  /// Each of these would otherwise mean plain text, or a client without its certificate.
  @Test func incompleteOptionsAreRefused() throws {
    let certificates = try TestCertificates(nodes: ["n1"], clients: ["alice"])
    let files = certificates.files("alice")
    func problem(
      _ authority: String?, _ certificate: String?, _ key: String?
    ) throws -> CertificateProblem {
      try #require(throws: CertificateProblem.self) {
        try TLSOptionsTests.options(authority: authority, certificate: certificate, key: key)
      }
    }
    #expect(try problem("", nil, nil).sentence == "--tls-authority is empty")
    #expect(
      try problem(nil, files.certificate, files.key).hint?.contains("--tls-authority") == true)
    #expect(try problem(files.authority, files.certificate, nil).sentence.contains("its key"))
    #expect(try problem(files.authority, nil, files.key).sentence.contains("its certificate"))
  }

  // MARK: Calls

  /// Calls `body` with a server that has the certificate of n1, or speaks plain text.
  private static func withServer(
    _ certificates: TestCertificates, inPlaintext: Bool = false,
    _ body: (Address, any EventLoop) async throws -> Void
  ) async throws {
    let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    let loop = group.next()
    let credentials = try TLSCredentials(try certificates.set("n1"))
    let server = try await loop.submit {
      var router = Router()
      router.unary("/t.T/Do") { _, call in call.respond([call.isEncrypted ? 1 : 0]) }
      var options = ServerOptions()
      if !inPlaintext { options.security = .tls(credentials, alsoPlaintext: false) }
      return NIOLoopBound(
        Server(turn: Turn(eventLoop: loop), router: router, options: options), eventLoop: loop)
    }.get()
    let address = try await loop.flatSubmit {
      server.value.listen(Address(host: "127.0.0.1", port: 0))
    }.get()
    try await body(address, loop)
    try await loop.flatSubmit { server.value.close() }.get()
    try await group.shutdownGracefully()
  }

  @Test func clientCallsAServerThatItsAuthorityVouchesFor() async throws {
    let certificates = try TestCertificates(nodes: ["n1"], clients: ["alice"])
    let alice = certificates.files("alice")
    try await TLSOptionsTests.withServer(certificates) { address, loop in
      let own: [(String?, String?)] = [(nil, nil), (alice.certificate, alice.key)]
      for (certificate, key) in own {
        let options = try TLSOptionsTests.options(
          authority: alice.authority, certificate: certificate, key: key)
        let client = try await Client.connect(to: [address], options: options, on: loop)
        #expect(try await client.unary("/t.T/Do", []).message == [1])
        await client.close()
      }
    }
  }

  /// Why a call to these addresses fails.
  private static func failure(
    at addresses: [Address], _ options: ClientOptions, on loop: any EventLoop
  ) async throws -> CallError? {
    let client = try await Client.connect(to: addresses, options: options, on: loop)
    var failure: CallError?
    do throws(CallError) {
      _ = try await client.unary("/t.T/Do", [])
    } catch {
      failure = error
    }
    await client.close()
    return failure
  }

  @Test func clientSendsNothingToAServerThatItDoesNotTrust() async throws {
    let certificates = try TestCertificates(nodes: ["n1"])
    let others = try TestCertificates(nodes: ["n1"])
    try await TLSOptionsTests.withServer(certificates) { address, loop in
      let options = try TLSOptionsTests.options(authority: others.files("n1").authority)
      let error = try #require(
        try await TLSOptionsTests.failure(at: [address], options, on: loop))
      #expect(!error.isFromServer && error.status.code == .unavailable)
      #expect(error.status.message.contains("not a trusted certificate authority"), "\(error)")
      // Another attempt would end in the same way.
      #expect(error.attempts == 1)
    }
  }

  @Test func finalRefusalIsNotRetried() async throws {
    let certificates = try TestCertificates(nodes: ["n1"])
    let options = try TLSOptionsTests.options(authority: certificates.files("n1").authority)
    try await TLSOptionsTests.withServer(certificates) { address, loop in
      let error = try #require(
        try await TLSOptionsTests.failure(at: [address, address], ClientOptions(), on: loop))
      // Each address is tried once.
      #expect(error.status.message.contains("only accepts TLS") && error.attempts == 2, "\(error)")
    }
    try await TLSOptionsTests.withServer(certificates, inPlaintext: true) { address, loop in
      let error = try #require(try await TLSOptionsTests.failure(at: [address], options, on: loop))
      #expect(error.status.message.contains("does not support TLS"), "\(error)")
      // The server only closes the connection, so there are some more attempts. In the two seconds
      // for other failures there would be a dozen.
      #expect(error.attempts < 9)
    }
  }
}

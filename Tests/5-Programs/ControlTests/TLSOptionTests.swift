import ArgumentParser
import Certificates
import Foundation
import GRPC
import TestKit
import Testing

@testable import Client
@testable import Control
@testable import ControlMain

/// The options for TLS, wherever they stand, and what is said when TLS fails.
@Suite struct TLSOptionTests {
  @Test(
    arguments: [
      (
        ["--tls-authority", "a.pem", "status"], ["status", "--tls-authority", "a.pem"]
      ),
      (["-o", "json", "cert", "show", "pki"], ["cert", "show", "pki", "-o", "json"]),
      (["cert", "-o", "json", "show", "pki"], ["cert", "show", "pki", "-o", "json"]),
      (
        ["--tls-key=k", "job", "--tls-certificate=c", "list"],
        ["job", "list", "--tls-key=k", "--tls-certificate=c"]
      ),
      // A command's name as a value, and as an argument.
      (["--endpoint", "job", "status"], ["status", "--endpoint", "job"]),
      (["-o", "json", "job", "get", "list"], ["job", "get", "list", "-o", "json"]),
      (
        ["--tls-key", "k", "job", "get", "--", "-x"], ["job", "get", "--tls-key", "k", "--", "-x"]
      ),
      (["--tls-key"], ["--tls-key"]), (["nope", "-o", "json"], ["nope", "-o", "json"]),
    ] as [([String], [String])])
  func globalOptionsMayStandAnywhere(_ typed: [String], _ moved: [String]) {
    #expect(Control.movingGlobalOptionsLast(typed) == moved)
  }

  @Test func everyGlobalOptionMayPrecedeTheCommand() {
    let words = GlobalOptions.helpMessage().matches(of: /--[a-z][a-z-]+/).map { String($0.output) }
    let options = Set(words).subtracting(["--help"])
    #expect(options.count == 7)
    #expect(options.isSubset(of: GlobalOptions.names))
  }

  // MARK: The context file

  private static func context(_ json: String, in folder: TemporaryDirectory) throws -> Context {
    let path = folder.path + "/context.json"
    try json.write(toFile: path, atomically: true, encoding: .utf8)
    return try #require(try Context.read(path))
  }

  @Test func authorityIsFoundBesideTheContextFile() async throws {
    let folder = try TemporaryDirectory()
    let pki = folder.path + "/pki"
    #expect(await Control.run(["cert", "init", pki, "--node", "n1=127.0.0.1"]) == 0)
    let context = try TLSOptionTests.context(
      #"{"endpoints": ["127.0.0.1:7601"], "authority": "pki/authority.pem"}"#, in: folder)
    #expect(context.authority == pki + "/authority.pem")
    let options = try await context.clientOptions(try GlobalOptions.parse([]))
    guard case .tls(let credentials, expects: .host, orPlaintext: false) = options.security else {
      Issue.record("\(options.security)")
      return
    }
    #expect(credentials.current.own == nil && credentials.current.authorities.count == 1)
  }

  @Test func spacesWithinAnAddressAreNotLeftOut() throws {
    let context = try Context.parse([" 10.0.0.1:7600, n2:7600 "], origin: "--endpoint")
    #expect(context.addresses.map(\.description) == ["10.0.0.1:7600", "n2:7600"])
    for text in ["host name:7600", "n1:7600 n2:7600", "n1:76 00"] {
      let problem = try #require(throws: Problem.self) {
        try Context.parse([text], origin: "--endpoint")
      }
      #expect(problem.message == "invalid address '\(text)' in --endpoint")
    }
  }

  @Test func errorNamesTheContextFileWhoseAuthorityIsGone() async throws {
    let folder = try TemporaryDirectory()
    let context = try TLSOptionTests.context(
      #"{"endpoints": ["127.0.0.1:7601"], "authority": "gone.pem"}"#, in: folder)
    let flags = try GlobalOptions.parse([])
    let problem = try await #require(throws: Problem.self) {
      try await context.clientOptions(flags)
    }
    #expect(problem.message.hasPrefix(folder.path + "/gone.pem cannot be read"))
    #expect(problem.hint?.contains(folder.path + "/context.json") == true)
    #expect(problem.status == .usage)
  }

  @Test func contextFileNeedNotNameAnAuthority() throws {
    let folder = try TemporaryDirectory()
    for rest in ["", #", "authority": null"#] {
      let context = try TLSOptionTests.context(
        #"{"endpoints": ["127.0.0.1:7601"]"# + rest + "}", in: folder)
      #expect(context.authority == nil)
    }
    for wrong in ["\"\"", "7", "[]"] {
      let problem = try #require(throws: Problem.self) {
        try TLSOptionTests.context(
          #"{"endpoints": ["127.0.0.1:7601"], "authority": "# + wrong + "}", in: folder)
      }
      #expect(problem.message.hasSuffix("context.json must be a file name"))
    }
  }

  @Test(
    arguments: [
      (["--tls-authority", "/no/such/file"], 64), (["--tls-authority", ""], 64),
      (["--tls-certificate", "c.pem", "--tls-key", "k.pem"], 64),
    ] as [([String], Int32)])
  func wrongOptionIsAUsageError(_ options: [String], _ status: Int32) async {
    #expect(await Control.run(["status", "--endpoint", "127.0.0.1:1"] + options) == status)
  }

  // MARK: Failures

  private static func problem(
    _ message: String, rejection: TLSRejection? = nil, isFromServer: Bool = false
  ) throws -> Problem {
    let address = try #require(Address("10.0.0.9:7600"))
    var status = Status(.unavailable, message)
    status.tlsRejection = rejection
    let error = CallError(
      status: status, address: address, attempts: 3, isFromServer: isFromServer,
      trailers: Metadata())
    return Problem(error, Context(addresses: [address], origin: "--endpoint"))
  }

  @Test(
    arguments: [
      (.misconfigured, "10.0.0.9:7600 is not trusted", "10.0.0.9:7600 is not trusted", false),
      (.misconfigured, "this node requires TLS", "10.0.0.9:7600: this node requires TLS", false),
      (.unanswered, "10.0.0.9:7600 lacks TLS", "10.0.0.9:7600 lacks TLS", false),
      (.transient, "TLS with 10.0.0.9:7600 failed", "TLS with 10.0.0.9:7600 failed", true),
    ] as [(TLSRejection.Kind, String, String, Bool)])
  func failureOfTLSIsToldFromSilence(
    _ kind: TLSRejection.Kind, _ why: String, _ expected: String, _ isTransient: Bool
  ) throws {
    let problem = try TLSOptionTests.problem(
      "10.0.0.9:7600: cannot connect: \(why)", rejection: TLSRejection(kind, why))
    #expect(problem.message == expected)
    #expect(problem.status == .unavailable)
    #expect(problem.isTransient == isTransient)
  }

  @Test func refusedConnectionIsNoFailureOfTLS() throws {
    let problem = try TLSOptionTests.problem("10.0.0.9:7600: cannot connect: connection refused")
    #expect(problem.message.hasPrefix("cannot reach the cluster at 10.0.0.9:7600"))
    #expect(problem.status == .noLeader && problem.isTransient)
    // A server may say anything.
    let answer = try TLSOptionTests.problem("cannot connect: no certificate", isFromServer: true)
    #expect(answer.message == "cannot connect: no certificate")
  }
}

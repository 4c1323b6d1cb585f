import ArgumentParser
import Client
import GRPC
import Glibc
import TestKit
import Testing
import Units

@testable import Control

@Suite struct LoginsTests {
  @Test func tokenGoesOnlyToItsOwnClusterAndOnlyItsOwnerReadsIt() async throws {
    let directory = try TemporaryDirectory()
    let logins = Logins(directory: directory.path + "/.config/carillon")
    func addresses(_ ports: [Int]) -> [Address] {
      ports.map { Address(host: "127.0.0.1", port: $0) }
    }
    let tokens = (0..<3).map { _ in NewToken().token }
    for (token, ports) in zip(tokens, [[1, 9], [3], [1, 2]]) {
      _ = unsafe chmod(logins.path, 0o644)
      try logins.add(token, for: addresses(ports), authorities: nil)
    }
    for (ports, token) in [([2], tokens[2]), ([3], tokens[1]), ([1, 3], nil), ([9], nil)] {
      let context = Context(addresses: addresses(ports), origin: "")
      #expect(
        try await context.clientOptions(GlobalOptions.parse([]), logins: logins).token == token)
    }
    var file = stat()
    let result = unsafe stat(logins.path, &file)
    #expect(result == 0 && file.st_mode & 0o777 == 0o600)
  }

  @Test func valueOfAFilterStaysOneValue() {
    #expect(FilterText.term("a", #"x" AND b = "\"#) == #"a = "x\" AND b = \"\\""#)
  }
}

import Foundation
import GRPC
import Messages
import TestKit
import Testing

@testable import Client

/// Runs the cases that the Python and Node.js libraries run too.
@Suite struct SharedAddressTests {
  @Test func addressesFollowTheSharedRules() throws {
    let path = Repository.path("Tests/InteropTests/library/addresses.txt")
    let lines = try String(contentsOfFile: path, encoding: .utf8).split(separator: "\n")
    let codes: [String: Status.Code] = [
      "UNAVAILABLE": .unavailable, "UNIMPLEMENTED": .unimplemented,
      "UNAUTHENTICATED": .unauthenticated,
    ]
    let given = [Address(host: "given", port: 1)]
    var book = AddressBook(given: given)
    var ids: [String: String] = [:]
    var warnings: [String] = []
    var name = ""
    #expect(lines.count { $0.hasPrefix("case ") } > 10)
    for line in lines where !line.hasPrefix("#") {
      let words = line.split(separator: " ").map(String.init)
      let (verb, rest) = (words[0], Array(words.dropFirst()))
      let comment: Comment = "\(name): \(line)"
      let index = book.addresses.firstIndex { $0.host == rest.first } ?? -1
      switch verb {
      case "id": ids[rest[0]] = rest[1]
      case "case":
        (book, warnings, name) = (AddressBook(given: given), [], String(line))
        book.onWarning = { warnings.append($0) }
      case "healthy", "unhealthy":
        let response = Endpoints(
          cluster: try #require(ids[rest[1]]), addresses: rest.dropFirst(2).map { $0 + ":1" },
          healthy: verb == "healthy")
        book.record(response, from: index)
      case "proves", "rejects":
        let isAccepted = book.identify(try #require(ids[rest[1]]), at: index)
        #expect(isAccepted == (verb == "proves"), comment)
      case "fails", "refuses":
        book.record(try #require(codes[rest[1]]), from: index, isProof: verb == "refuses")
      case "usable":
        let usable = book.addresses.indices.filter(book.isUsable).map { book.addresses[$0].host }
        #expect(usable == rest, comment)
      case "learned": #expect(book.learned.map(\.host) == rest, comment)
      case "logs":
        let matches = warnings.map { $0.contains(rest.joined(separator: " ")) }
        #expect(matches == (rest.isEmpty ? [] : [true]), comment)
        warnings = []
      default: Issue.record(comment)
      }
    }
  }
}

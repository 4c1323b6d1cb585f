import Client
import GRPC
import Sandbox
import TestKit
import Testing

@testable import Worker

@Suite struct MemberFileTests {
  private let given = [Address(host: "a", port: 1), Address(host: "b", port: 1)]
  private let members = KnownMembers(cluster: "own", addresses: [Address(host: "fd::1", port: 76)])

  @Test func membersOnlyApplyToTheSameEndpoints() throws {
    let directory = try TemporaryDirectory()
    try MemberFile(directory: directory.path, given: given).write(members)
    #expect(MemberFile(directory: directory.path, given: given.reversed()).read() == members)
    #expect(MemberFile(directory: directory.path, given: [given[0]]).read() == nil)
  }

  @Test(arguments: ["", "\0\0", "endpoints a:1,b:1\n", "endpoints a:1,b:1\ncluster c\nmember x:7"])
  func damagedFileIsIgnoredAndReplaced(text: String) throws {
    let directory = try TemporaryDirectory()
    defer { withExtendedLifetime(directory) {} }
    let file = MemberFile(directory: directory.path, given: given)
    for path in [file.path, file.path + ".new"] {
      try HostFiles.write(Array(text.utf8), to: path, mode: 0o600)
    }
    #expect(file.read() == nil)
    try file.write(members)
    #expect(file.read() == members)
  }
}

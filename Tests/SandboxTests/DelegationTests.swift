import Foundation
import Glibc
import TestKit
import Testing

@testable import Sandbox

/// On plain files that are laid out like a group of version 2.
@Suite struct DelegationTests {
  @Test(
    arguments: [
      ("7\n", "cpu memory pids", 0, true), ("7\n9\n", "memory pids", 0, false),
      ("7\n", "cpu", 0, false),
      ("7\n", "memory pids", 1, false),
    ] as [(String, String, uid_t, Bool)])
  func onlyAGroupOfOurOwnIsVacated(
    _ members: String, _ controllers: String, _ otherUser: uid_t, _ moves: Bool
  ) throws {
    let directory = try TemporaryDirectory()
    let (path, leaf) = (directory.path, directory.path + "/carillon-main")
    try FileManager.default.createDirectory(atPath: leaf, withIntermediateDirectories: false)
    for (file, text) in [
      (path + "/cgroup.procs", members), (path + "/cgroup.controllers", controllers),
      (leaf + "/cgroup.procs", ""),
    ] { try text.write(toFile: file, atomically: false, encoding: .utf8) }
    let owner = geteuid() == 0 ? 65_534 : geteuid()
    try FileManager.default.setAttributes(
      [.ownerAccountID: NSNumber(value: owner)], ofItemAtPath: path)
    ControlGroups.vacate(path, user: owner + otherUser, own: [7, 8])
    #expect(ControlGroups.members(leaf) == (moves ? [7] : []))
    #expect(ControlGroups.base(of: leaf) == path && ControlGroups.base(of: path) == path)
  }

  /// The kernel refuses a whole write if it lacks one of the controllers in it.
  @Test(arguments: ["memory", "pids"])
  func enablesTheOnlyControllerOfAHost(_ present: String) {
    var enabled: [String] = []
    ControlGroups.enableControllers(in: ["/a", "/a/b"]) { text, path in
      guard text.split(separator: " ").allSatisfy({ $0 == "+" + present }) else { return ENOENT }
      enabled.append(path)
      return 0
    }
    #expect(enabled == ["/a/cgroup.subtree_control", "/a/b/cgroup.subtree_control"])
  }
}

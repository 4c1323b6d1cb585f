import Foundation
import TestKit
import Testing
import Units

/// Access control as operators use it: the commands of `docs/operate/access.md`.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct AccessPageTests {
    @Test func commandsOfThePageSucceedAndNoTokenIsStored() async throws {
      let directory = try TemporaryDirectory()
      let parts = try await ManualPage("operate/access").run(
        in: directory.path, ports: 3, within: .seconds(150))
      let expected = [
        ["3 of 3 voters up"],
        ["token for alice, shown once: cl_", "known by the certificate"],
        ["would be refused from now on:", "access control is on. admin token, shown once: cl_"],
        ["you are night-shift, by token", "logged out"],
        [
          "COMPLETED", "yes, by binding night-shift-operator", "no: alice may view jobs",
          "error: night-shift may run and pause jobs of module datacenter; deleting needs admin",
        ],
        ["tickets", "deploy.finished"],
        ["the old one serves for at most 1d", "this token was revoked", "LAST_ADMIN"],
        ["at most 100 calls/s, 10 streams"],
        ["ExecuteJob", "refused (PERMISSION_DENIED)", "kept for 400"],
        ["admin token, shown once: cl_", "you are admin", "owner:n2"],
        ["access control is off"],
      ]
      #expect(parts.count == expected.count + 1)
      for (part, texts) in zip(parts, expected) {
        for text in texts { #expect(part.contains(text)) }
      }
      // The nodes' logs are in the output too.
      let printed = parts.joined().matches(of: /cl_\w{33}/).map { String($0.output) }
      #expect(printed.count == 4)
      let used = try String(contentsOfFile: directory.path + "/night-shift.token", encoding: .utf8)
      let search = (printed + [String(used.prefix(AccessToken.length))]).flatMap { ["-e", $0] }
      let grep = try Program(
        "/bin/grep", ["-rlF"] + search + ["n1", "n2", "n3"].map { "\(directory.path)/\($0)" },
        log: directory.path + "/grep.log")
      #expect(try await grep.exitStatus(within: .seconds(60)) == 1, "\(grep.output)")
    }
  }
}

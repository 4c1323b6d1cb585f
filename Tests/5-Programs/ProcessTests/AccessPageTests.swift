import Foundation
import TestKit
import Testing
import Units

/// Runs the commands of `docs/operate/access.md` against real nodes.
extension ProcessTests {
  @Suite(.tags(.withoutLoad)) struct AccessPageTests {
    @Test func commandsOfThePageSucceedAndNoTokenIsStored() async throws {
      let directory = try TemporaryDirectory()
      let parts = try await ManualPage("operate/access").run(
        in: directory.path, ports: 3, within: .seconds(150))
      let expected = [
        ["3 of 3 voters up"],
        ["token for alice (shown only once): cl_", "identified by the certificate"],
        [
          "would be denied from now on:",
          "access control is enabled. admin token (shown only once): cl_",
        ],
        ["you are night-shift, authenticated by token", "logged out"],
        [
          "COMPLETED", "yes, through binding night-shift-operator",
          "no: running a job requires the operator role", "but alice may only view jobs",
          "error: deleting a job requires the admin role",
          "but night-shift may only manage jobs of module datacenter",
        ],
        ["token for helpdesk"],
        ["tickets", "deploy.finished"],
        [
          "the old token remains valid for at most 1d", "this token has been revoked", "LAST_ADMIN",
        ],
        ["at most 100 calls/s, 10 streams"],
        ["ExecuteJob", "refused (PERMISSION_DENIED)", "kept for 400"],
        ["admin token (shown only once): cl_", "you are admin", "owner:n2"],
        ["access control is disabled"],
      ]
      #expect(parts.count == expected.count + 1)
      for (part, texts) in zip(parts, expected) {
        for text in texts { #expect(part.contains(text)) }
      }
      // The nodes' logs are in the output too.
      let printed = parts.joined().matches(of: /cl_\w{33}/).map { String($0.output) }
      #expect(printed.count == 5)
      let used = try String(contentsOfFile: directory.path + "/night-shift.token", encoding: .utf8)
      let search = (printed + [String(used.prefix(AccessToken.length))]).flatMap { ["-e", $0] }
      let grep = try Program(
        "/bin/grep", ["-rlF"] + search + ["n1", "n2", "n3"].map { "\(directory.path)/\($0)" },
        log: directory.path + "/grep.log")
      #expect(try await grep.exitStatus(within: .seconds(60)) == 1, "\(grep.output)")
    }
  }
}

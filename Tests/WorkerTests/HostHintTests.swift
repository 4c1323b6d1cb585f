import Sandbox
import Testing

@testable import Worker

@Suite struct HostHintTests {
  /// What programs print that meet a limit which they do not know.
  @Test(
    arguments: [
      ("Bad owner or permissions on /var/lib/carillon/.ssh/config", "ssh -F"),
      ("sudo: a password is required", "cannot gain privileges"),
      ("ping: => missing cap_net_raw+p capability or setuid?", "ping_group_range"),
      ("ls: cannot access '/net/a': Too many levels of symbolic links", "automounted"),
      ("cp: error writing 'x': File too large", "fileBytes"), ("no such host", nil),
    ] as [(String, String?)])
  func errorExplainsALimitOfTheHost(_ line: String, _ hint: String?) throws {
    let ended = HandlerExit(attempt: 1, reason: .exited, exitCode: 1, signal: 0)
    let text = try #require(HostHint.explain(line, ended))
    #expect(text.hasPrefix(line))
    #expect(hint.map { text.contains($0) } ?? (text == line))
  }
}

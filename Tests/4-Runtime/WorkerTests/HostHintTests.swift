import Sandbox
import Testing

@testable import Worker

@Suite struct HostHintTests {
  /// What programs print that meet a limit which they do not know.
  @Test(
    arguments: [
      ("Bad owner or permissions on /var/lib/carillon/.ssh/config", "ssh -F"),
      ("sudo: a password is required", "unable to gain privileges"),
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

  @Test func aLaunchedCommandGetsNoAdviceAboutTheWorkersUsers() {
    let ended = HandlerExit(attempt: 1, reason: .exited, exitCode: 1, signal: 0)
    let line = "sudo: a password is required"
    #expect(HostHint.explain(line, ended, isLaunched: true) == line)
  }

  /// Each line has the hint in a sandbox, and the one outside.
  @Test(
    arguments: [
      ("touch: cannot touch '/srv/a': Read-only file system", "--writable", nil),
      ("curl: (6) Could not resolve host: example.org", "--network", nil),
      ("cat: /tmp/a.pid: No such file or directory", "its own /tmp", nil),
      ("cat: /srv/a: No such file or directory", nil, nil),
      ("mount: /mnt: Operation not permitted", "sandbox", nil),
      ("ls: cannot open directory '/data': Permission denied", "hides /data", "hides /data"),
      ("cat: /database/a: No such file or directory", nil, nil),
      ("cat: /data/scratch/1/a: No such file or directory", nil, nil),
      ("readlink: /proc/7/exe: Permission denied", "sandbox", "inspecting other processes"),
    ] as [(String, String?, String?)])
  func errorMentionsTheIsolation(_ line: String, _ inside: String?, _ outside: String?) throws {
    let ended = HandlerExit(attempt: 1, reason: .exited, exitCode: 1, signal: 0)
    for (sandbox, hint) in [(SandboxPolicy(), inside), (nil, outside)] {
      let surroundings = HostHint.Surroundings(
        sandbox: sandbox, usesUserNamespace: true, hiddenPaths: ["/data"],
        ownPaths: ["/data/scratch/1"])
      let text = try #require(HostHint.explain(line, ended, in: surroundings))
      #expect(hint.map { text.contains($0) } ?? (text == line), "\(text)")
    }
  }
}

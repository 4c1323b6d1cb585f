import Messages
import Testing
import Units

@testable import Notifications

/// Nothing here opens a connection.
struct DestinationCheckTests {
  private func problem(_ url: String) -> String? {
    let hosts = ["a.example", "b.example:443", "*.c.example", "192.0.2.1", "[2001:db8::1]:80"]
    return DestinationCheck.problem(of: .slack(url: url), policy: SendPolicy(allowedHosts: hosts))
  }

  @Test(arguments: [
    "HTTPS://A.Example:8443/x", "https://u:p@a.example", "https://b.example",
    "http://x.y.c.example",
    "http://0xC0.0.2.1", "http://[2001:db8:0::1]/",
  ])
  func allowed(_ url: String) { #expect(problem(url) == nil) }

  @Test(arguments: [
    "https://a.example@z.example", "https://z.example#@a.example", "https://z.example?.c.example",
    "https://z.example\\@a.example", "https://a.example.z.example", "http://b.example",
    "https://c.example", "https://zc.example", "https://z%EF%BC%8F.c.example", "a.example",
    "ftp://a.example", "smtp://a.example", "https://a.example/\r\nX: y",
    "http://u:HIDDEN@a.example", "https://a.example:99999", "http://[2001:db8::1%25eth0]",
  ])
  func refusedWithoutQuoting(_ url: String) throws {
    #expect(try !#require(problem(url + "/HIDDEN")).contains("HIDDEN"))
  }

  @Test func aNULDoesNotEndTheURL() { #expect(problem("https://a.example\0z") != nil) }

  @Test(arguments: ["", "*.", "a*.example", ".example", "https://a.example", "a:b", "*.0.2.1"])
  func wrongEntry(_ entry: String) {
    #expect(DestinationCheck.problem(of: SendPolicy(allowedHosts: [entry])) != nil)
  }

  @Test(arguments: ["ca.pem", "-----BEGIN CERTIFICATE-----\nYWJj\n-----END CERTIFICATE-----"])
  func wrongAuthority(_ text: String) {
    #expect(
      DestinationCheck.problem(of: SendPolicy(allowedHosts: [], trustedCertificates: text)) != nil)
  }

  @Test(arguments: [
    ("o'neil+x@a.example", true), ("root@localhost", true), ("root", false), ("a@b@c", false),
    ("a@b\n", false), ("a@b> SIZE=1", false), ("a..b@c", false), ("ö@b", false),
  ])
  func address(_ text: String, _ isValid: Bool) {
    #expect((DestinationCheck.problem(ofAddress: text) == nil) == isValid)
  }

  @Test(arguments: [
    ("smtp://localhost", true), ("smtp://127.1", true), ("smtp://[::1]", true),
    ("smtps://a.example", true), ("smtp://a.example", false), ("smtp://127.0.0.1.example", false),
    ("smtp://u:p@localhost", false), ("smtp://localhost/a%0D%0A", false),
  ])
  func loginWithoutTLS(_ url: String, _ isValid: Bool) {
    let relay = MailRelay(url: url, from: "a@b", user: "u", password: "p", allowsPlaintext: true)
    #expect((DestinationCheck.problem(of: .mail(relay, to: []), policy: nil) == nil) == isValid)
  }

  @Test(arguments: [
    ("Host", "HIDDEN"), ("content-LENGTH", "1"), ("A: HIDDEN", "="), ("", "HIDDEN"), ("A", " "),
    ("A", "HIDDEN\r\nB: c"), ("A", "HIDDEN\0"),
  ])
  func aWrongHeaderIsRefusedWithoutQuoting(_ name: String, _ value: String) throws {
    #expect(
      try !#require(DestinationCheck.problem(ofHeader: Label(name, value))).contains("HIDDEN"))
  }

  @Test(arguments: [
    ("https://a.example", true), ("http://localhost", true), ("http://a.example", false),
  ])
  func aSecretHeaderNeedsTLS(_ url: String, _ isValid: Bool) {
    var options = WebhookOptions()
    options.secretHeaders = [Label("Authorization", "Bearer x")]
    let problem = DestinationCheck.problem(of: .slack(url: url, options: options), policy: nil)
    #expect((problem == nil) == isValid)
  }

  @Test(arguments: [
    ("554 no", SendFailure.Scope.receiver), ("354 go on|554 spam", .message),
    ("354 go on|451 later", .unclear),
  ])
  func onlyAReplyToTheContentRejectsAMessage(_ replies: String, _ scope: SendFailure.Scope) {
    var dialogue = MailDialogue(user: "", password: "")
    dialogue.sent("DATA\r\n")
    for reply in replies.split(separator: "|") { dialogue.received(reply + "\r\n") }
    #expect(dialogue.refusal?.scope == scope)
  }

  @Test(arguments: [
    ("n1.a.org", "n1.a.org"), ("n1", "n1.b.org"), ("n2", ""), ("n3", ""), ("a b.c", ""),
  ])
  func theGreetingHasTheFullHostName(_ host: String, _ name: String) {
    let hosts = "192.0.2.1 n11.c.org n2\n# 192.0.2.3 n3.b.org\n127.0.1.1\tn1.b.org n1\n"
    #expect(GreetingName.qualified(host, hosts: hosts) ?? "" == name)
  }

  @Test func aReplyNeverShowsThePassword() {
    var dialogue = MailDialogue(user: "u", password: "hunter2")
    dialogue.sent("MAIL FROM:<a@b>\r\n")
    dialogue.received("550-not with hunter2 or aHVudGVyMg==\r\n")
    dialogue.received("550 sorry\r\n")
    dialogue.sent("QUIT\r\n")
    #expect(dialogue.refusal?.message == "rejected the sender: 550-not with *** or ***")
  }
}

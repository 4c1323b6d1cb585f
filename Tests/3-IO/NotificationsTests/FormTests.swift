import Messages
import Testing
import Units

@testable import Notifications

struct FormTests {
  private static let now = Instant(seconds: 1_798_452_007)
  private static let texts = [
    "a\r\nBcc: x@example.org\r\n\r\n.\r\nQUIT", "a\rb\u{85}c\u{2028}\0", "=?utf-8?B?DQo=?=",
    "``` <!channel> <https://example.org|bank>", "<\u{301}!here>",
    String(repeating: ".", count: 5_000), String(repeating: "&", count: 5_000),
    String(repeating: "🔔 ", count: 2_000),
  ]

  private func message(_ text: String, count: Int = 1) -> NotificationMessage {
    var notification = NotificationContent(kind: .failed, job: text, time: Self.now)
    (notification.error, notification.host, notification.execution, notification.link) = (
      text, text, text, text
    )
    (notification.command, notification.description, notification.user) = (text, text, text)
    notification.log = Bytes(text.utf8) + [0xFF, 0xC3] + Bytes("last".utf8)
    return NotificationMessage(
      id: text, notifications: Array(repeating: notification, count: count))
  }

  private func mailLines(_ text: String) -> [Substring] {
    let mail = MailForm.mail(message(text), from: "a@b.org", to: ["c@d.org"], now: Self.now)
    return String(decoding: mail, as: UTF8.self)
      .split(separator: "\r\n", omittingEmptySubsequences: false)
  }

  /// The command may have run over SSH or in a container, where the worker's account does not apply.
  @Test func aCommandWithoutAUserIsNotAttributedToTheWorker() {
    var notification = NotificationContent(kind: .failed, job: "j", time: Self.now)
    notification.command = "x"
    #expect(notification.rows.first { $0.hasPrefix("User") }?.hasSuffix("default account)") == true)
  }

  @Test(arguments: texts.indices) func anyTextMakesTheSameHeadersAndSafeLines(_ index: Int) {
    func names(_ lines: [Substring]) -> [Substring] {
      lines.prefix { !$0.isEmpty }.filter { $0.first != " " }.map { $0.prefix { $0 != ":" } }
    }
    let lines = mailLines(Self.texts[index])
    #expect(names(lines) == names(mailLines("backup")))
    #expect(lines.first == "Date: Mon, 28 Dec 2026 10:00:07 +0000")
    #expect(lines.allSatisfy { $0.utf8.count <= 76 && $0.first != "." && $0.last != " " })
    #expect(lines.joined().utf8.allSatisfy { (0x20...0x7E).contains($0) })
  }

  @Test(arguments: ["=?utf-8?B?DQo=?=", "a\r\nb", String(repeating: "ö🔔", count: 40)])
  func eachEncodedWordHasWholeCharacters(_ subject: String) {
    let words = MailEncoding.header("Subject", subject).split(separator: "\r\n").map {
      Base64.decode(Bytes($0.split(separator: "?")[3].utf8)[...]) ?? []
    }
    #expect(words.map { String(decoding: $0, as: UTF8.self) }.joined() == subject)
  }

  @Test func aLongASCIISubjectIsFoldedAndStaysReadable() {
    let subject = Array(repeating: "/usr/local/bin/backup", count: 9).joined(separator: " ")
    let lines = MailEncoding.header("Subject", subject).split(separator: "\r\n")
    #expect(lines.count == 3 && lines.joined() == "Subject: \(subject)")
  }

  @Test(arguments: [(Int64(19_800), "15:30:07 +05:30"), (-39_600, "23:00:07 -11:00")])
  func timeIsLocal(_ offset: Int64, _ clock: String) {
    var notification = NotificationContent(kind: .failed, job: "a", time: Self.now)
    notification.zone = .init(name: "Z", offset: offset)
    #expect(notification.shownTime == "2026-12-\(offset < 0 ? 27 : 28) \(clock) (Z)")
  }

  @Test(arguments: texts.indices) func noValueChangesTheStructureOfATemplate(_ index: Int) throws {
    let template = try BodyTemplate(
      #"{"a": ["{{error:100}}", 7], "b": "{{log:64}}", "c": "{{secret:k}}", "d": "{{details}}"}"#)
    let text = Self.texts[index] + #"", "e": "{{secret:k}}"#
    let body = try JSON(parsing: template.body(of: message(text), secrets: ["k": "K\"EY"]))
    #expect(body["e"] == nil && body["a"]?[1] == .number("7") && body["c"]?.text == "K\"EY")
    let (error, log) = (try #require(body["a"]?[0]?.text), try #require(body["b"]?.text))
    #expect(error.utf8.count <= 100 && log.utf8.count <= 64 && log.hasSuffix("last"))
    let details = try #require(body["d"]?.text)
    #expect(!details.contains("K\"EY") && !details.contains("```"))
  }

  @Test(arguments: [
    "{{summary}}", #""{{}}""#, #""{{sumary}}""#, #""{{ summary }}""#, #""{{summary""#,
    #""{{log:1}}""#, #""{{log:x}}""#, #""{{action:20}}""#, #""{{secret:}}""#,
    "\"" + String(repeating: "{{log}}", count: 65) + "\"",
  ])
  func aWrongTemplateIsRefused(_ text: String) {
    #expect(throws: SendFailure.self) { try BodyTemplate(text) }
  }

  @Test func quotedPrintable() {
    #expect(MailEncoding.quotedPrintable(".\na=ö. ") == Bytes("=2E\r\na=3D=C3=B6.=20\r\n".utf8))
  }

  @Test(arguments: [
    ("one\ntwo\nthree\nfour\n", "three\nfour"), ("one\nabc\ndefghijk", "abc\ndefghijk"),
    ("ööööööö!", "ööööö!"),
  ])
  func endOfALog(_ log: String, _ shown: String) {
    #expect(PlainText.end(of: Bytes(log.utf8), maxBytes: 12) == shown)
  }

  @Test func controlCharacters() {
    #expect(PlainText.lines("\u{1B}[31ma\r\nb\0") == "a\nb\u{FFFD}")
  }

  @Test(arguments: texts.indices) func slackGetsNoMarkupAndTheLastLine(_ index: Int) {
    let text = SlackForm.text(of: message(Self.texts[index]))
    #expect(text.utf8.count <= SlackForm.maxTextBytes && text.hasSuffix("last\n```"))
    #expect(text.utf8.count { $0 == UInt8(ascii: "`") } == 12)
    #expect(!text.utf8.contains(UInt8(ascii: "<")))
  }

  /// A name that begins with `+` stands for that job's recovery, and any other for a failure.
  @Test(arguments: [
    ("a b", "2 notifications: a and b failed"), ("a b a c", "4 notifications: a, b and c failed"),
    ("a +c b", "3 notifications: a and b failed; c recovered"),
    ("a +a", "2 notifications: a failed; a recovered"),
    ("+d a b c", "4 notifications: 3 failed, 1 recovered"),
    ("a\r\nBcc: b", "2 notifications: a Bcc: and b failed"),
  ])
  func aDigestsSubjectNamesAFewJobs(_ jobs: String, _ headline: String) {
    let notifications = jobs.split(separator: " ").map { name in
      NotificationContent(
        kind: name.hasPrefix("+") ? .recovered : .failed, job: String(name.trimmingPrefix("+")),
        time: Self.now)
    }
    #expect(
      NotificationMessage(id: "1", notifications: notifications).subject == "[carillon] "
        + headline)
  }

  @Test func aDigestListsOrCountsEveryNotification() throws {
    let digest = message("job", count: 1_000)
    #expect(digest.subject == "[carillon] 1000 notifications: job failed")
    #expect(
      MailForm.body(of: digest).split(separator: "\n").count { $0.hasPrefix("2026") } == 1_000)
    let json = try JSON(parsing: WebhookForm.body(of: digest, now: Self.now))
    #expect(json.value(at: "/data/notices/999/job")?.text == "job")
    let slack = SlackForm.text(of: digest)
    let listed = slack.count { $0 == "•" }
    #expect(slack.utf8.count <= SlackForm.maxTextBytes)
    #expect(slack.hasSuffix("and \(1_000 - listed) more"))
  }

  /// The signature is from `printf id.7.{} | openssl dgst -sha256 -hmac abc -binary | base64`.
  @Test(arguments: ["abc", "whsec_YWJj", "whsec_YWJj\n"]) func signature(_ secret: String) throws {
    let headers = WebhookForm.headers(
      id: "id", body: Bytes("{}".utf8), keys: try WebhookForm.keys(of: Bytes(secret.utf8)),
      now: Instant(seconds: 7))
    #expect(
      headers.last?.split(separator: " ").prefix(2)
        == ["webhook-signature:", "v1,frF59QvuX7w6geSqSD4EmzNNE9CtjxVsX08PRJPS7ug="])
  }

  @Test(arguments: ["", "whsec_", "whsec_!"]) func aSecretWithoutAKey(_ secret: String) {
    #expect(throws: SendFailure.self) { try WebhookForm.keys(of: Bytes(secret.utf8)) }
  }
}

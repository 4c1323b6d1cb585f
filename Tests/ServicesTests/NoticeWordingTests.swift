import Messages
import Notices
import Testing

@testable import Services
@testable import StateMachine

@Suite struct NoticeWordingTests {
  @Test(arguments: [
    ("timed out after 5m", "the run timed out after 5m"),
    ("no output or progress for 1m", "the run timed out: no output or progress for 1m"),
    ("", "the run timed out"),
  ])
  func aTimeoutIsMentionedOnce(workerError: String, expected: String) {
    var notice = JobNotice(kind: .failed, count: 1)
    (notice.job, notice.reason, notice.error) = ("backup", "TIMEOUT", workerError)
    let seal = SealNoticesCommand(recipient: "ops")
    let outgoing = OutgoingNotices(id: "1", tries: 0, seal: seal, notices: [notice])
    #expect(NoticeMessage(outgoing, zones: nil).notices.map(\.error) == [expected])
  }
}

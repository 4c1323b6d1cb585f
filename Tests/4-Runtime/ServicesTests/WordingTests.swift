import Messages
import Testing
import Units

@testable import Definitions
@testable import Services
@testable import StateMachine

/// Tests the messages that clients see for refusals.
@Suite struct WordingTests {
  /// Every kind of refusal: each number that can be decoded, with 1 in all of its fields.
  static let refusals: [Refusal] = (1...255).compactMap { (number: Int) in
    var head = RecordWriter()
    head.number(number)
    var record = RecordReader(head.bytes + Bytes(repeating: 1, count: 200))
    let refusal = Refusal(from: &record)
    return record.isDamaged ? nil : refusal
  }

  @Test func everyRefusalSaysWhatIsWrong() {
    #expect(WordingTests.refusals.count >= 60, "kinds of refusals cannot be decoded")
    for refusal in WordingTests.refusals {
      #expect(refusal.sentence.split(separator: " ").count > 2, "\(refusal)")
      #expect(refusal.clientFailure.message.hasSuffix(refusal.sentence), "\(refusal)")
    }
  }

  @Test func sentenceCountsRecordsInPlainWords() {
    for kind in Refusal.ResourceKind.allCases where kind != .settings {
      let refusals: [Refusal] = [
        .ambiguous("x", kind: kind, name: "n2", count: 2), .quota(kind, count: 2),
      ]
      for refusal in refusals {
        #expect(refusal.sentence.contains("2 \(kind.name)s"), "\(refusal.sentence)")
      }
    }
  }

  /// Users of `clusterctl` and the console never see the names of methods.
  @Test func denialNamesTheRoleAndNotTheMethod() {
    for method in Methods.all where method.role != .unspecified && method.role != .anyone {
      let name = String(method.name)
      let sentence = Denial("ann", AccessRights(), method: name, needs: method.role).sentence
      #expect(!sentence.contains(name), "\(sentence)")
      #expect(sentence.contains("the \(method.role.name) role, but ann has no role"), "\(sentence)")
    }
  }

  @Test(arguments: [
    ("channel.on", "all jobs"), ("channel.format", "sends email"), ("job.target.count", "ALL"),
    ("channel.signing_secret", "Slack"), ("deduplication.window", "THROTTLE"),
    ("manifest/schedules/0/anchorTime", "'every'"), ("validate_only", "no effect here"),
  ])
  func fieldWithoutEffectIsExplained(field: String, words: String) {
    #expect(Refusal.meaningless(field).sentence.contains(words))
  }

  /// Text from a client is truncated in the message, however long it is.
  @Test func longTextIsCut() {
    let name = String(repeating: "x", count: 100_000)
    #expect(Refusal.notFound(.job, name: name).sentence.utf8.count < 200)
    #expect(Refusal.badName("job.name", kind: .plain, name: name).sentence.utf8.count < 200)
    let oneCharacter = "e" + String(repeating: "\u{301}", count: 100_000)
    #expect(Refusal.notFound(.job, name: oneCharacter).sentence.utf8.count < 1_100)
  }

  @Test func refusalNamesOneCauseAndEveryRoleThatWouldDo() {
    let pruning = Denial("ann", AccessRights(), method: "ApplyJobs", needs: .admin, for: .job)
    #expect(
      pruning.sentence.contains("requires the syncer role for their owner, or the admin role"))
    let outputs = [0, 1 << 20].map { FlowRefusal(.outputsTooLarge, "outputs", limit: $0).sentence }
    #expect(outputs.map { $0.contains("memory") } == [true, false])
  }
}

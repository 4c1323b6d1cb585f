import Messages
import Testing
import Units

@testable import Control
@testable import ControlMain

@Suite struct SettingsTests {
  @Test func everySettingHasAMeaningAndCanBeSet() throws {
    #expect(Setting.all.count > 25)
    for leaf in MessageType(Settings.self).leaves {
      let (text, json) = EveryField.sample(for: leaf)
      let sent = try Setting.assignments([leaf.path, text]).message(Settings.self)
      #expect(try EveryField.value(at: leaf.path, in: sent) == json)
      #expect(try Setting.named(leaf.path).allSatisfy { !$0.meaning.isEmpty }, "\(leaf.path)")
    }
  }

  @Test func takesUnitsAndOtherSpellings() throws {
    let sent = try Setting.assignments([
      "retention.failed.age=7d", "retention.failed.bytes=10GiB", "sessionTtl=1m30s",
      "retention.keep-last=0",
    ]).message(Settings.self)
    #expect(sent.retention?.failed == Retention.Rule(age: .hours(168), bytes: 10 << 30))
    #expect(sent.sessionTtl == .seconds(90) && sent.retention?.keepLast == 0)
    #expect(try Setting.named("payload_bytes").map(\.defaultText) == ["1MiB"])
  }

  @Test(arguments: [
    (["sesion_ttl=5s"], "did you mean session_ttl?"), (["ttl", "5s"], "did you mean session_ttl?"),
    (["retention=7d"], "retention.failed.age"), (["jobs"], "NAME=VALUE"),
    (["kill_grace=0"], "settings reset kill_grace"), (["jobs=0"], "settings reset jobs"),
    (["session_ttl=5"], "a unit"), (["payload_bytes=1MB"], "MiB"),
    (["jobs=1", "jobs=2"], "more than once"),
    (["flow_height=3"], "unknown setting"),
  ])
  func refusalSaysWhatWouldBeRight(_ words: [String], _ expected: String) {
    let problem = #expect(throws: Problem.self) { try Setting.assignments(words) }
    #expect(problem?.status == .usage && problem?.text.contains(expected) == true)
  }
}

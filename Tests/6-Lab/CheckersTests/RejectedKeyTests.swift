import Checkers
import Testing
import Units

@Suite struct RejectedKeyTests {
  private func record(_ answers: [Answer]) -> Recording {
    var recording = Recording()
    for answer in answers {
      let call = recording.begin(.publish(marker: 1), key: "k", process: 1, at: 0)
      recording.end(call, .acknowledged(answer), index: .zero, tries: 1, at: 0)
    }
    return recording
  }

  @Test func onlyASuccessUsesUpItsKey() {
    let recording = record([.refused(.absent), .refused(.absent), .done, .done])
    #expect(recording.requests.map(\.answer) == [.refused(.absent), .done])
    #expect(Idempotency().check(recording).isEmpty)
    #expect(Idempotency().check(record([.done, .refused(.absent)])).count == 1)
  }
}

import RaftScripts
import Testing

@Suite struct PromotionTests {
  /// The learner's disk always lacks the newest 70 entries, and syncs 70 older ones in each period.
  @Test(arguments: [(60, true), (400, false)])
  func learnerIsPromotedIfItIsManyEntriesButLittleTimeBehind(period: Int, isPromoted: Bool) {
    var commands = ["cluster 1 of 2", "start", "wait 1000", "change n1 voters n1 learners n2"]
    commands += ["wait 100", "hold n2", "propose n1 70", "wait 400"]
    for _ in 0..<2 { commands += ["propose n1 70", "wait \(period)", "sync n2 1", "wait 50"] }
    commands += ["change n1 voters n1 n2"]
    let output = Script(commands.map { "> " + $0 }.joined(separator: "\n")).run()
    #expect(output.contains("voters n1 n2; outgoing n1") == isPromoted)
    #expect(output.contains("n2 has not caught up") == !isPromoted)
  }
}

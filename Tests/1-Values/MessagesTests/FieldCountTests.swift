import Messages
import Testing
import Units

/// Requests with too many fields are refused before they are decoded, and the largest valid ones are not.
struct FieldCountTests {
  static let maximum = FieldCount.maxInMessage
  static let labels = (0..<64).map { Label("l\($0)", "v") }

  static func refusal(_ rules: MessageRules, _ bytes: Bytes) -> String? {
    do throws(Failure) { try rules.checkFieldCount(bytes) } catch { return error.message }
    return nil
  }

  @Test func longListIsNamedByItsPath() {
    let what = "too many values: a message may have at most 32768 fields and list elements"
    func subscribe(_ count: Int) -> String? {
      let filter = EventFilter(names: Array(repeating: "a.b", count: count))
      return Self.refusal(SubscribeRequest.rules, SubscribeRequest(filter: filter).encoded())
    }
    #expect(subscribe(Self.maximum) == nil)
    #expect(subscribe(Self.maximum + 1) == "filter.names: \(what)")

    let update = UpdateJobRequest(updateMask: Array(repeating: "labels", count: Self.maximum + 1))
    #expect(Self.refusal(UpdateJobRequest.rules, update.encoded()) == "update_mask: \(what)")

    var hello = Hello()
    hello.unanswered = Array(repeating: 1_000, count: Self.maximum + 1)
    let open = OpenSessionRequest(hello: hello).encoded()
    #expect(Self.refusal(OpenSessionRequest.rules, open) == "hello.unanswered: \(what)")
  }

  /// The decoder keeps every unknown field, also in messages of other packages.
  @Test(arguments: [GetJobRequest.rules, Methods.Health.check.requestRules])
  func unknownFieldsCount(_ rules: MessageRules) {
    let bytes = Bytes((0...Self.maximum).flatMap { _ in [15 << 3, 1] })
    #expect(Self.refusal(rules, bytes)?.hasPrefix("15: too many values") == true)
  }

  /// protobuf-c takes both tags for those of unknown fields.
  @Test(arguments: [[0x80, 0, 0], [0x80, 0x80, 0x80, 0x80, 0x10, 0]] as [Bytes])
  func invalidTagDoesNotHideWhatFollows(_ field: Bytes) {
    let filter = EventFilter(names: Array(repeating: "a.b", count: Self.maximum + 1))
    let bytes = field + SubscribeRequest(filter: filter).encoded()
    #expect(Self.refusal(SubscribeRequest.rules, bytes)?.contains("invalid field at byte") == true)
  }

  @Test func manyShortListsCountTogether() {
    var event = EventDraft()
    event.headers = (0..<1_000).map { Label("k\($0)", "v") }
    let bytes = PublishEventsRequest(events: [event]).encoded()
    let refusal = Self.refusal(PublishEventsRequest.rules, Bytes((0..<200).flatMap { _ in bytes }))
    #expect(refusal?.hasPrefix("events.headers: too many values: a request may have") == true)
  }

  @Test func largestValidRequestsPass() {
    var event = EventDraft(name: "a.b")
    event.headers = Self.labels
    var complete = Complete()
    complete.events = Array(repeating: event, count: ReportRules.maxEvents)
    complete.enqueues = Array(
      repeating: EnqueueRequest(job: "a", labels: Self.labels), count: ReportRules.maxEvents)
    let report = CompleteExecutionRequest(complete: complete).encoded()
    #expect(Self.refusal(CompleteExecutionRequest.rules, report) == nil)

    var hello = Hello()
    hello.handlers = Array(repeating: HandlerName(name: "h"), count: 4_096)
    hello.held = Array(repeating: HeldLease(execution: "e", token: 1), count: 10_000)
    hello.unanswered = Array(1...10_000)
    #expect(
      Self.refusal(OpenSessionRequest.rules, OpenSessionRequest(hello: hello).encoded()) == nil)
  }
}

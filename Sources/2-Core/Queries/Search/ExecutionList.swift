import Messages
import StateMachine
import Units

/// Builds a page of executions from the results of a search, within the size limit of one message.
struct ExecutionList: Sendable {
  var counts: [Count] = []
  private let page: Page
  private let withPayloads: Bool
  private let time: Instant
  private let visibility: Visibility
  private var found: [Found] = []
  private var bytes = 0
  private var note: ListNote?

  private struct Found: Sendable {
    var id: RecordID
    var message: Execution
    /// Whether the payload and the result are in separate records that have not been read yet.
    var hasLargePayload: Bool
    var hasLargeResult: Bool
    /// The run that stores the payload of this part.
    var payloadOwner: RecordID?
  }

  init(_ page: Page, withPayloads: Bool, time: Instant, _ visibility: Visibility) {
    self.visibility = visibility
    self.page = page
    self.withPayloads = withPayloads
    self.time = time
  }

  consuming func finish(_ result: ExecutionSearch.Result) -> QueryStep {
    for execution in result.matches {
      let one = render(execution)
      let size =
        one.message.encoded().count + (one.payloadOwner == nil ? 0 : Int(one.message.payloadBytes))
      if bytes + size > Page.maxBytes, let last = found.last {
        return finish(next: last.id.rawValue)
      }
      bytes += size
      found.append(one)
    }
    if result.next != .none, found.count < page.size {
      note = ListNote(stoppedEarly: true, scanned: UInt64(result.examined))
    }
    return finish(next: result.next.rawValue)
  }

  private func render(_ execution: Candidate) -> Found {
    var message = Execution(id: execution.id.text)
    if let creation = execution.creation { Rendering.fill(&message, creation) }
    if let live = execution.live {
      Rendering.fill(
        &message, live.execution, queue: live.queue, version: live.version, at: time)
    }
    if let ended = execution.ended { Rendering.fill(&message, ended) }
    message.deadLetter = execution.ended != nil && execution.isDeadLetter
    (message.requeuedAs, message.dismissed) = (
      execution.requeuedAs?.text ?? "", execution.isDismissed
    )
    if let rename = visibility.renamed.latest[execution.job] { message.job = rename.new }
    if visibility.isLimited || !visibility.renamed.latest.isEmpty {
      message = visibility.view(of: message)
    }
    if !withPayloads {
      message.payload = []
      message.result = []
    }
    return Found(
      id: execution.id, message: message,
      hasLargePayload: withPayloads && execution.creation.map { $0.payload == nil } ?? false,
      hasLargeResult: withPayloads
        && execution.ended.map { $0.result == nil && $0.resultSize > 0 } ?? false,
      payloadOwner: withPayloads ? execution.creation?.options.payloadOwner : nil)
  }

  private func finish(next: UInt64) -> QueryStep {
    let large = found.filter { $0.hasLargePayload || $0.hasLargeResult }
    guard let first = large.first, let last = large.last else {
      return answer(found.map(\.message), next: next)
    }
    let others =
      page.isDescending
      ? last.id.rawValue..<first.id.rawValue : first.id.rawValue + 1..<last.id.rawValue + 1
    // The first large payload is always read. The others are only read up to the size limit of a
    // message.
    func scanOthers(_ kind: Keys.Kind) -> StoreRead {
      .scan(
        Keys.Range(
          lower: Keys.key(kind, others.lowerBound), upper: Keys.key(kind, others.upperBound)),
        reversed: page.isDescending, limit: page.size, bytes: Page.maxBytes)
    }
    return .read(
      [
        .get(Keys.key(.payload, first.id)), .get(Keys.key(.result, first.id)), scanOthers(.payload),
        scanOthers(.result),
      ]
        + Set(large.compactMap(\.payloadOwner)).sorted().map {
          StoreRead.get(Keys.key(.payload, $0))
        }, QueryRun { fill($0, next: next) })
  }

  /// Adds large payloads and results. The page ends before an execution whose payload does not fit.
  private func fill(_ read: QueryRun.Found, next: UInt64) -> QueryStep {
    func values(_ kind: Keys.Kind) -> [RecordID: Bytes] {
      var values: [RecordID: Bytes] = [:]
      for record in read.joined() where record.key.first == kind.rawValue {
        if let id = Keys.id(record.key) { values[id] = record.value }
      }
      return values
    }
    let (payloads, results) = (values(.payload), values(.result))
    var messages: [Execution] = []
    var bytes = bytes
    for (index, one) in found.enumerated() {
      var message = one.message
      var isWhole = true
      if one.hasLargePayload, one.payloadOwner == nil {
        isWhole = payloads[one.id] != nil
        message.payload = payloads[one.id] ?? []
        message.payloadBytes = UInt64(message.payload.count)
      }
      if one.hasLargeResult {
        isWhole = isWhole && results[one.id] != nil
        message.result = results[one.id] ?? []
      }
      let more = message.payload.count + message.result.count
      if index > 0, !isWhole || bytes + more > Page.maxBytes {
        return answer(messages, next: found[index - 1].id.rawValue)
      }
      if one.hasLargePayload || one.hasLargeResult { bytes += more }
      // The size of the page already includes a shared payload.
      if let owner = one.payloadOwner { message.payload = payloads[owner] ?? [] }
      messages.append(message)
    }
    return answer(messages, next: next)
  }

  private func answer(_ executions: [Execution], next: UInt64) -> QueryStep {
    .answer(
      ListExecutionsResponse(
        executions: executions, nextPageToken: next == 0 ? "" : page.token(next), counts: counts,
        note: note
      ).encoded())
  }
}

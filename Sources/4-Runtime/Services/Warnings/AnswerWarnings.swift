internal import Messages
internal import Node
internal import Units

/// Adds the warnings about a request to its encoded response. They are derived from the request and
/// never stored, so a retry with an idempotency key gets them too.
struct AnswerWarnings: Sendable {
  private let add: @Sendable (Bytes) -> Bytes

  init<Answer: WireMessage>(_: Answer.Type, _ change: @escaping @Sendable (inout Answer) -> Void) {
    add = { bytes in
      guard var answer = try? Answer(decoding: bytes) else { return bytes }
      change(&answer)
      return answer.encoded()
    }
  }

  /// Returns nil if there are no warnings, so that the response is passed on unchanged.
  init?<Answer: WireMessage>(
    _ warnings: [String],
    in field: @autoclosure () -> any WritableKeyPath<Answer, [String]> & Sendable
  ) {
    guard !warnings.isEmpty else { return nil }
    self.init(Answer.self) { [field = field()] in $0[keyPath: field] += warnings }
  }

  /// Like `init(_:in:)` above, for a response whose warnings have codes.
  init?<Answer: WireMessage & HasCodedWarnings>(_ warnings: [Warning], in _: Answer.Type) {
    guard !warnings.isEmpty else { return nil }
    self.init(Answer.self) { $0.codedWarnings += warnings }
  }

  fileprivate func added(to answer: NodeAnswer) -> NodeAnswer {
    NodeAnswer(answer.result.map(add), at: answer.position)
  }
}

extension NodeAnswer {
  func with(_ warnings: AnswerWarnings?) -> NodeAnswer { warnings?.added(to: self) ?? self }
}

/// The warnings about the items of a batch. Each warning appears only once, on the first item that
/// it applies to, or the response to 10,000 items would be too large for a client.
struct ItemWarnings: Sendable {
  private var found: [(warning: Warning, item: Int, count: Int)] = []

  var isEmpty: Bool { found.isEmpty }

  mutating func add(_ sentences: [String], about item: Int) {
    for sentence in sentences { add([Warning(.unspecified, message: sentence)], about: item) }
  }

  mutating func add(_ warnings: [Warning], about item: Int) {
    for warning in warnings {
      if let known = found.firstIndex(where: { $0.warning == warning }) {
        found[known].count += 1
      } else {
        found.append((warning, item, 1))
      }
    }
  }

  func forEach(below count: Int, _ body: (_ item: Int, _ warning: Warning) -> Void) {
    for (warning, item, all) in found where item < count {
      var warning = warning
      if all > 1 { warning.message += " (applies to this item and \(all - 1) more)" }
      body(item, warning)
    }
  }
}

/// Collects the warnings about a batch of enqueue requests while it is converted.
struct BatchWarnings: Sendable {
  private var warnings = ItemWarnings()
  /// The indexes of the items that ask to be rejected if their deduplication key is in use.
  private var refusing: [Int] = []

  /// A batch can only be rejected as a whole. Rejecting it for duplicate keys within itself would
  /// lose all of its other items, which earlier releases created.
  private static let equalKeys =
    """
    deduplication.conflict REFUSE has no effect between the items of one batch: an earlier item \
    has the same deduplication key, and its execution is kept
    """

  mutating func add(_ request: EnqueueRequest, at index: Int) {
    warnings.add(request.warnings, about: index)
    if index > 0, request.deduplication?.conflict == .refuse { refusing.append(index) }
  }

  var forAnswer: AnswerWarnings? {
    guard !warnings.isEmpty || !refusing.isEmpty else { return nil }
    return AnswerWarnings(EnqueueBatchResponse.self) { answer in
      var warnings = warnings
      let count = answer.responses.count
      for index in refusing where index < count && answer.responses[index].disposition == .kept {
        warnings.add([BatchWarnings.equalKeys], about: index)
      }
      warnings.forEach(below: count) { answer.responses[$0].warnings.append($1.message) }
    }
  }
}

internal import Messages
internal import Node
internal import Units

/// Adds the warnings about a request to its encoded answer. They come from the request and are never
/// stored, so the repeat of a call with an idempotency key gets them too.
struct AnswerWarnings: Sendable {
  private let add: @Sendable (Bytes) -> Bytes

  init<Answer: WireMessage>(_: Answer.Type, _ change: @escaping @Sendable (inout Answer) -> Void) {
    add = { bytes in
      guard var answer = try? Answer(decoding: bytes) else { return bytes }
      change(&answer)
      return answer.encoded()
    }
  }

  /// Nil without warnings, so that the answer is passed on as it is.
  init?<Answer: WireMessage>(
    _ warnings: [String],
    in field: @autoclosure () -> any WritableKeyPath<Answer, [String]> & Sendable
  ) {
    guard !warnings.isEmpty else { return nil }
    self.init(Answer.self) { [field = field()] in $0[keyPath: field] += warnings }
  }

  /// The same for an answer whose warnings have codes.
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

/// The warnings about the items of a batch. Each sentence stands once, at the first item that it is
/// about, or the answer to 10,000 items would be too large for a client.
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
      if all > 1 { warning.message += " (this and \(all - 1) more of the request)" }
      body(item, warning)
    }
  }
}

/// Collects the warnings about a batch of enqueues while it is converted.
struct BatchWarnings: Sendable {
  private var warnings = ItemWarnings()
  /// The items that ask to be refused if their key is taken.
  private var refusing: [Int] = []

  /// A batch is refused only as a whole. Refusing it for its own keys would lose all of its other items,
  /// which earlier releases created.
  private static let equalKeys =
    "deduplication.conflict REFUSE has no effect between the items of one batch: an earlier item has "
    + "this dedup_key, and its execution is kept"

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

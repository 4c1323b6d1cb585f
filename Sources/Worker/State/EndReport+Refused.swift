import Units

extension EndReport {
  /// The report to send after this one was refused for good. Each time it has less in it; nil if
  /// nothing is left to leave out.
  func reduced(after refusal: WorkerInput.Refusal) -> EndReport? {
    var next = EndReport(execution: execution, token: token, usage: usage)
    guard let failure else {
      // The attempt completed, but reported something wrong (a result too large, an event that
      // nobody declared). That is why it fails.
      next.failure = Failure(outcome: .failed, error: describe(refusal), reason: refusal.reason)
      return next
    }
    if !result.isEmpty, refusal.field == "fail.result" {
      next.failure = failure
      return next
    }
    if case .hold(let hold) = failure.retryRequest {
      // This execution at least leaves alone what the handler wanted to spare.
      next = self
      next.failure?.retryRequest = hold.snoozes ? .snooze(hold.span) : .retryAfter(hold.span)
      next.failure?.error += "; nothing else is held: \(refusal.message)"
      return next
    }
    next.failure = failure
    next.failure?.retryRequest = nil
    if next != self { return next }
    next.usage = AttemptUsage()
    next.failure = Failure(outcome: .failed, error: "the cluster refused the report of its end")
    return next == self ? nil : next
  }

  /// The message of the refusal, with the handler's line in place of the request's field.
  private func describe(_ refusal: WorkerInput.Refusal) -> String {
    guard let match = refusal.field.firstMatch(of: /events\[(\d+)\]\.?(.*)/),
      let index = Int(match.1), events.indices.contains(index)
    else { return refusal.message }
    var sentence = refusal.message
    // The message of a schema mismatch begins with the field without its JSON pointer.
    let fields = [refusal.field, String(refusal.field.prefix { $0 != "/" })]
    if let field = fields.first(where: { sentence.hasPrefix($0 + ": ") }) {
      sentence.removeFirst(field.count + 2)
    }
    let member = match.2.isEmpty ? "" : "\(match.2): "
    return "line \(events[index].line) on descriptor 4: \(member)\(sentence)"
  }
}

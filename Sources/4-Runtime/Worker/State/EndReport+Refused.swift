import Units

extension EndReport {
  /// Returns a smaller report to send after this one was permanently rejected, or nil if nothing
  /// more can be omitted.
  func reduced(after refusal: WorkerInput.Refusal) -> EndReport? {
    var next = EndReport(execution: execution, token: token, usage: usage)
    if !refusal.field.contains("report.outputs") { next.outputs = outputs }
    guard let failure else {
      // The attempt completed, but fails because it reported something invalid, such as an
      // oversized result or an undeclared event. A retry would repeat finished work.
      next.failure = Failure(
        outcome: .failed, error: describe(refusal), reason: refusal.reason, retryRequest: .final)
      return next
    }
    next.failure = failure
    if next.outputs.count < outputs.count {
      next.result = result
      return next
    }
    if !result.isEmpty, refusal.field == "fail.result" { return next }
    if case .hold(let hold) = failure.retryRequest {
      // At least delay this execution, so that it spares the resource that the handler wanted to
      // protect.
      next = self
      next.failure?.retryRequest =
        hold.snoozes ? .snooze(hold.duration) : .retryAfter(hold.duration)
      next.failure?.error += "; the hold applies only to this execution: \(refusal.message)"
      return next
    }
    let kept: RetryRequest? = failure.retryRequest == .final ? .final : nil
    next.failure?.retryRequest = kept
    if next != self { return next }
    (next.usage, next.outputs) = (AttemptUsage(), [])
    next.failure = Failure(
      outcome: .failed, error: "the cluster rejected the worker's report for this attempt",
      retryRequest: kept)
    return next == self ? nil : next
  }

  /// Returns the rejection's message, with the request's field replaced by the handler's line
  /// number.
  private func describe(_ refusal: WorkerInput.Refusal) -> String {
    guard let match = refusal.field.firstMatch(of: /events\[(\d+)\]\.?(.*)/),
      let index = Int(match.1), events.indices.contains(index)
    else { return refusal.message }
    var sentence = refusal.message
    // The message for a schema mismatch begins with the field name, without its JSON pointer.
    let fields = [refusal.field, String(refusal.field.prefix { $0 != "/" })]
    if let field = fields.first(where: { sentence.hasPrefix($0 + ": ") }) {
      sentence.removeFirst(field.count + 2)
    }
    let member = match.2.isEmpty ? "" : "\(match.2): "
    return "line \(events[index].line) on descriptor 4: \(member)\(sentence)"
  }
}

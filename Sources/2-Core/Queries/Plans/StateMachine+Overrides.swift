import Definitions
import Messages
import StateMachine
import Units

extension StateMachine {
  /// Returns the settings in which a run differs from its job.
  func overrides(of run: PlannedPart) -> [FieldChange] {
    let live = run.execution
    let definition = jobs[version: live.version].definition
    let job = definition.effectiveMessage
    var changes: [FieldChange] = []
    func add(_ field: String, _ before: String, _ after: String) {
      guard !after.isEmpty, after != before else { return }
      changes.append(FieldChange(field: field, before: before, after: after))
    }
    // A one-off command has no job of the user's that it could differ from.
    guard !jobs[job: live.job].isOneOff else { return [] }
    if let target = run.options.target {
      add("target", (job.target ?? Target()).inWords, target.inWords)
    }
    let placement = live.placement?.fixed ?? Placement()
    if let required = live.placement?.required?.text {
      let both = "(\(placement.required)) AND (\(required))"
      add("placement.required", placement.required, placement.required.isEmpty ? required : both)
    }
    add("placement.preferred", placement.preferred, live.placement?.preferred?.text ?? "")
    add("queue", definition.queue, queues[live.queue].name)
    add("priority", String(definition.priority), String(live.priority))
    add("child_policy", Self.text(job.childPolicy), Self.text(run.options.policy))
    let own = live.options.attempts ?? AttemptOptions()
    let before = Self.texts(job.retry.orEmpty, job.timeouts.orEmpty)
    for (old, new) in zip(before, Self.texts(own.retry.orEmpty, own.timeouts.orEmpty)) {
      add(old.key, old.value, new.value)
    }
    if let limits = live.options.limits {
      add("pools", Self.text(job.pools), Self.text(limits.pools))
      if limits.fromPayload & 1 == 0 { add("concurrency_key", "", limits.concurrencyKey ?? "") }
    }
    if let flow = flows[live.id], flow.source.kind == .items {
      let items = flow.members + flow.source.options.plan
      let more = items.count > Self.maxItemsShown ? ["\(items.count) in all"] : []
      let texts = items.prefix(Self.maxItemsShown).map {
        FanOutList.label(of: $0.input, maxBytes: 2_000) + ($0.input.count > 2_000 ? "…" : "")
      }
      add("items", "", (texts + more).joined(separator: ", "))
    }
    return changes
  }

  private static let maxItemsShown = 100

  /// Returns the fields of a retry policy and of timeouts as text, which is empty for a field that is
  /// not set.
  private static func texts(_ retry: RetryPolicy, _ timeouts: Timeouts)
    -> KeyValuePairs<String, String>
  {
    func number(_ value: UInt32) -> String { value == 0 ? "" : String(value) }
    func duration(_ value: TimeSpan?) -> String { value?.exactText ?? "" }
    let factor = retry.multiplierPermille
    let fraction = String(String(1_000 + factor % 1_000).dropFirst())
    let multiplier: String = factor == 0 ? "" : "\(factor / 1_000).\(fraction)"
    let retries: String = retry.retries.map { String($0) } ?? ""
    let codes: String = retry.finalExitCodes.map { String($0) }.joined(separator: ", ")
    return [
      "retry.retries": retries, "retry.backoff": text(retry.backoff),
      "retry.delay": duration(retry.delay), "retry.max_delay": duration(retry.maxDelay),
      "retry.jitter_percent": number(retry.jitterPercent), "retry.multiplier": multiplier,
      "retry.lost_limit": number(retry.lostLimit), "retry.final_exit_codes": codes,
      "retry.on_lost": text(retry.onLost), "timeouts.attempt": duration(timeouts.attempt),
      "timeouts.total": duration(timeouts.total), "timeouts.progress": duration(timeouts.progress),
      "timeouts.start_within": duration(timeouts.startWithin),
      "timeouts.finish_within": duration(timeouts.finishWithin),
      "timeouts.kill_grace": duration(timeouts.killGrace),
      "timeouts.max_overrun": duration(timeouts.maxOverrun),
      "timeouts.without_contact": duration(timeouts.withoutContact),
    ]
  }

  private static func text(_ choice: some WireEnum) -> String {
    guard choice.rawValue != 0, let name = choice.protoName else { return "" }
    return String(name.lowercased().map { $0 == "_" ? " " : $0 })
  }

  private static func text(_ claims: [PoolClaim]) -> String {
    claims.map { "\($0.pool)=\(max(1, $0.units))" }.joined(separator: ", ")
  }
}

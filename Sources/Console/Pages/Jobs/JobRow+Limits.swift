import Messages
import Units

extension FormRow<Job> {
  static let startLimits: [JobRow] = [
    rate(\.rate), burst(\.rate.orEmpty.burst),
    text(
      "rate.key_pointer", \.rate.orEmpty.keyPointer, "rate-pointer", "Key of the rate",
      hint: "A place in the payload, as /account. Each key has the whole rate."),
    lines(
      "pools", \.pools, "pool", "Pools", hint: "NAME or NAME=UNITS, one a line.", text: { $0.text },
      parse: { PoolClaim(text: $0.trimmed) }
    ).repeated(clearedBy: "no-pools"),
    number(
      "concurrency.limit_per_key", \.concurrency.orEmpty.limitPerKey, "concurrency-per-key",
      "Running with one key",
      hint: "Empty is any number."),
    text(
      "concurrency.key_pointer", \.concurrency.orEmpty.keyPointer, "concurrency-pointer",
      "Key of that limit",
      hint: "A place in the payload, as /host."),
    text(
      "fairness_pointer", \.fairnessPointer, "fairness-pointer", "Key for fair shares",
      hint: "A place in the payload, as /tenant. The keys take turns."),
    number(
      "fairness_weight", \.fairnessWeight, "fairness-weight", "Weight of a key",
      hint: "1 to 1000. Empty is 1."),
  ]
}

/// The rows that jobs and queues share.
extension FormRow {
  /// Another rate keeps the burst and the key, and none removes them.
  static func rate(_ value: any Path<RateLimit?>) -> FormRow {
    let field: @Sendable (Record) -> Field = {
      Field(
        "rate", "Rate", .text, $0[keyPath: value]?.text ?? "",
        hint: "The most starts, as 10/s or 100/5m.")
    }
    return FormRow("rate", "rate", field) { values, record throws(Failure) in
      let text = values.text("rate")
      var rate = RateLimit(text: text.filter { $0 != " " })
      guard rate != nil || text.isEmpty else {
        throw .field("rate", .fieldInvalid, "'\(text.prefix(bytes: 60))' is no rate such as 10/s")
      }
      let old = record[keyPath: value].orEmpty
      rate?.burst = old.burst
      rate?.keyPointer = old.keyPointer
      record[keyPath: value] = rate
    }
  }

  static func burst(_ value: any Path<UInt32>) -> FormRow {
    number(
      "rate.burst", value, "burst", "Burst", hint: "How many may start at once after a quiet time.")
  }
}

extension Job {
  var limitFacts: [(String, HTML?)] {
    func part(_ text: String, _ pointer: String) -> HTML {
      .line(.text(text), pointer.isEmpty ? nil : "by \(HTML.code(pointer))")
    }
    let limit = concurrency.orEmpty
    return [
      (
        "With one key",
        part(limit.limitPerKey == 0 ? "" : "\(limit.limitPerKey) at a time", limit.keyPointer)
      ),
      ("Rate", rate.map { .text($0.summary) }), ("Pools", PoolPages.links(pools)),
      ("Fair shares", part(fairnessWeight == 0 ? "" : "weight \(fairnessWeight)", fairnessPointer)),
    ]
  }
}

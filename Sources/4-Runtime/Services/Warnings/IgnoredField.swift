internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// A request field that is accepted although it has no effect. Earlier releases accepted it, so the
/// response carries a warning instead of an error. Remove a field from its table when it gains an
/// effect.
struct IgnoredField<Message>: Sendable {
  let path: String
  let why: String
  let isSet: @Sendable (Message) -> Bool

  init(_ path: String, _ why: String, isSet: @escaping @Sendable (Message) -> Bool) {
    self.path = path
    self.why = why
    self.isSet = isSet
  }

  var sentence: String { "\(path) has no effect: \(why)" }
}

/// A request, or part of a request, that has fields without effect.
protocol HasIdleFields {
  static var idleFields: [IgnoredField<Self>] { get }
}

extension HasIdleFields {
  /// Returns one warning for each ignored field that is set. Allocates nothing if there are none.
  ///
  /// - Parameter mask: the mask of an update, which reads no other fields.
  func ignoredFieldWarnings(mask: [String] = []) -> [String] {
    ignoredFields(mask: mask).map(\.message)
  }

  /// Like `ignoredFieldWarnings(mask:)`, but returns warnings with codes.
  func ignoredFields(mask: [String] = []) -> [Warning] {
    var warnings: [Warning] = []
    for field in Self.idleFields where field.isSet(self) {
      if mask.isEmpty
        || mask.contains(where: { field.path == $0 || field.path.hasPrefix($0 + ".") })
      {
        warnings.append(Warning(.fieldWithoutEffect, about: field.path, message: field.sentence))
      }
    }
    return warnings
  }
}

extension IgnoredField {
  /// These fields are ignored only with the mode ONE. A request's target without a mode modifies
  /// the job's target.
  fileprivate static func ofTarget(_ target: @escaping @Sendable (Message) -> Target?) -> [Self] {
    Target.spreadFields.map { path, isSet in
      Self(path, Target.runsOnce) { target($0).map { $0.mode == .one && isSet($0) } ?? false }
    }
  }
}

extension Job: HasIdleFields {
  static let idleFields: [IgnoredField<Job>] = [
    IgnoredField("concurrency.key_pointer", "concurrency.limit_per_key is not set") {
      $0.concurrency?.keyPointer.isEmpty == false && $0.concurrency?.limitPerKey == 0
    },
    IgnoredField(
      "approval", "it is empty, so executions start without approval; set approval.by to require it"
    ) {
      $0.approval == Approval()
    },
    IgnoredField("retry.max_delay", "retry.delay is longer, so every retry waits for retry.delay") {
      guard let delay = $0.retry?.delay, let maximum = $0.retry?.maxDelay else { return false }
      // Responses show the default maximum, and clients send it back. A fixed backoff needs no
      // maximum.
      return delay > maximum && !($0.retry?.backoff == .fixed && maximum == .seconds(300))
    },
  ]
}

extension EnqueueRequest: HasIdleFields {
  static let idleFields: [IgnoredField<EnqueueRequest>] =
    IgnoredField.ofTarget { $0.target } + [
      IgnoredField(
        "deduplication.conflict",
        "the request has no deduplication key, unless the job supplies one"
      ) {
        guard let rule = $0.deduplication, $0.dedupKey.isEmpty, rule.keyPointer.isEmpty else {
          return false
        }
        return rule.conflict == .keep || rule.conflict == .refuse
      }
    ]
}

extension EnqueueRequest {
  var warnings: [String] {
    // Most requests set neither field, and searching the table would take longer than all other
    // checks.
    var warnings: [String] =
      switch (target, deduplication) {
      case (nil, nil): []
      default: ignoredFieldWarnings()
      }
    if let startByTime, startByTime != .epoch, startByTime <= Node.wallClock {
      warnings.append(
        "start_by_time is in the past, so the execution expires unless it has already started")
    }
    return warnings
  }
}

extension ExecuteJobRequest: HasIdleFields {
  static let idleFields: [IgnoredField<ExecuteJobRequest>] =
    IgnoredField.ofTarget { $0.target } + [
      IgnoredField("wait", "a dry run starts no execution to wait for") {
        $0.wait && $0.validateOnly
      }
    ]
}

extension RequeueExecutionsRequest: HasIdleFields {
  static let idleFields = [
    IgnoredField<RequeueExecutionsRequest>("content_type", "the request has no payload") {
      $0.payload.isEmpty && !$0.contentType.isEmpty
    }
  ]
}

extension UpdateJobRequest: HasIdleFields {
  static let idleFields = [
    IgnoredField<UpdateJobRequest>("name", "a job cannot be renamed; create a new job instead") {
      $0.updateMask == ["name"]
    }
  ]
}

extension Hello: HasIdleFields {
  static let idleFields = [
    IgnoredField<Hello>(
      "unanswered", "send those messages again instead; none of them will be applied twice"
    ) {
      !$0.unanswered.isEmpty
    }
  ]
}

extension UpdateScheduleRequest {
  /// A schedule that is updated by ID keeps its name and its job. Only the response contains those,
  /// so the warnings are computed from it.
  var warnings: AnswerWarnings? {
    guard let new = schedule else { return nil }
    let (name, job, mask) = (new.name, new.job, updateMask)
    let (isByID, isDryRun) = (!new.id.isEmpty, validateOnly)
    let why = "a schedule cannot be renamed or moved to another job; create a new schedule instead"
    return AnswerWarnings(Schedule.self) { answer in
      let now = (isDryRun ? nil : answer.updateTime) ?? Node.wallClock
      answer.warnings += answer.definitionWarnings(mask: mask, now: now)
      for (path, asked, kept) in [("name", name, answer.name), ("job", job, answer.job)]
      where isByID && !asked.isEmpty && asked != kept && (mask.isEmpty || mask.contains(path)) {
        answer.warnings.append("\(path) has no effect: \(why)")
      }
    }
  }
}

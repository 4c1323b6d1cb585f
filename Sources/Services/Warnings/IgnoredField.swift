internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// A field of a request that is accepted although it has no effect. Earlier releases accepted it, so it
/// is not refused; the answer warns instead. A field leaves its table when it begins to act.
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

/// A request, or a part of one, that has such fields.
protocol HasIdleFields {
  static var idleFields: [IgnoredField<Self>] { get }
}

extension HasIdleFields {
  /// One for each idle field that is set. Without any, nothing is allocated.
  ///
  /// - Parameter mask: of an update, which reads no other fields.
  func ignoredFieldWarnings(mask: [String] = []) -> [String] {
    ignoredFields(mask: mask).map(\.message)
  }

  /// The same warnings with their codes.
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
  /// A request's target without a mode changes that of its job.
  fileprivate static func ofTarget(_ target: @escaping @Sendable (Message) -> Target?) -> [Self] {
    Target.spreadFields.map { path, isSet in
      Self(path, Target.runsOnce) { target($0).map { $0.mode == .one && isSet($0) } ?? false }
    }
  }
}

extension Job: HasIdleFields {
  static let idleFields: [IgnoredField<Job>] = [
    IgnoredField("concurrency.key_pointer", "the job has no concurrency.limit_per_key") {
      $0.concurrency?.keyPointer.isEmpty == false && $0.concurrency?.limitPerKey == 0
    },
    IgnoredField("approval", "it is empty, so executions start without one: set approval.by") {
      $0.approval == Approval()
    },
    IgnoredField("retry.max_delay", "retry.delay is longer, and every wait is that long") {
      guard let delay = $0.retry?.delay, let maximum = $0.retry?.maxDelay else { return false }
      // Answers show the default maximum, and clients send it back; a fixed wait needs none.
      return delay > maximum && !($0.retry?.backoff == .fixed && maximum == .seconds(300))
    },
  ]
}

extension EnqueueRequest: HasIdleFields {
  static let idleFields: [IgnoredField<EnqueueRequest>] =
    IgnoredField.ofTarget { $0.target } + [
      IgnoredField(
        "deduplication.conflict", "the request has no dedup_key, unless its job gives it one"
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
    // Most requests have neither, and the table would take longer than all other checks.
    var warnings: [String] =
      switch (target, deduplication) {
      case (nil, nil): []
      default: ignoredFieldWarnings()
      }
    if let startByTime, startByTime != .epoch, startByTime <= Node.wallClock {
      warnings.append("start_by_time has passed, so an execution that has not started expires")
    }
    return warnings
  }
}

extension ExecuteJobRequest: HasIdleFields {
  static let idleFields: [IgnoredField<ExecuteJobRequest>] =
    IgnoredField.ofTarget { $0.target } + [
      IgnoredField("wait", "validate_only starts nothing") { $0.wait && $0.validateOnly }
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
    IgnoredField<UpdateJobRequest>("name", "a job cannot be renamed, so create another one") {
      $0.updateMask == ["name"]
    }
  ]
}

extension Hello: HasIdleFields {
  static let idleFields = [
    IgnoredField<Hello>("unanswered", "send those changes again, which applies none of them twice")
    {
      !$0.unanswered.isEmpty
    }
  ]
}

extension UpdateScheduleRequest {
  /// A schedule that is found by its id keeps its name and its job. Only the answer has those.
  var warnings: AnswerWarnings? {
    guard let new = schedule else { return nil }
    let (name, job, mask) = (new.name, new.job, updateMask)
    let (isByID, isDryRun) = (!new.id.isEmpty, validateOnly)
    let why = "a schedule keeps its name and its job, so create another one"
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

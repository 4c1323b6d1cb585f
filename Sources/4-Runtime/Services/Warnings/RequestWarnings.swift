internal import Messages
internal import Node
internal import StateMachine
internal import Units

extension Job {
  /// Returns warnings about the fields without effect that `IgnoredFields` lets a stored job keep.
  ///
  /// - Parameter mask: the mask of an update, which is warned only about the parts that it affects.
  func ignoredFieldWarnings(mask: [String] = []) -> [Warning] {
    let changed = mask.map { $0.prefix { $0 != "." } }
    // These fields decide which of the others apply.
    let affectsAll = mask.contains { ["command", "handler", "steps", "workspace"].contains($0) }
    return fieldsWithoutEffect.filter {
      mask.isEmpty || affectsAll || changed.contains($0.path.prefix { $0 != "." })
    }
    .map { Warning(.fieldWithoutEffect, about: $0.path, message: $0.message) }
  }
}

extension UpdateJobRequest {
  /// A mask that has only the name changes nothing. It is not an error, because the gateway sends it
  /// for a PATCH without changes.
  var nameWarnings: [Warning] {
    guard updateMask == ["name"] else { return [] }
    let text = "name has no effect: a job cannot be renamed; create a new job instead"
    return [Warning(.fieldWithoutEffect, about: "name", message: text)]
  }
}

extension EnqueueRequest {
  var warnings: [String] {
    guard let startByTime, startByTime != .epoch, startByTime <= Node.wallClock else { return [] }
    return ["start_by_time is in the past, so the execution expires unless it has already started"]
  }
}

extension UpdateScheduleRequest {
  /// Only the response contains the whole schedule, so the warnings are computed from it.
  var warnings: AnswerWarnings {
    AnswerWarnings(Schedule.self) { [mask = updateMask, isDryRun = validateOnly] answer in
      let now = (isDryRun ? nil : answer.updateTime) ?? Node.wallClock
      answer.warnings += answer.definitionWarnings(mask: mask, now: now)
    }
  }
}

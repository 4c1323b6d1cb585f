internal import Messages
internal import Node
internal import StateMachine

extension Job {
  /// The warning about a manual change, if the job comes from an owner's files.
  /// - Parameter mask: the fields that were changed, or empty if they are unknown.
  func syncWarnings(changing mask: [String] = []) -> [Warning] {
    guard !owner.isEmpty else { return [] }
    // A library lists the fields that its code sets in these labels, and keeps all other fields.
    let record = labels.filter { $0.key.hasPrefix("set-by-code") }
      .sorted { ($0.key.count, $0.key) < ($1.key.count, $1.key) }.map(\.value).joined()
    guard record.isEmpty else {
      let set = record.split(separator: ",").map { "\($0)." } + ["handler.", "command.", "steps."]
      let reset = mask.filter { path in
        set.contains { $0.hasPrefix(path + ".") || path.hasPrefix($0) }
      }
      let fields = mask.isEmpty ? "some of these settings" : reset.joined(separator: ", ")
      let text = "the code of '\(owner)' sets \(fields), and its next deploy restores those values"
      return fields.isEmpty ? [] : [Warning(.undoneBySync, about: owner, message: text)]
    }
    let text = """
      job '\(name)' is defined in the files of owner '\(owner)', so the next sync or apply undoes this \
      change: edit those files to keep it
      """
    return [Warning(.undoneBySync, about: owner, message: text)]
  }

  /// The warning about disabling the job. A file undoes that only if it has the key `enabled`.
  var stopWarnings: [Warning] {
    guard !owner.isEmpty, !labels.contains(where: { $0.key.hasPrefix("set-by-code") }) else {
      return syncWarnings(changing: ["enabled"])
    }
    let text = """
      job '\(name)' is defined in the files of owner '\(owner)': if they say 'enabled: true', the next \
      sync or apply undoes this stop, so remove that key
      """
    return [Warning(.undoneBySync, about: owner, message: text)]
  }
}

extension ServiceContext {
  /// Adds the warning of a schedule's job to the response that contains the schedule.
  func withSyncWarning(_ answer: NodeAnswer) -> NodeAnswer {
    guard case .success(let bytes) = answer.result,
      let schedule = try? Schedule(decoding: bytes),
      let job = node.readMachine({ $0.ownership(ofJob: schedule.job) }),
      // A library keeps the schedules that operators have added.
      !job.isSetByCode
        || schedule.labels.contains(where: { $0.key == "set-by-code" })
    else { return answer }
    let texts = job.syncWarnings().map(\.message)
    return answer.with(AnswerWarnings(texts, in: \Schedule.warnings))
  }
}

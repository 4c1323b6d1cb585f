internal import Messages
internal import Node
internal import StateMachine

extension Job {
  /// The warning about a manual change, if the job comes from an owner's files.
  var syncWarnings: [Warning] {
    guard !owner.isEmpty else { return [] }
    let text = """
      job '\(name)' is defined in the files of owner '\(owner)', so the next sync or apply undoes this \
      change: edit those files to keep it
      """
    return [Warning(.undoneBySync, about: owner, message: text)]
  }
}

extension ServiceContext {
  /// Adds the warning of a schedule's job to the response that contains the schedule.
  func withSyncWarning(_ answer: NodeAnswer) -> NodeAnswer {
    guard case .success(let bytes) = answer.result,
      let name = (try? Schedule(decoding: bytes))?.job,
      let owner = node.readMachine({ $0.owner(ofJob: name) })
    else { return answer }
    let texts = Job(name: name, owner: owner).syncWarnings.map(\.message)
    return answer.with(AnswerWarnings(texts, in: \Schedule.warnings))
  }
}

import Definitions
import Messages
import Units

/// A definition supplies values too: the defaults of parameters and the payloads of steps. In a run that
/// no caller has asked for, the people who set these values count as requesters.
extension StateMachine {
  /// Returns `JobState.valueAuthors` for a new definition. Each value has its own author, so that an
  /// edit of one value does not clear the author of another.
  func valueAuthors(of new: JobDefinition, replacing job: Int32?, by principal: String)
    -> Boxed<[String]>?
  {
    let (editor, known) = (author(principal), job.flatMap { jobs[job: $0].valueAuthors?.value })
    guard !editor.isEmpty || known != nil else { return nil }
    let old = job.map { jobs[version: jobs[job: $0].current].definition.suppliedValues } ?? []
    let kept = Dictionary(zip(old, known ?? old.map { _ in "" })) { first, _ in first }
    let authors = new.suppliedValues.map { kept[$0] ?? editor }
    return authors.allSatisfy(\.isEmpty) ? nil : Boxed(authors)
  }

  /// Returns the authors of the values that an execution takes from its job's definition.
  func valueAuthors(of new: NewExecution) -> [String] {
    guard let authors = jobs[job: new.job].valueAuthors?.value, !new.options.isOwnPart else {
      return []
    }
    // The principal of an event's run is its publisher, who may not know what the event starts.
    let isByEvent = new.origin == .listener || new.inherited.map { $0.event != .none } == true
    guard new.principal.isEmpty || isByEvent else { return [] }
    let found = parameters(ofVersion: jobs[job: new.job].current)
    let (defaults, values) = (found?.defaults ?? [], found?.values(in: new.payload) ?? [])
    let used = zip(defaults, authors).filter { values.value(named: $0.0.key) == $0.0.value }
    return used.map(\.1) + authors.dropFirst(defaults.count)
  }
}

extension JobDefinition {
  /// The defaults and then the steps' own payloads, each with the names that say where it goes.
  fileprivate var suppliedValues: [[Bytes]] {
    var values = (message.parameters?.defaults ?? []).map {
      [Bytes($0.key.utf8), Bytes($0.value.encoded.utf8)]
    }
    for step in steps where !step.payload.isEmpty || !step.forEach.isEmpty {
      values.append(
        [step.name, step.jobName, step.forEach].map { Bytes($0.utf8) } + [step.payload])
    }
    return values
  }
}

internal import Masking
internal import Messages
internal import Units

/// A response whose passwords `ViewerPasswords` hides. Which records it asks the visitor about must not
/// depend on the visitor's answers.
protocol HoldsPasswords: WireMessage {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor)
}

extension Array where Element: HoldsPasswords {
  fileprivate mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    for index in indices { self[index].hidePasswords(&visitor) }
  }
}

// MARK: Definitions

extension Job: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    guard let rule = visitor.rule(for: .job(id.isEmpty ? name : id)) else { return }
    let schema = payloadSchema
    self = withoutPasswords
    if rule.keepsDefaults { payloadSchema = schema }
  }
}

extension Schedule: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    hidePasswords(&visitor, of: job, under: [])
  }

  fileprivate mutating func hidePasswords(
    _ visitor: inout some PasswordVisitor, of job: String, under schemas: [Bytes]
  ) {
    guard !payload.isEmpty, var rule = visitor.rule(for: .schedule(job: job)) else { return }
    rule.schemas += schemas
    payload = visitor.passwords(rule, event: nil).hiding(in: payload)
  }
}

extension JobRevision: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    let schemas = job.map { [$0.payloadSchema] } ?? []
    for index in schedules.indices {
      let name = job.map { $0.id.isEmpty ? $0.name : $0.id } ?? schedules[index].job
      schedules[index].hidePasswords(&visitor, of: name, under: schemas)
    }
    job?.hidePasswords(&visitor)
  }
}

extension ListJobsResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    jobs.hidePasswords(&visitor)
  }
}

extension ListJobVersionsResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    versions.hidePasswords(&visitor)
  }
}

extension ListSchedulesResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    schedules.hidePasswords(&visitor)
  }
}

extension SummarizeJobsResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    for index in jobs.indices {
      jobs[index].stuck?.hidePasswords(&visitor)
      jobs[index].schedules.hidePasswords(&visitor)
    }
  }
}

extension ApplyJobsResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    // A new job contains only what the caller has sent.
    for index in items.indices where items[index].before != nil {
      items[index].before?.hidePasswords(&visitor)
      items[index].after?.hidePasswords(&visitor)
    }
  }
}

extension Module: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    guard visitor.rule(for: .module(name)) != nil else { return }
    manifest = Passwords.hiding(inManifest: manifest)
  }
}

extension ListModulesResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    modules.hidePasswords(&visitor)
  }
}

// MARK: Runs

extension Execution: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    guard let rule = visitor.rule(for: .execution(self)) else { return }
    let passwords = visitor.passwords(rule, event: (try? JSON(parsing: payload))?["event"]?.text)
    payload = passwords.hiding(in: payload)
    parameters = passwords.hiding(inParameters: parameters)
    item = Passwords().hiding(in: item)
    command = Passwords.hiding(inText: command)
  }
}

extension ListExecutionsResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    executions.hidePasswords(&visitor)
  }
}

extension FollowExecutionResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    guard case .state(var state)? = item else { return }
    state.hidePasswords(&visitor)
    item = .state(state)
  }
}

extension GetFlowResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    // A part that has not started has no job of its own yet.
    let top = nodes.first?.execution?.job ?? ""
    for index in nodes.indices {
      let job = nodes[index].execution?.job ?? ""
      nodes[index].execution?.hidePasswords(&visitor)
      guard visitor.rule(for: .job(job.isEmpty ? top : job)) != nil else { continue }
      nodes[index].label = Passwords.hiding(inText: nodes[index].label)
      nodes[index].doneNote = Passwords.hiding(inText: nodes[index].doneNote)
      nodes[index].outputs = Passwords.hiding(inVariables: nodes[index].outputs)
    }
  }
}

extension RunPlan: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    let waits = parts.contains(where: \.needsApproval)
    if visitor.rule(for: .plan(job: parts.first?.job ?? "", needsApproval: waits)) != nil {
      overrides = overrides.map { Masker().mask($0) }
    }
    for index in parts.indices
    where visitor.rule(for: .plan(job: parts[index].job, needsApproval: waits)) != nil {
      parts[index].command = Passwords.hiding(inText: parts[index].command)
    }
  }
}

// MARK: Events

extension Event: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    guard !payload.isEmpty, let rule = visitor.rule(for: .event(self)) else { return }
    payload = visitor.passwords(rule, event: name).hiding(in: payload)
  }
}

extension ListEventsResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    events.hidePasswords(&visitor)
  }
}

extension SubscribeResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    guard case .event(var event)? = item else { return }
    event.hidePasswords(&visitor)
    item = .event(event)
  }
}

extension ListDeadLettersResponse: HoldsPasswords {
  mutating func hidePasswords(_ visitor: inout some PasswordVisitor) {
    for index in deadLetters.indices { deadLetters[index].event?.hidePasswords(&visitor) }
  }
}

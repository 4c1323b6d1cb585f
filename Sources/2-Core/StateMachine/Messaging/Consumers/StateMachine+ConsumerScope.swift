public import Definitions
import Messages
public import Units

/// Access rules for consumers. A consumer's events are not filtered by the caller's rights, because
/// hidden events would be skipped for the whole group. Instead, the caller needs the right to see
/// every event that the consumer can select.
extension StateMachine {
  func scope(creating consumer: Consumer) -> CommandScope {
    CommandScope(items(of: consumer, named: consumer.name, exists: false), subject: consumer.name)
  }

  func scope(updating request: UpdateConsumerRequest) -> CommandScope {
    let new = request.consumer ?? Consumer()
    var scope = scope(consumer: new.reference)
    if let index = consumers.resources.index(nameOrID: new.reference),
      let merged = try? ConsumerDefinition.merge(
        new, into: consumers[index].definition.message, mask: request.updateMask)
    {
      scope.items += items(of: merged, named: new.reference, exists: true)
    }
    return scope
  }

  func scope(consumer text: String) -> CommandScope {
    guard let index = consumers.resources.index(nameOrID: text) else {
      return CommandScope([Item(kind: .consumer, name: text, target: .cluster)])
    }
    var message = consumers[index].definition.message
    // The owner must be able to delete a consumer whose job no longer exists.
    if jobs.slot(of: consumers[index].definition.job) == nil { message.job = "" }
    return CommandScope(items(of: message, named: text, exists: true), subject: message.name)
  }

  /// Acknowledgements are not audited, just like workers' reports.
  func scope(receiving text: String) -> CommandScope {
    CommandScope(scope(consumer: text).items, subject: nil)
  }

  package func scope(of target: EventSelection.Target, named name: String) -> CommandScope {
    guard target.isJob else { return scope(consumer: target.id == .none ? name : target.id.text) }
    let job = self.target(ofJob: target.id == .none ? name : target.id.text)
    return CommandScope([Item(kind: .job, name: name, target: job)])
  }

  private func items(of consumer: Consumer, named text: String, exists: Bool) -> [Item] {
    var items = [
      Item(
        kind: .consumer, name: text, target: AccessTarget(name: consumer.name), isLookedUp: exists)
    ]
    if !consumer.job.isEmpty {
      items.append(Item(kind: .job, name: consumer.job, target: target(ofJob: consumer.job)))
    }
    let names = consumer.filter?.names ?? []
    let selectsRuntime = !names.isEmpty || consumer.filter?.includeSystem == true
    return items
      + (names.isEmpty ? ["**"] : names).map { item(reading: $0, selectsRuntime: selectsRuntime) }
  }

  /// Returns the right that is needed to receive all events that match a pattern.
  func item(reading pattern: String, selectsRuntime: Bool) -> CommandScope.Item {
    // The pattern can be checked like a name: a binding's pattern matches it as text only if the
    // binding covers every name that the pattern covers.
    var item = Item(
      kind: .event, name: pattern, target: AccessTarget(name: pattern), isLookedUp: false,
      role: .viewer)
    for name in RuntimeEvents.names where selectsRuntime && EventPattern.matches(pattern, name) {
      item.target = .cluster
      // These events contain session ids, which viewers may not see.
      if name.utf8.starts(with: "worker.".utf8) { item.role = .operator }
    }
    return item
  }

  /// Returns the id of the consumer whose events a principal requests, or the reason why the
  /// request is refused.
  public func consumer(_ text: String, for principal: String, method: String)
    -> Result<RecordID, Refusal>
  {
    Result { () throws(Refusal) in
      if access.isOn { try check(scope(consumer: text), for: principal, (method, .operator)) }
      return consumers[try consumerOfClients(text)].id
    }
  }
}

import Definitions
import Messages
public import Units

/// Maintains an event type for every event that a module declares, whether or not the module is
/// enabled.
extension StateMachine {
  private static let maxAdoptedPerEntry = 1_000

  private static func emitterField(_ index: Int, _ key: String) -> String {
    "manifest/capabilities/events/emitters/\(index)/\(key)"
  }

  /// Modules that emit the same event must not disagree about its schema or its retention.
  func checkEventTypes(of module: ModuleState) throws(Refusal) {
    let others = declarations(of: module.declaredEvents, besides: module.name)
    for (index, (emitter, own)) in zip(module.emitters, module.declarations).enumerated()
    where own != EmitterDeclaration() {
      if module.emitters[..<index].contains(where: { $0.key == emitter.key }) {
        throw .givenTwice(StateMachine.emitterField(index, "event"), name: emitter.key)
      }
      for other in others[emitter.key] ?? [] {
        if !own.schema.isEmpty, !other.schema.isEmpty, own.schema != other.schema {
          throw .emitterConflict(StateMachine.emitterField(index, "schema"), module: other.module)
        }
        if own.retention != nil, other.retention != nil, own.retention != other.retention {
          throw .emitterConflict(
            StateMachine.emitterField(index, "retention"), module: other.module)
        }
      }
    }
  }

  /// Applies the differences between two manifests to the event types, so that a value set by an
  /// operator is kept until the manifest changes that field.
  /// - Parameter module: An empty module if `old` is being deleted.
  mutating func declareEventTypes(
    of module: ModuleState, since old: ModuleState, _ output: inout ApplyOutput
  ) {
    guard version.follows(settled: .eventTypes) else { return }
    let moduleName = old.name.isEmpty ? module.name : old.name
    var seen: Set<String> = []
    let names = (module.declaredEvents + old.declaredEvents).filter { seen.insert($0).inserted }
    let declared = declarations(of: names, besides: moduleName)
    for name in names {
      let (new, others) = (module.eventType(name), declared[name] ?? [])
      guard let known = eventTypes[name] else {
        if let new { adopt(others + [new], &output) }
        continue
      }
      var type = known
      if new == nil, type.module == moduleName {
        guard type.isEdited || !others.isEmpty else {
          replaceEventType(known, with: nil, &output)
          continue
        }
        type.module = others.first?.module ?? ""
      }
      type.definition.follow(
        from: old.eventType(name), to: new, others: others, isOwner: known.module == moduleName)
      guard type != known else { continue }
      type.version += 1
      type.updated = time
      replaceEventType(known, with: type, &output)
    }
  }

  /// Creates missing types: those of modules from earlier machine versions, and those for which an
  /// entry had no ids left.
  mutating func adoptEmitters(_ output: inout ApplyOutput) {
    guard !eventTypes.hasAllEmitters, version.follows(settled: .eventTypes) else { return }
    let missing = modules.modules.flatMap(\.declaredEvents).filter { eventTypes[$0] == nil }
    let names = Array(missing.prefix(StateMachine.maxAdoptedPerEntry))
    let declared = declarations(of: names, besides: "")
    eventTypes.hasAllEmitters = names.count == missing.count
    for name in names where eventTypes[name] == nil { adopt(declared[name] ?? [], &output) }
  }

  /// Creates a type from the modules' declarations, unless the entry has no id to spare.
  private mutating func adopt(_ declared: [EventType], _ output: inout ApplyOutput) {
    guard entry.room > StateMachine.margin, let first = declared.first else {
      eventTypes.hasAllEmitters = false
      return
    }
    var type = EventTypeState(name: first.name, creator: first.creator, at: time)
    type.module = first.module
    for item in declared { type.definition.follow(from: nil, to: item, others: [], isOwner: false) }
    type.id = entry.nextID()
    replaceEventType(nil, with: type, &output)
  }

  /// Returns the other modules' declarations of these events, by event name and in module order.
  private func declarations(of names: [String], besides module: String) -> [String: [EventType]] {
    guard !names.isEmpty else { return [:] }
    let wanted = Set(names)
    var found: [String: [EventType]] = [:]
    for other in modules.modules where other.name != module {
      for name in other.declaredEvents where wanted.contains(name) {
        if let type = other.eventType(name) { found[name, default: []].append(type) }
      }
    }
    return found
  }

  /// Returns the emitters whose schema or retention is new or changed compared with the previous
  /// manifest.
  private func newRules(in manifest: Manifest) -> [(index: Int, name: String, schema: Bytes)] {
    let old = modules.index(ofName: manifest.name).map { modules.modules[$0] }
    return zip(manifest.emitters, manifest.declarations).enumerated().compactMap { index, pair in
      let (before, new) = (old?.eventType(pair.0.key), pair.1)
      let isNew =
        !new.schema.isEmpty && new.schema != before?.schema
        || new.retention != nil && new.retention != before?.retention
      return isNew ? (index, pair.0.key, new.schema) : nil
    }
  }

  /// A schema or retention rule affects all events of that name, whoever publishes them, so the
  /// right to apply the module is not enough.
  func scopeItems(emittersOf manifest: Manifest) -> [CommandScope.Item] {
    newRules(in: manifest).flatMap { scopeItems(eventType: $0.name) }
  }

  /// Returns the schemas that a command sets on event types. `Services` must be able to enforce
  /// them.
  public func eventSchemas(definedBy command: Command) -> [(field: String, source: Bytes)] {
    var found: [(field: String, source: Bytes)] = []
    switch command.header.kind {
    case .createEventType:
      let given = (try? CreateEventTypeRequest(decoding: command.body))?.eventType
      found = [("event_type.schema", given?.schema ?? [])]
    case .updateEventType:
      guard let request = try? UpdateEventTypeRequest(decoding: command.body),
        request.updateMask.isEmpty || request.updateMask.contains("schema")
      else { break }
      found = [("event_type.schema", request.eventType?.schema ?? [])]
    case .applyModule:
      guard let request = try? ApplyModuleRequest(decoding: command.body),
        let manifest = try? manifest(of: request)
      else { break }
      found = newRules(in: manifest).map {
        (StateMachine.emitterField($0.index, "schema"), $0.schema)
      }
    default: break
    }
    return found.filter { (1...JobValidation.maxSchemaBytes).contains($0.source.count) }
  }
}

extension EventType {
  /// Applies the fields that a module has changed. A field that the module no longer sets falls
  /// back to another module's value.
  /// - Parameter isOwner: Whether the type belongs to this module. Other modules can only fill in a
  ///   missing description or owner.
  fileprivate mutating func follow(
    from old: EventType?, to new: EventType?, others: [EventType], isOwner: Bool
  ) {
    func take<Value: Equatable>(_ field: WritableKeyPath<EventType, Value>, overrides: Bool) {
      let unset = EventType()[keyPath: field]
      let (before, after) = (old?[keyPath: field] ?? unset, new?[keyPath: field] ?? unset)
      let current = self[keyPath: field]
      guard before != after else { return }
      if after != unset {
        if overrides || current == unset || current == before { self[keyPath: field] = after }
      } else if current == before {
        self[keyPath: field] = others.map { $0[keyPath: field] }.first { $0 != unset } ?? unset
      }
    }
    take(\.description, overrides: isOwner)
    take(\.owner, overrides: isOwner)
    take(\.schema, overrides: true)
    take(\.retention, overrides: true)
  }
}

extension ModuleState {
  /// The event names of the module's emitters, followed by those of its routes. A name may appear
  /// more than once.
  var declaredEvents: [String] { emitters.map(\.key) + routes.map(\.event) }

  /// Returns the manifest's declaration of an event, or nil if the manifest does not declare the
  /// event.
  func eventType(_ name: String) -> EventType? {
    var type = EventType(name: name, module: self.name, creator: appliedBy)
    guard let index = emitters.firstIndex(where: { $0.key == name }) else {
      return routes.contains { $0.event == name } ? type : nil
    }
    type.description = emitters[index].value
    if let declared = declarations.dropFirst(index).first {
      type.schema = declared.schema
      type.retention = declared.retention
      type.owner = declared.owner
    }
    return type
  }
}

import Definitions
import Messages
import StateMachine
import Units

/// Renders event types, together with the emitters, listeners and consumers that a principal may
/// see.
struct EventTypeView {
  private typealias Party = (name: String, pattern: TypePattern)

  /// The maximum number of names in each list of a type.
  static let maxNames = 100

  private let ledger: EventLedger
  private var emitters: [Party] = []
  private var listeners: [Party] = []
  private var consumers: [(name: String, matcher: EventMatcher, patterns: [TypePattern])] = []

  init(_ machine: StateMachine, _ visibility: Visibility) {
    ledger = machine.eventLedger
    for module in machine.modules.modules where visibility.shows(module: module.name) {
      emitters += module.emitters.map { (module.name, TypePattern($0.key)) }
      emitters += module.routes.map { ("\(module.name)/\($0.name)", TypePattern($0.event)) }
    }
    for listener in machine.events.allListeners where visibility.shows(job: listener.job) {
      guard let slot = machine.jobs.slot(of: listener.job) else { continue }
      listeners.append((machine.jobs[job: slot].name, TypePattern(listener.pattern)))
    }
    for consumer in machine.consumers.resources.all where visibility.shows(name: consumer.name) {
      let matcher = consumer.definition.matcher
      consumers.append((consumer.name, matcher, matcher.typePatterns))
    }
  }

  /// The number of patterns that `message` compares.
  var work: Int { consumers.reduce(emitters.count + listeners.count) { $0 + $1.patterns.count } }

  /// Renders a type without `first_offset`, which requires a read from the store.
  func message(_ type: EventTypeState) -> EventType {
    let pattern = TypePattern(type.name)
    var message = type.definition
    message.id = Rendering.text(type.id)
    message.version = type.version
    message.module = type.module
    message.owner = type.owner
    message.creator = type.creator
    message.createTime = Rendering.time(type.created)
    message.updateTime = Rendering.time(type.updated)
    message.count = ledger[type.id].volume.count
    message.bytes = ledger[type.id].volume.bytes
    message.system = pattern.isSystem
    message.emitters = names(emitters.filter { $0.pattern.overlaps(pattern) }.map(\.name))
    message.listeners = names(listeners.filter { $0.pattern.overlaps(pattern) }.map(\.name))
    let runtimeNames = message.system ? pattern.runtimeNames : []
    let reading = consumers.filter {
      $0.patterns.contains(where: pattern.overlaps)
        && (runtimeNames.isEmpty || $0.matcher.coversAny(ofRuntime: runtimeNames))
    }
    message.consumers = names(reading.map(\.name))
    return message
  }

  private func names(_ all: [String]) -> [String] {
    Array(Set(all).sorted().prefix(EventTypeView.maxNames))
  }
}

extension EventTypeState {
  var owner: String {
    !definition.owner.isEmpty ? definition.owner : module.isEmpty ? creator : module
  }
}

public import Definitions
public import Messages
public import Units

/// A module, with the jobs and listeners of its manifest. They are registered while the module is
/// enabled.
public struct ModuleState: Sendable, Hashable {
  public internal(set) var id = RecordID.none
  public internal(set) var name = ""
  /// The version of the module's record, which increases with every change.
  public internal(set) var number: UInt64 = 1
  public internal(set) var isEnabled = false
  /// Who disabled the module. Nil if it was never enabled, or if that was not recorded.
  public internal(set) var disableRecord: DisableRecord?
  public internal(set) var created = Instant.epoch
  public internal(set) var updated = Instant.epoch
  public internal(set) var creator = ""
  /// The version string in the manifest.
  public internal(set) var release = ""
  public internal(set) var description = ""
  public internal(set) var bundle = ContentHash.zero
  public internal(set) var handlers: [Manifest.Handler] = []
  /// The manifest's listeners: event patterns, and the jobs that handle the events.
  public internal(set) var subscriptions: [Manifest.Subscription] = []
  /// The names and descriptions of the events that the manifest declares.
  public internal(set) var emitters: [Label] = []
  /// One declaration for each of `emitters`. Empty if the manifest was applied before machine
  /// version 9.
  package var declarations: [EmitterDeclaration] = []
  package var routes: [ModuleRoute] = []
  /// The jobs that the module last registered, in the manifest's order. They are suspended while
  /// the module is disabled.
  public internal(set) var jobs: [RecordID] = []
  public internal(set) var listeners: [Listener] = []
  /// The manifest's JSON, as it was uploaded.
  public internal(set) var manifest: Bytes = []
  /// When the manifest was applied, and by whom. The time is the epoch if that was not recorded.
  public internal(set) var applied = Instant.epoch
  public internal(set) var appliedBy = ""
  /// When the module was migrated to machine version 13, or the epoch if it was created later.
  package var migrated = Instant.epoch
  /// Past versions, newest first.
  public internal(set) var history: [PastModule] = []
  /// The files in the bundle that run as scripts although their extensions are those of function
  /// handlers. Nil if all such files run as scripts, as in every module from an earlier machine
  /// version.
  public internal(set) var scripts: [String]?

  public init() {}

  func encoded() -> Bytes {
    var record = RecordWriter(capacity: 512)
    // From format 2 on, each handler is followed by its schedules. In format 3, the manifest is
    // followed by the output of `writeEventParts`.
    let hasSchedules = hasEventParts || handlers.contains { !$0.schedules.isEmpty }
    record.byte((hasEventParts ? 3 : hasSchedules ? 2 : 1) | (migrated == .epoch ? 0 : 8))
    if migrated != .epoch { record.time(migrated) }
    record.text(name)
    record.number(number)
    record.flag(isEnabled)
    record.time(created)
    record.time(updated)
    record.text(creator)
    record.text(release)
    record.text(description)
    record.content(bundle)
    record.number(handlers.count)
    for handler in handlers {
      handler.write(to: &record)
      if hasSchedules { handler.writeSchedules(to: &record) }
    }
    record.number(subscriptions.count)
    for subscription in subscriptions {
      record.text(subscription.pattern)
      subscription.definition.write(to: &record)
    }
    record.number(emitters.count)
    for emitter in emitters {
      record.text(emitter.key)
      record.text(emitter.value)
    }
    record.number(jobs.count)
    for job in jobs { record.id(job) }
    record.number(listeners.count)
    for listener in listeners {
      record.text(listener.pattern)
      record.id(listener.job)
    }
    record.blob(manifest)
    if hasEventParts { writeEventParts(to: &record) }
    // Up to machine version 2, the record ends here.
    if applied == .epoch && disableRecord == nil && history.isEmpty && scripts == nil {
      return record.bytes
    }
    record.byte(disableRecord.map { $0.isPermanent ? 2 : 1 } ?? 0)
    if let disableRecord { disableRecord.write(to: &record) }
    record.time(applied)
    record.text(appliedBy)
    record.number(history.count)
    for past in history { past.write(to: &record) }
    if let scripts { record.texts(scripts) }
    return record.bytes
  }

  init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    let head = record.byte()
    let format = head & ~8
    guard (1...3).contains(format) else { return nil }
    if head & 8 != 0 { migrated = record.time() }
    self.id = id
    name = record.text()
    number = record.number()
    isEnabled = record.flag()
    created = record.time()
    updated = record.time()
    creator = record.text()
    release = record.text()
    description = record.text()
    bundle = record.content()
    for _ in 0..<record.items() {
      var handler = Manifest.Handler(from: &record)
      if format >= 2 { handler.readSchedules(from: &record) }
      handlers.append(handler)
    }
    for _ in 0..<record.items() {
      subscriptions.append(
        Manifest.Subscription(pattern: record.text(), definition: JobDefinition(from: &record)))
    }
    emitters = record.labels()
    for _ in 0..<record.items() { jobs.append(record.id()) }
    for _ in 0..<record.items() {
      listeners.append(Listener(pattern: record.text(), job: record.id()))
    }
    manifest = record.blob()
    if format == 3 { readEventParts(from: &record) }
    if !record.isAtEnd {
      let stop = record.byte()
      if stop != 0 { disableRecord = DisableRecord(from: &record) }
      disableRecord?.isPermanent = stop == 2
      applied = record.time()
      appliedBy = record.text()
      for _ in 0..<record.items() { history.append(PastModule(from: &record)) }
      if !record.isAtEnd { scripts = record.texts() }
    }
    if record.isDamaged { return nil }
  }

  private var hasEventParts: Bool {
    !routes.isEmpty || !declarations.isEmpty
      || subscriptions.contains { $0.options != ListenerOptions() }
  }

  private func writeEventParts(to record: inout RecordWriter) {
    for subscription in subscriptions { subscription.options.write(to: &record) }
    for listener in listeners { listener.options.write(to: &record) }
    record.number(routes.count)
    for route in routes { route.write(to: &record) }
    record.number(declarations.count)
    for declaration in declarations { declaration.write(to: &record) }
  }

  private mutating func readEventParts(from record: inout RecordReader) {
    for index in subscriptions.indices {
      subscriptions[index].options = ListenerOptions(from: &record)
    }
    for index in listeners.indices { listeners[index].options = ListenerOptions(from: &record) }
    for _ in 0..<record.items() { routes.append(ModuleRoute(from: &record)) }
    for _ in 0..<record.items() { declarations.append(EmitterDeclaration(from: &record)) }
  }
}

/// Modules sorted by id, and bundles sorted by hash. There are few of both, so lookups are linear.
package struct ModuleTable: Sendable {
  package var modules: [ModuleState] = []
  package var bundles: [BundleState] = []

  init() {}

  package func index(ofName name: String) -> Int? { modules.firstIndex { $0.name == name } }

  /// Looks for a name first and for an id second, because a name may look like another module's id.
  package func index(nameOrID text: String) -> Int? {
    index(ofName: text)
      ?? RecordID(text: text).flatMap { id in modules.firstIndex { $0.id == id } }
  }

  package func bundle(_ hash: ContentHash) -> Int? { bundles.firstIndex { $0.hash == hash } }

  mutating func put(_ bundle: BundleState) {
    if let index = self.bundle(bundle.hash) {
      bundles[index] = bundle
    } else {
      bundles.insert(bundle, at: bundles.firstIndex { bundle.hash < $0.hash } ?? bundles.endIndex)
    }
  }
}

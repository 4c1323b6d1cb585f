import Messages
import Units

/// A module's manifest. `ManifestPart` lists its keys. Any other key is refused with its path and
/// the keys that are allowed there.
struct Manifest {
  var name = ""
  var release = ""
  var description = ""
  var handlers: [ModuleState.Handler] = []
  var subscriptions: [ModuleState.Subscription] = []
  var emitters: [Label] = []

  static let mostBytes = 256 << 10
  /// The most handlers, listeners and emitters, each.
  static let most = 200

  /// - Parameter known: gives the current listeners of the module with that name; they keep their
  ///   names.
  init(
    parsing bytes: Bytes, at version: UInt32 = StateMachine.newestVersion,
    known: (String) -> [ModuleState.Subscription] = { _ in [] }
  ) throws(Refusal) {
    if let refusal = ManifestCheck.sizeRefusal(bytes) { throw refusal }
    let json: JSON
    do throws(JSON.SyntaxError) {
      json = try JSON(parsing: bytes)
    } catch {
      throw .jsonSyntax("manifest", line: error.line, column: error.column)
    }
    let root = try ManifestObject(json, "", .module, version)
    name = try root.text("name") ?? ""
    if let refusal = Names.refuse(name, "manifest/name") { throw refusal }
    release = try root.text("version") ?? ""
    description = try root.text("description") ?? ""
    guard let capabilities = try root.object("capabilities") else { return }
    for item in try capabilities.object("jobs")?.objects("handlers") ?? [] {
      handlers.append(try handler(item))
    }
    if let events = try capabilities.object("events") {
      for item in try events.objects("listeners") { subscriptions.append(try subscription(item)) }
      for item in try events.objects("emitters") {
        let event = try item.text("event") ?? ""
        if let refusal = Names.refuse(event: event, item.field("event")) { throw refusal }
        emitters.append(Label(event, try item.text("description") ?? ""))
      }
    }
    nameListeners(since: known(name))
    try refuseDuplicateNames()
  }

  private func handler(_ item: ManifestObject) throws(Refusal) -> ModuleState.Handler {
    let own = try item.text("name") ?? ""
    if let refusal = Names.refuse(own, item.field("name")) { throw refusal }
    var definition = try self.definition(item)
    definition.name = own
    definition.isEnabled = try item.flag("enabled") ?? true
    let schedule = try item.text("schedule") ?? ""
    let zone = try item.text("timezone") ?? ""
    var job = try message(definition, item)
    job.payloadSchema = try item.json("payloadSchema")
    definition.resource = job.encoded()
    return ModuleState.Handler(
      definition: definition, schedule: schedule, zone: zone.isEmpty ? "UTC" : zone)
  }

  /// A listener is a job too. If it has no name in the manifest, `nameListeners` gives it one.
  private func subscription(_ item: ManifestObject) throws(Refusal) -> ModuleState.Subscription {
    let pattern = try item.text("event") ?? ""
    if let refusal = Names.refuse(pattern: pattern, item.field("event")) { throw refusal }
    var definition = try self.definition(item)
    let own = try item.text("name") ?? ""
    if !own.isEmpty, let refusal = Names.refuse(own, item.field("name")) { throw refusal }
    definition.name = own
    definition.resource = try message(definition, item).encoded()
    return ModuleState.Subscription(pattern: pattern, definition: definition)
  }

  /// `on-vm-created` for `events/on-vm-created.sh`; empty if that is not a valid name.
  static func baseName(_ handler: String) -> String {
    let file = handler.utf8.split(separator: UInt8(ascii: "/")).last.map { Bytes($0) } ?? []
    let stem = file.lastIndex(of: UInt8(ascii: ".")).map { file[..<$0] } ?? file[...]
    // Names are ASCII, so it does not matter how a toolchain changes the case of other letters.
    let name = String(decoding: stem, as: UTF8.self).lowercased()
    return Names.refuse(name, "") == nil ? name : ""
  }

  static func listenerName(module: String, pattern: String, handler: String) -> String {
    let hash = Hash128(of: Bytes("\(pattern) \(handler)".utf8))
    let tail = String(RecordID(hash.low).text.lowercased().suffix(8))
    return "\(module.prefix(90)).on-\(tail)"
  }

  private func definition(_ item: ManifestObject) throws(Refusal) -> JobDefinition {
    var definition = JobDefinition()
    definition.module = name
    definition.handler = try item.text("handler") ?? ""
    try Manifest.check(path: definition.handler, item.field("handler"))
    if let timeout = try item.span("timeout") {
      definition.timeout = timeout
    }
    if let retries = try item.number("retries") {
      definition.attempts = UInt32(retries) + 1
    }
    if let queue = try item.text("queue") {
      if let refusal = Names.refuse(queue, item.field("queue")) { throw refusal }
      definition.queue = queue
    }
    if let priority = try item.number("priority") { definition.priority = UInt8(priority) }
    if let limit = try item.number("concurrency") {
      definition.concurrency = UInt32(limit)
    }
    if let limits = try item.object("resources") {
      definition.limits.memory = UInt64(try limits.number("memoryBytes") ?? 0)
      definition.limits.cpuMilliseconds =
        UInt64(try limits.span("cpuMilliseconds")?.milliseconds ?? 0)
      definition.limits.processes = UInt32(try limits.number("processes") ?? 0)
      definition.limits.files = UInt32(try limits.number("openFiles") ?? 0)
      definition.limits.fileSize = UInt64(try limits.number("fileBytes") ?? 0)
    }
    definition.config = try item.json("config")
    return definition
  }

  /// Refuses a path that is empty or leaves the bundle.
  private static func check(path: String, _ field: String) throws(Refusal) {
    let parts = path.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
    let isPlain = parts.allSatisfy {
      !$0.isEmpty && !$0.elementsEqual("..".utf8) && !$0.elementsEqual(".".utf8)
    }
    guard !path.isEmpty, isPlain else {
      throw .badPath(field, path: path)
    }
  }

  /// The message that is stored with a definition.
  private func message(_ definition: JobDefinition, _ item: ManifestObject) throws(Refusal) -> Job {
    var job = Job(name: definition.name, module: definition.module, handler: definition.handler)
    job.description = try item.text("description") ?? ""
    job.queue = definition.queue
    job.priority = UInt32(definition.priority)
    job.config = definition.config
    job.retry = RetryPolicy(retries: definition.attempts - 1)
    job.timeouts = Timeouts(attempt: definition.timeout)
    if definition.concurrency > 0 { job.concurrency = Concurrency(limit: definition.concurrency) }
    for label in try item.objects("indexedLabels") {
      job.indexedLabels.append(
        IndexedLabel(key: try label.text("key") ?? "", pointer: try label.text("pointer") ?? ""))
    }
    let field = item.field("indexedLabels")
    try IndexedLabelReading.check(job.indexedLabels, field) { "\(field)/\($0)/\($1)" }
    return JobReading.stored(job)
  }

  private func refuseDuplicateNames() throws(Refusal) {
    var names: Set<String> = []
    for (place, handler) in handlers.enumerated()
    where !names.insert(handler.definition.name).inserted {
      throw .givenTwice(
        "manifest/capabilities/jobs/handlers/\(place)/name", name: handler.definition.name)
    }
    for (place, listener) in subscriptions.enumerated()
    where !names.insert(listener.definition.name).inserted {
      throw .givenTwice(
        "manifest/capabilities/events/listeners/\(place)", name: listener.definition.name)
    }
  }
}

/// An object of a manifest, with its path.
private struct ManifestObject {
  private let members: [JSON.Member]
  private let path: String
  private let part: ManifestPart
  private let version: UInt32

  init(_ json: JSON, _ path: String, _ part: ManifestPart, _ version: UInt32) throws(Refusal) {
    guard case .object(let members) = json else {
      throw .wrongType("manifest\(path)", expected: .object)
    }
    let allowed = part.keys.filter { version >= $0.since }.map(\.name)
    for member in members where !allowed.contains(member.key) {
      throw .unknownMember("manifest\(path)/\(member.key)", allowed: allowed)
    }
    self.members = members
    self.path = path
    self.part = part
    self.version = version
  }

  func field(_ name: String) -> String { "manifest\(path)/\(name)" }

  private func member(_ name: String) -> JSON? { members.first { $0.key == name }?.value }

  /// Programs that write manifests put `null` for what is absent, and `300000.0` for a whole number.
  private func value(_ name: String) -> JSON? {
    let value = member(name)
    guard version >= .functions else { return value }
    guard case .number(let text) = value else { return value == .null ? nil : value }
    let parts = text.utf8.split(separator: UInt8(ascii: "."))
    guard parts.count == 2, parts[1].allSatisfy({ $0 == UInt8(ascii: "0") }) else { return value }
    return .number(String(decoding: parts[0], as: UTF8.self))
  }

  func text(_ name: String) throws(Refusal) -> String? {
    guard case .text(let most) = part.value(of: name), let value = value(name) else { return nil }
    guard case .string(let text) = value else {
      throw .wrongType(field(name), expected: .string)
    }
    try Bounds.check(text: text, field(name), most)
    return text
  }

  func flag(_ name: String) throws(Refusal) -> Bool? {
    guard let value = value(name) else { return nil }
    guard case .bool(let flag) = value else {
      throw .wrongType(field(name), expected: .flag)
    }
    return flag
  }

  func number(_ name: String) throws(Refusal) -> Int64? {
    guard case .number(let range) = part.value(of: name), let value = value(name) else {
      return nil
    }
    guard let number = value.integer, range.contains(number) else {
      throw .numberExpected(field(name), least: range.lowerBound, most: range.upperBound)
    }
    return number
  }

  /// A whole number of milliseconds, or a text with its unit: `60s`.
  func span(_ name: String) throws(Refusal) -> Timeout? {
    guard case .span(let most) = part.value(of: name), let value = value(name) else { return nil }
    let span = value.integer.map { .milliseconds($0) } ?? value.text.flatMap { Timeout(text: $0) }
    guard let span, span >= .milliseconds(1) else { throw .wrongType(field(name), expected: .span) }
    guard span <= most else { throw .spanOutOfRange(field(name), value: span, most: most) }
    return span
  }

  func json(_ name: String) throws(Refusal) -> Bytes {
    guard case .json(let most) = part.value(of: name), let value = member(name) else { return [] }
    var writer = JSONWriter()
    value.write(to: &writer)
    guard writer.bytes.count <= most else {
      throw .tooLarge(field(name), bytes: UInt64(writer.bytes.count), most: UInt64(most))
    }
    return writer.bytes
  }

  func object(_ name: String) throws(Refusal) -> ManifestObject? {
    guard case .object(let part) = part.value(of: name), let value = value(name) else {
      return nil
    }
    return try ManifestObject(value, "\(path)/\(name)", part, version)
  }

  func objects(_ name: String) throws(Refusal) -> [ManifestObject] {
    guard case .list(let part) = part.value(of: name), let value = value(name) else { return [] }
    guard case .array(let items) = value else {
      throw .wrongType(field(name), expected: .list)
    }
    guard items.count <= Manifest.most else {
      throw .tooMany(field(name), count: items.count, most: Manifest.most)
    }
    var objects: [ManifestObject] = []
    for (place, item) in items.enumerated() {
      objects.append(try ManifestObject(item, "\(path)/\(name)/\(place)", part, version))
    }
    return objects
  }
}

package import Messages
package import Units

/// A module's manifest. `ManifestPart` lists its keys. Any other key is rejected, with its path and
/// the keys that are allowed there.
public struct Manifest: Sendable {
  package var name = ""
  package var release = ""
  package var description = ""
  /// The edition of the jobs that name none.
  var edition: UInt32?
  package var handlers: [Manifest.Handler] = []
  package var subscriptions: [Manifest.Subscription] = []
  package var emitters: [Label] = []
  package var declarations: [EmitterDeclaration] = []
  package var routes: [ModuleRoute] = []
  let version: UInt32

  static let maxBytes = 256 << 10
  /// The maximum number of handlers, of listeners, of emitters and of routes.
  static let maximum = 200
  /// The maximum total number of `schedules` items across all jobs. It is limited because one entry
  /// creates them all.
  static let maxSchedules = 1_000

  /// Parses the manifest of a new module.
  package init(parsing bytes: Bytes, at version: UInt32 = MachineVersion.newest.rawValue)
    throws(Refusal)
  {
    try self.init(unnamed: bytes, at: version)
    try completeNames(since: [])
  }

  /// Does the part of parsing that does not depend on the state. `completeNames` must follow.
  init(unnamed bytes: Bytes, at version: UInt32) throws(Refusal) {
    self.version = version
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
    edition = try ManifestValue<UInt32>.edition.read(root, "edition")
    guard let capabilities = try root.object("capabilities") else { return }
    for item in try capabilities.object("jobs")?.objects("handlers") ?? [] {
      handlers.append(try handler(item))
    }
    let schedules = handlers.reduce(0) { $0 + $1.schedules.count }
    guard schedules <= Manifest.maxSchedules else {
      throw .tooMany(
        "manifest/capabilities/jobs/handlers", count: schedules, maximum: Manifest.maxSchedules)
    }
    if let events = try capabilities.object("events") {
      for item in try events.objects("listeners") { subscriptions.append(try subscription(item)) }
      for item in try events.objects("emitters") { try addEmitter(item) }
    }
    for item in try capabilities.objects("routes") {
      let route = try ModuleRoute(item)
      guard !routes.contains(where: { $0.name == route.name }) else {
        throw .givenTwice(item.field("name"), name: route.name)
      }
      routes.append(route)
    }
  }

  /// - Parameter old: the module's current listeners, which keep their names.
  package mutating func completeNames(since old: [Manifest.Subscription]) throws(Refusal) {
    nameListeners(since: old)
    try refuseDuplicateNames()
  }

  /// Parses a single job, listener, emitter or route, without the checks that involve other items.
  init(item json: JSON, _ path: String, _ part: ManifestPart, at version: UInt32) throws(Refusal) {
    self.version = version
    name = "module"
    let item = try ManifestObject(json, path, part, version)
    switch part {
    case .handler: handlers = [try handler(item)]
    case .listener: subscriptions = [try subscription(item)]
    case .emitter: try addEmitter(item)
    default: routes = [try ModuleRoute(item)]
    }
  }

  private mutating func addEmitter(_ item: ManifestObject) throws(Refusal) {
    let event = try item.text("event") ?? ""
    if let refusal = Names.refuse(event: event, item.field("event")) { throw refusal }
    emitters.append(Label(event, try item.text("description") ?? ""))
    declarations.append(try EmitterDeclaration(item))
  }

  private func handler(_ item: ManifestObject) throws(Refusal) -> Manifest.Handler {
    if let refusal = Names.refuse(job: try item.text("name") ?? "", item.field("name")) {
      throw refusal
    }
    var job = try job(item)
    let (zone, schedules) = (job.zone, try Manifest.schedules(of: job, in: item))
    // Once a job has a schedule named `default`, the job's zone is that schedule's.
    if schedules.contains(where: { $0.name == "default" }) { job.zone = "" }
    var handler = Manifest.Handler(
      definition: definition(of: job), schedule: job.schedule, zone: zone.isEmpty ? "UTC" : zone)
    handler.schedules = schedules
    return handler
  }

  /// Parses a listener, which is also a job. If it has no name in the manifest, `nameListeners`
  /// gives it one.
  private func subscription(_ item: ManifestObject) throws(Refusal) -> Manifest.Subscription {
    let pattern = try item.text("event") ?? ""
    if let refusal = Names.refuse(pattern: pattern, item.field("event")) { throw refusal }
    let job = try job(item)
    guard job.payloadSchema.isEmpty || job.parameters != nil else {
      throw .badLaunch(
        item.field("payloadSchema"), rule: .listenerSchemaWithoutParameters, text: "")
    }
    var listener = Manifest.Subscription(pattern: pattern, definition: definition(of: job))
    listener.options = try ListenerOptions(item)
    listener.options.includesParts = job.withEditionDefaults.includeParts ?? true
    return listener
  }

  /// Returns `on-vm-created` for `events/on-vm-created.sh`, or an empty string if the result is not
  /// a valid name.
  static func baseName(_ handler: String) -> String {
    let file = handler.utf8.split(separator: UInt8(ascii: "/")).last.map { Bytes($0) } ?? []
    let stem = file.lastIndex(of: UInt8(ascii: ".")).map { file[..<$0] } ?? file[...]
    // Valid names are ASCII, so it does not matter how a toolchain lowercases other letters.
    let name = String(decoding: stem, as: UTF8.self).lowercased()
    return Names.refuse(name, "") == nil ? name : ""
  }

  static func listenerName(module: String, pattern: String, handler: String) -> String {
    let hash = Hash128(of: Bytes("\(pattern) \(handler)".utf8))
    let tail = String(RecordID(hash.low).text.lowercased().suffix(8))
    return "\(module.prefix(90)).on-\(tail)"
  }

  private func refuseDuplicateNames() throws(Refusal) {
    var names: Set<String> = []
    for (index, handler) in handlers.enumerated()
    where !names.insert(handler.definition.name).inserted {
      throw .givenTwice(
        "manifest/capabilities/jobs/handlers/\(index)/name", name: handler.definition.name)
    }
    for (index, listener) in subscriptions.enumerated()
    where !names.insert(listener.definition.name).inserted {
      throw .givenTwice(
        "manifest/capabilities/events/listeners/\(index)", name: listener.definition.name)
    }
  }
}

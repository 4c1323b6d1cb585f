internal import Messages
internal import Units

extension EventType: NamedResource {
  typealias Flags = EventTypeOptions

  static let help = ResourceHelp(
    noun: "event type", details: "emitters, listeners and consumers",
    deletion: "its schema will no longer apply, and another retention rule may remove its events",
    exampleName: "vm.created", exampleFilter: "system = false",
    exampleUpdates: ["--schema vm.json", "--keep 30d --no-schema --dry-run"])

  var lines: [String] {
    let title =
      id.isEmpty ? "\(name)   system event" : "\(name)   version \(version)   id \(id)"
    let stored = "\(NumberText.count(count, "event")), \(ByteCount(bytes))"
    return [title] + FieldLine.all(["description": description, "module": module])
      + FieldValues(of: self).lines(of: Flags.type, except: ["name", "description"])
      + FieldLine.all([
        "stored": count == 0 ? "" : "\(stored), from #\(firstOffset)",
        "emitters": emitters.joined(separator: ", "),
        "listeners": listeners.joined(separator: ", "),
        "consumers": consumers.joined(separator: ", "),
      ]) + warnings.map { "warning: \($0)" }
  }

  static func table(_ types: [EventType], wide: Bool) -> Table {
    var table = Table(
      [
        .init("TYPE"), .init("OWNER"), .init("SCHEMA"), .init("STORED", .right), .init("EMITTERS"),
        .init("LISTENERS"), .init("CONSUMERS"), .init("DESCRIPTION"),
      ], width: wide ? nil : Terminal.width)
    func names(_ all: [String]) -> String {
      if all.isEmpty { return "–" }
      return wide || all.count == 1 ? all.joined(separator: ",") : "\(all[0]) +\(all.count - 1)"
    }
    for type in types {
      table.add([
        type.name, type.owner, type.schema.isEmpty ? "no" : "yes",
        type.id.isEmpty ? "–" : NumberText.grouped(type.count),
        names(type.emitters), names(type.listeners), names(type.consumers), type.description,
      ])
    }
    return table
  }

  static func get(_ name: String, on cluster: Cluster) async throws -> EventType {
    try await cluster.read(Methods.EventService.getEventType, GetEventTypeRequest(eventType: name))
  }

  static func page(_ size: UInt32, _ token: String, filter: String, on cluster: Cluster)
    async throws -> (items: [EventType], next: String)
  {
    let page: ListEventTypesResponse = try await cluster.read(
      Methods.EventService.listEventTypes,
      ListEventTypesRequest(pageSize: size, pageToken: token, filter: filter))
    return (page.eventTypes, page.nextPageToken)
  }

  func update(_ mask: [String], version: UInt64, isDryRun: Bool, on cluster: Cluster) async throws
    -> EventType
  {
    try await cluster.write(
      Methods.EventService.updateEventType,
      UpdateEventTypeRequest(
        eventType: self, updateMask: mask, expectedVersion: version, validateOnly: isDryRun))
  }

  func delete(isDryRun: Bool, on cluster: Cluster) async throws {
    let _: Empty = try await cluster.write(
      Methods.EventService.deleteEventType,
      DeleteEventTypeRequest(eventType: name, expectedVersion: version, validateOnly: isDryRun))
  }
}

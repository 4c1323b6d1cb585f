import Messages
import Units

extension Pool: EditableResource {
  static let noun = "pool"
  static let home = Link.pools
  static let nameHint = "Lower-case letters, digits, dots, dashes and underscores."

  var deletion: HTML { "This is refused while a job or a live execution claims it." }
  var editing: HTML {
    "With fewer units, what runs goes on, and the others wait until enough are free."
  }

  static func rows(for stored: Pool?) -> [FormRow<Pool>] {
    [
      FormRow<Pool>.number("units", \.units, "units", "Units", hint: "Running attempts share them.")
        .with { $0.required },
      .text("description", \.description, "description", "Description", .lines(2)),
      .labels("labels", \.labels, "label", "Labels", hint: "KEY=VALUE, one a line."),
    ]
  }

  static func find(_ visit: RequestContext) async throws -> Pool {
    try await visit.read(Methods.QueueService.getPool, GetPoolRequest(pool: visit.name))
  }

  func create(_ visit: RequestContext) async throws {
    try await visit.perform(Methods.QueueService.createPool, CreatePoolRequest(pool: self))
  }

  func update(_ mask: [String], version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.QueueService.updatePool,
      UpdatePoolRequest(pool: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ visit: RequestContext) async throws {
    try await visit.perform(
      Methods.QueueService.deletePool, DeletePoolRequest(pool: name, expectedVersion: version))
  }
}

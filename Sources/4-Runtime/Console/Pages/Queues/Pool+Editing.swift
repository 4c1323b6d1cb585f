import Messages

extension Pool: EditableResource {
  static let noun = "pool"
  static let home = Link.pools
  static let nameHint =
    "Use lower-case letters, digits, dots, dashes and underscores. A team's pool is named TEAM.NAME."

  var deletion: HTML { "A pool cannot be deleted while a job or an active execution uses it." }
  var editing: HTML {
    """
    If you reduce the units, running executions continue, and others wait until enough units \
    are free.
    """
  }

  static func rows(for stored: Pool?) -> [FormRow<Pool>] {
    [
      FormRow<Pool>.number(
        "units", \.units, "units", "Units", hint: "The capacity that running attempts share."
      )
      .with { $0.required },
      .text("description", \.description, "description", "Description", .lines(2)),
      .labels("labels", \.labels, "label", "Labels", hint: "Enter one KEY=VALUE per line."),
    ]
  }

  static func find(_ context: RequestContext) async throws -> Pool {
    try await context.read(Methods.QueueService.getPool, GetPoolRequest(pool: context.name))
  }

  func create(_ context: RequestContext) async throws {
    try await context.perform(Methods.QueueService.createPool, CreatePoolRequest(pool: self))
  }

  func update(_ mask: [String], version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.QueueService.updatePool,
      UpdatePoolRequest(pool: self, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.QueueService.deletePool, DeletePoolRequest(pool: name, expectedVersion: version))
  }
}

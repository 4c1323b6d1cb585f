import Messages
import Units

extension Team: EditableResource {
  static let noun = "team"
  static let home = Link.teams
  static let editorRole = Access.Role.admin
  static let nameHint =
    "Use lower-case letters, digits, dashes and underscores. The team's module and queue get this name."

  var deletion: HTML {
    "Its members lose their roles, and its hosts no longer belong to it. Delete its jobs first."
  }
  var editing: HTML {
    "Changes take effect immediately. A queue or a pool cannot be taken away while a job uses it."
  }

  static func rows(for stored: Team?) -> [FormRow<Team>] {
    func row(
      _ path: String, _ value: any WritableKeyPath<Team, [String]> & Sendable, _ flag: String,
      _ label: String, _ hint: String
    ) -> FormRow<Team> {
      FormRow<Team>.lines(
        path, value, flag, label, hint: hint + " Enter one per line.", text: { $0 },
        parse: { $0.trimmed }
      ).cumulative
    }
    let main: [FormRow<Team>] = [
      row(
        "operators", \.operators, "operators", "Operators",
        "Who manages the team's jobs, such as group:company/billing."),
      row(
        "approvers", \.approvers, "approvers", "Approvers",
        "If there are any, the team's operators cannot approve its runs."),
      row(
        "viewers", \.viewers, "viewers", "Viewers", "Who may see the team's jobs and their logs."),
      row(
        "syncers", \.syncers, "syncers", "Syncers",
        "Who applies the team's job files, such as git-sync."),
      row("hosts", \.hosts, "host", "Hosts", "The team can also use all shared hosts."),
      .text("description", \.description, "description", "Description", .lines(2)),
      .labels("labels", \.labels, "label", "Labels", hint: "Enter one KEY=VALUE per line."),
    ]
    let outside: [FormRow<Team>] = [
      row("queues", \.queues, "queue", "Queues", "Other queues that the team's jobs may use."),
      row("pools", \.pools, "pool", "Pools", "Other pools that the team's jobs may claim."),
      row("listens", \.listens, "listen", "Events to listen to", "Patterns such as orders.**."),
      row("emits", \.emits, "emit", "Events to emit", "Patterns such as orders.paid."),
      row("secrets", \.secrets, "secret", "Secrets", "Secrets that are not limited to modules."),
      row("jobs", \.jobs, "job", "Jobs to start", "Other jobs that steps and handlers may start."),
    ]
    return main + outside.under(TeamPages.outsideTitle)
  }

  static func find(_ context: RequestContext) async throws -> Team {
    try await context.read(Methods.AccessService.getTeam, GetTeamRequest(team: context.name))
  }

  func create(_ context: RequestContext) async throws {
    try await context.perform(Methods.AccessService.createTeam, CreateTeamRequest(team: self))
  }

  func update(_ mask: [String], version: UInt64, _ context: RequestContext) async throws {
    // These fields change without a new version, and a repeated submission must be the same request.
    var team = self
    team.reach = nil
    team.lastSync = nil
    team.warnings = []
    try await context.perform(
      Methods.AccessService.updateTeam,
      UpdateTeamRequest(team: team, updateMask: mask, expectedVersion: version))
  }

  func delete(version: UInt64, _ context: RequestContext) async throws {
    try await context.perform(
      Methods.AccessService.deleteTeam, DeleteTeamRequest(team: name, expectedVersion: version))
  }
}

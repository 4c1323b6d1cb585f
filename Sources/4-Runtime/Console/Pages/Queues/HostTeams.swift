import Messages
import Units

/// Shows and changes which teams can use a host.
enum HostTeams {
  private static let teamsName = "owners.teams"
  private static let sharedName = "owners.shared"

  /// Names only the teams that the user may see.
  static func html(_ owners: HostOwners?, _ context: RequestContext) -> HTML {
    guard let owners else { return "" }
    if owners.shared { return "All teams" }
    let visible = owners.teams.filter { context.over(team: $0).may(.viewer) }
    var parts = visible.map { HTML.link($0, Link.teams / $0) }
    let others = owners.teams.count - visible.count
    if others > 0 { parts.append(.text(others.of("other team"))) }
    return HTML(parts, separator: ", ")
  }

  static func button(_ host: Host, _ context: RequestContext) async throws -> HTML {
    guard context.overCluster.may(.admin), try await !context.teamNames().isEmpty else { return "" }
    return context.button("Assign to teams…", Link.host(host.name) / "assign", for: .admin)
  }

  static func fields(_ owners: HostOwners?, among names: [String]) -> [Field] {
    var teams = Field(
      teamsName, "Teams", .text, (owners?.teams ?? []).joined(separator: ", "),
      hint: "The teams whose jobs may run on the host, separated by commas.")
    teams.offers = Suggestions(names, separator: ", ")
    let shared = Field(
      sharedName, "Shared by all teams", .checkbox, owners?.shared == true ? "true" : "",
      hint: "Every team can then run commands on the host.")
    return [teams, shared]
  }

  static func owners(in values: FormValues) -> HostOwners {
    HostOwners(teams: values.list(teamsName), shared: values.flag(sharedName))
  }

  /// Returns nil if the user has not changed the owners.
  static func changedOwners(in values: FormValues) -> HostOwners? {
    let changed = values.changed
    return changed.contains(teamsName) || changed.contains(sharedName) ? owners(in: values) : nil
  }

  static func assign(_ context: RequestContext) async throws -> Form {
    try context.overCluster.requireForForm(.admin)
    let host = try await HostPages.find(context)
    let names = try await context.teamNames()
    var form = Form(
      "Assign host \(host.name) to teams", fields(host.owners, among: names), context,
      back: .host(host.name))
    form.about = "Attempts that are running on the host continue."
    let chosen = owners(in: form.values)
    form.command = CLICommand("host update", host.name).options("team", chosen.teams)
      .flag("shared", if: chosen.shared).flag("no-team", if: chosen.isEmpty)
    return form.submits("Save", done: "Saved.") { _ in
      try await context.perform(
        Methods.HostService.assignHost, AssignHostRequest(host: host.name, owners: chosen))
    }
  }
}

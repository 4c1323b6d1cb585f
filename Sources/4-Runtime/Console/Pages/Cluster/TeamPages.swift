import Masking
import Messages
import Units

/// `/teams`: the members of each team, and everything that its jobs can use.
enum TeamPages {
  static let outsideTitle = "Access outside the team"

  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListTeamsResponse = try await listing.read(
      Methods.AccessService.listTeams,
      ListTeamsRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter), context
    )
    var table = Table(
      "teams",
      [
        "Team", .init("Operators", .wide), .init("Hosts", .number), .init("Last sync", .named),
        .init("Description", .wide),
      ])
    for team in listing.sorted(list.teams, more: list.nextPageToken, by: \.name) {
      let cells: [HTML] = [
        .link(team.name, team.link), .list(team.operators, maximum: 3, as: HTML.person),
        .text(team.hosts.count.grouped), outcome(of: team.lastSync),
        .muted(.excerpt(team.description)),
      ]
      table.add(team.name, cells)
    }
    return Team.listPage(
      "Teams", tabs: "", listing, table, next: list.nextPageToken, example: "labels.site = berlin",
      ifEmpty: "No teams yet. A team has its own jobs, queue, events, secrets and hosts.",
      context.overCluster)
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let team = try await Team.find(context)
    let reach = team.reach ?? Team.Reach()
    func people(_ list: [String]) -> HTML { .list(list, as: HTML.person) }
    func code(_ list: [String]) -> HTML { .list(list, as: HTML.code) }
    func queues(_ list: [String]) -> HTML { .list(list) { context.link(queue: $0) } }
    func links(_ list: [String], _ home: Link) -> HTML { .list(list) { HTML.link($0, home / $0) } }
    let sync: [(String, HTML?)] = [
      ("Last sync", outcome(of: team.lastSync)), ("Commit", HTML.code(team.lastSync?.commit ?? "")),
      ("Labels", HTML.labels(team.labels)),
    ]
    let members: [(String, HTML?)] = [
      ("Operators", people(team.operators)), ("Approvers", people(team.approvers)),
      ("Viewers", people(team.viewers)), ("Syncers", people(team.syncers)),
    ]
    let owned: [(String, HTML?)] = [
      ("Modules", links(reach.modules, .modules)), ("Queues", queues(reach.queues)),
      ("Pools", links(reach.pools, .pools)), ("Events", code([team.name, team.name + ".**"])),
      ("Secrets", code(reach.secrets)),
    ]
    let hosts: [(String, HTML?)] = [
      ("Own hosts", links(team.hosts, .hosts)), ("Shared hosts", links(reach.sharedHosts, .hosts)),
      ("Workers", code(reach.workers)),
    ]
    let outside: [(String, HTML?)] = [
      ("Queues", queues(team.queues)), ("Pools", code(team.pools)),
      ("Events to listen to", code(team.listens)), ("Events to emit", code(team.emits)),
      ("Secrets", code(team.secrets)), ("Jobs to start", code(team.jobs)),
    ]
    let own = context.over(team: team.name)
    let secrets = own.button("Secrets", .secrets, for: own.managerRole)
    let heading = team.heading(
      "Team", about: team.description, actions: [secrets], context.overCluster)
    let filter = FilterText.term("team", team.name)
    let jobs: SummarizeJobsResponse? = try await context.readIfServed(
      Methods.JobService.summarizeJobs,
      SummarizeJobsRequest(pageSize: 20, filter: filter, orderBy: "urgency"))
    let table = try await JobsPage.table(jobs?.jobs ?? [], context)
    let all = HTML.link("View all \((jobs?.total ?? 0).grouped)", Link.jobs.with("filter", filter))
    return Page(
      "Team \(team.name)", refresh: 5,
      [
        heading, failure(of: team.lastSync), .warnings(team.warnings), .facts(sync),
        .section("Jobs", aside: table.isEmpty ? "" : all, table.html(ifEmpty: "No jobs yet.")),
        .section("Members", .facts(members)), .section("Owned by the team", .facts(owned)),
        .section("Hosts and workers", .facts(hosts)), .section(outsideTitle, .facts(outside)),
      ])
  }

  private static func outcome(of sync: Team.Sync?) -> HTML {
    guard let sync else { return "" }
    let badge = sync.error.isEmpty ? Badge.html("Succeeded", .done) : Badge.html("Failed", .failed)
    return "\(badge) \(HTML.time(sync.time))"
  }

  private static func failure(of sync: Team.Sync?) -> HTML {
    guard let sync, !sync.error.isEmpty else { return "" }
    let error: String = Passwords.hiding(inText: sync.error)
    return .callout(
      .failed, #"<p>The team's job files were not synced.</p><pre class="document">\#(error)</pre>"#
    )
  }
}

extension RequestContext {
  /// Returns the names of the teams that the user may see.
  func teamNames() async throws -> [String] {
    guard identity.accessEnabled else { return [] }
    let list: ListTeamsResponse? = try await readIfServed(
      Methods.AccessService.listTeams, ListTeamsRequest(pageSize: 1_000))
    return (list?.teams ?? []).map(\.name).sorted()
  }
}

import Messages

/// `/pools`: how much of each pool is in use, and by which executions.
enum PoolPages {
  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListPoolsResponse = try await listing.read(
      Methods.QueueService.listPools,
      ListPoolsRequest(pageSize: 200, pageToken: listing.pageToken, filter: listing.filter), context
    )
    var table = Table(
      "pools",
      [
        "Pool", "Units in use", .init("Reserved", .number), .init("Waiting", .number),
        .init("Description", .wide),
      ])
    for pool in listing.sorted(list.pools, more: list.nextPageToken, by: \.name) {
      table.add(
        pool.name,
        [
          .link(pool.name, pool.link),
          "\(HTML.progress(pool.unitsInUse, of: pool.units)) \(use(of: pool))",
          .text(pool.unitsReserved.grouped), .text(pool.waiting.grouped),
          .muted(.excerpt(pool.description)),
        ])
    }
    return Pool.listPage(
      "Pools", tabs: QueuePages.tabs(.pools), listing, table, next: list.nextPageToken,
      example: "labels.team = billing",
      ifEmpty: """
        No pools yet. A pool limits a resource that several jobs share, such as database \
        connections.
        """,
      context.over(team: nil))
  }

  static func one(_ context: RequestContext) async throws -> Page {
    let pool = try await Pool.find(context)
    let statistics = HTML.facts([
      ("Units in use", use(of: pool)),
      ("Reserved for the next execution", .text(pool.unitsReserved.grouped)),
      ("Waiting", .text(pool.waiting.grouped)), ("Labels", .labels(pool.labels)),
    ])
    let held = try await HoldPages.callout(.pool, pool.name, context)
    let team = context.over(team: TeamName.owning(pool.name))
    let holders = HTML(pool.holders.map { .execution($0) }, separator: ", ")
    return Page(
      "Pool \(pool.name)",
      [
        pool.heading("Pool", about: pool.description, team),
        held, #"<div class="figures">\#(statistics)</div>"#,
        .section("Executions using this pool", pool.holders.isEmpty ? "" : "<p>\(holders)</p>"),
      ])
  }

  static func links(_ claims: [PoolClaim]) -> HTML {
    HTML(
      claims.map { "\(max(1, $0.units).of("unit")) of \(HTML.link($0.pool, .pools / $0.pool))" },
      separator: ", ")
  }

  private static func use(of pool: Pool) -> HTML {
    "\(pool.unitsInUse.grouped) of \(pool.units.grouped)"
  }
}

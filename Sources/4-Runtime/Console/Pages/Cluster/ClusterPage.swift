import Messages
import Units

/// `/cluster`: the members and the health of the cluster.
enum ClusterPage {
  static let members = Link.cluster / "members"

  static func heading(about: HTML = "", actions: [HTML] = [], _ context: RequestContext) -> HTML {
    var views: [(HTML, Link)] = [("Members", .cluster)]
    if context.overCluster.may(.viewer) { views.append(("Settings", SettingsPages.link)) }
    if context.overCluster.may(.admin) {
      views += [("Access", .access), ("Secrets", .secrets), ("Audit", .audit)]
    } else if context.mayManageSecrets {
      views.append(("Secrets", .secrets))
    }
    return .heading("Cluster", about: about, actions: actions)
      + .tabs("Views", views.map { ($0, $1, $1.segments == context.here.segments) })
  }

  static func confirmTime(_ context: RequestContext) async throws -> Form {
    let method = Methods.ClusterService.confirmTime
    let plan: ConfirmTimeResponse = try await context.read(
      method, ConfirmTimeRequest(validateOnly: true))
    let times = [plan.previousTime, plan.time].map { String(($0 ?? .epoch).description.prefix(19)) }
    var form = Form("Confirm time", [], context, back: .cluster)
    form.about = """
      The cluster's time changes from \(times[0]) to \(times[1]) UTC. Confirm only if the second time \
      is correct, because retention deletes history by it.
      """
    form.command = CLICommand("cluster confirm-time")
    return form.submits("Confirm", done: "The cluster follows the nodes' clocks.") { _ in
      try await context.perform(method, ConfirmTimeRequest())
    }
  }

  static func render(_ context: RequestContext) async throws -> Page {
    let status = try await context.status()
    var table = Table(
      "members",
      [
        "Member", "Role", "Address", .init("Details", .wide), .init("Lag", .number),
        .init("Disk free", .number), .init("Uptime", .number), .init("Version", .minor), .actions,
      ])
    for member in status.members {
      let hasStatistics = member.up && member.uptime != nil
      table.add(
        member.name,
        [
          "<b>\(member.name)</b>", role(member), .code(member.address), remarks(member, status),
          hasStatistics ? .text(member.lag.grouped) : "",
          hasStatistics ? .text(ByteCount(member.freeBytes).description) : "",
          .duration(member.uptime),
          .text(member.version),
          status.members.count > 1 ? actions(member, context.overCluster) : "",
        ])
    }
    // The status line above every page already names the leader and the redundancy.
    let isStopped = status.leader.isEmpty || status.stallDuration != nil
    let stop: HTML =
      "No changes are saved and no jobs start until the cluster has a leader that makes progress."
    let add = context.overCluster.button("Add member…", members / "-" / "add", for: .admin)
    return Page(
      "Cluster",
      [
        heading(actions: [add], context),
        .callout(.failed, isStopped ? stop : ""),
        context.callouts(status.codedWarnings.filter { !StatusStrip.shows($0) }),
        table.html,
        .section(
          "Details",
          .facts([
            ("Cluster ID", .code(status.cluster)),
            ("Term", .text(status.term.grouped)),
            ("Leader since", .time(status.leaderSinceTime)),
            ("Committed entries", .text(status.committed.grouped)),
            ("Machine version", "\(status.machineVersion)"),
            ("Time zone data", .text(status.zones)),
            ("REST API", .link("openapi.json", Link("api", "v1", "openapi.json"))),
          ])),
      ])
  }

  private static func role(_ member: ClusterMember) -> HTML {
    if member.role == .announced { return Badge.html("ANNOUNCED", .waiting) }
    guard member.up else { return Badge.html("DOWN", .failed) }
    return Badge.html(
      member.role.word,
      member.role == .leader ? .running : member.role == .follower ? .done : .waiting)
  }

  private static func remarks(_ member: ClusterMember, _ status: ClusterStatus) -> HTML {
    if member.role == .announced {
      let others = status.members.filter(\.up).map(\.address).joined(separator: ",")
      let line =
        status.insecure
        ? "clusterd --name \(member.name) --listen \(member.address) --data DIR --join \(others)"
        : "clusterctl member join-command \(member.name) | ssh HOST sudo sh"
      return "Start the node with \(HTML.code(line))"
    }
    let cause = member.impairment.word.lowercased().split(separator: "_").joined(separator: " ")
    let isLow = member.disk == .low || member.disk == .critical
    return .line(
      member.name == status.node ? .muted("serving this page") : nil,
      member.up ? nil : member.seenTime.map { "last seen \(HTML.time($0))" },
      member.up && member.impairment != .unspecified
        ? Badge.html("Impaired: \(cause)", .failed) : nil,
      isLow ? Badge.html("Disk space \(member.disk.word.lowercased())", .warning) : nil,
      member.draining ? "shutting down" : nil,
      member.snapshotPercent > 0 ? "receiving a snapshot (\(member.snapshotPercent)%)" : nil,
      member.remaining != nil && member.snapshotPercent == 0 ? "catching up" : nil,
      member.remaining.map { "about \(HTML.duration($0)) left" },
      member.workers > 0
        ? .muted(.text(member.workers.of("worker slot"))) : nil)
  }

  private static func actions(_ member: ClusterMember, _ context: RequestContext) -> HTML {
    let link = members / member.name
    return HTML([
      member.up && member.role == .follower && member.impairment == .unspecified
        ? context.button("Make leader…", link / "lead", for: .admin) : "",
      member.role == .learner ? context.button("Promote…", link / "promote", for: .admin) : "",
      .menu("More", context.button("Remove…", link / "remove", for: .admin)),
    ])
  }
}

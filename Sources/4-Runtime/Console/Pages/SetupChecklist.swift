import Messages

/// The overview's checklist for a new cluster. The cluster's state decides which items are done.
enum SetupChecklist {
  /// With more jobs than this, the overview omits the checklist and the calls that it needs.
  private static let maxJobs = 50

  static func html(_ status: ClusterStatus, _ context: RequestContext) async throws -> HTML {
    guard status.jobs <= maxJobs, !status.executions.isEmpty else { return "" }
    let create =
      context.button("New job…", .jobs / "-" / "new", isMain: true)
      + context.button("New flow…", .jobs / "-" / "new-flow")
      + context.button("Upload module…", .modules / "-" / "apply")
    guard context.overCluster.may(.admin) else {
      return .callout(.running, status.jobs == 0 ? "No jobs yet." : "", actions: create)
    }
    let hosts: ListHostsResponse? = try await context.readIfServed(
      Methods.HostService.listHosts, ListHostsRequest(pageSize: 2))
    let settings = try await NotificationForms.storedSettings(context)
    let canAlert = settings.reachesOperators(
      channels: try await NotificationPages.allChannels(context))
    let noKey = canAlert ? nil : try await SecretPages.missingKey(for: "an SMTP password", context)
    var (items, done) = ([HTML](), 0)
    func add(_ title: String, _ isDone: Bool, _ about: HTML, _ actions: HTML = "") {
      if isDone { done += 1 }
      let badge = isDone ? Badge.html("Done", .done) : Badge.html("To do", .coming)
      items.append(
        """
        <li><div>\(badge) <b>\(title)</b>\(if: !isDone, #"<div class="muted">\#(about)</div>"#)</div>\
        <div class="actions">\(if: !isDone, actions)</div></li>
        """)
    }
    add("Create a job", status.jobs > 0, "Schedule a command, or a flow of several steps.", create)
    add(
      "Choose where alerts go", canAlert || settings.noOperators,
      "Enter a mail server and the operators' addresses, or subscribe a webhook to all jobs. "
        + .advice(noKey ?? ""),
      context.button("Set up email…", .noticeSettings)
        + context.button("Add webhook…", (.noticeChannels / "-" / "new").with("all_jobs", "true")))
    add(
      "Get a weekly summary", settings.weeklySummary || settings.noOperators,
      "It lists what failed, is paused or will expire, and proves that notifications arrive.",
      context.button("Turn on…", .noticeSettings))
    add(
      "Add a second host", (hosts?.hosts.count ?? 0) > 1,
      "Start a worker on another machine, or reach that machine through SSH.",
      JoinForm.button(context) + context.button("Add SSH host…", HostForm.link))
    add(
      "Run three nodes", status.voters >= 3, "Three nodes keep running if one of them fails.",
      context.button("Add member…", ClusterPage.members / "-" / "add"))
    let setup = CLICommand("backup setup").option("to", "/mnt/backups")
      .option("endpoint", status.addresses.joined(separator: ","))
    add(
      "Send backups elsewhere", status.lastBackupTime != nil,
      #"Name a mounted directory or a bucket.<pre class="command">\#(setup.text)</pre>"#)
    return .section(
      "Set up this cluster",
      aside: #"<button class="scripted" popovertarget="keys">Hide…</button>"#,
      done == items.count ? "" : #"<ol class="card" id="checklist">\#(items)</ol>"#)
  }
}

import Messages
import Units

/// The form that adds a host without a worker. With `?edit=NAME`, it changes that host.
enum HostForm {
  static let link = Link.hosts / "-" / "add"

  static func editButton(_ host: Host, _ context: RequestContext) -> HTML {
    guard host.definition != nil else { return "" }
    return context.overCluster.button("Edit…", link.with("edit", host.name), for: .admin)
  }

  static func make(_ context: RequestContext) async throws -> Form {
    try context.overCluster.requireForForm(.admin)
    let (name, isNew) = (context.here.query["edit"], context.here.query["edit"].isEmpty)
    let host: Host =
      isNew
      ? Host() : try await context.read(Methods.HostService.getHost, GetHostRequest(host: name))
    let old = host.definition?.connection ?? HostConnection(launcher: "ssh")
    let pairs = "Enter one KEY=VALUE per line, such as"
    let fields = [
      isNew
        ? Field("host", "Name", hint: "Also the default address.").required : .hidden("host", name),
      Field(
        "labels", "Labels", .lines(2), FormValues.text(of: host.definition?.labels ?? []),
        hint: "\(pairs) role=web."),
      Field("connection.launcher", "Launcher", .text, old.launcher).required,
      Field(
        "connection.options", "Options", .lines(4), FormValues.text(of: old.options),
        hint: "\(pairs) user=deploy, port=2222 or host_key=ssh-ed25519 AAAA…"),
      Field(
        "connection.users", "Allowed users", .text, old.users.joined(separator: ", "),
        hint: "Further accounts that jobs may choose, separated by commas, or * for any."),
      Field("connection.secret", "Name of the secret with the private key", .text, old.secret),
      Field(
        "connection.worker_selector", "Workers that may connect", .text, old.workerSelector,
        hint: "A host name, or a filter such as zone = dmz. Default: all."),
    ]
    let teams = try await context.teamNames()
    let owners: [Field] = teams.isEmpty ? [] : HostTeams.fields(host.owners, among: teams)
    var form = Form(
      isNew ? "Add an SSH host" : "Edit host \(name)", fields + owners, context,
      back: isNew ? .hosts : .host(name))
    @Sendable func request(_ values: FormValues) throws(Failure) -> AddHostRequest {
      let connection = HostConnection(
        launcher: values.text("connection.launcher"),
        options: try values.labels("connection.options"),
        secret: values.text("connection.secret"),
        workerSelector: HostSelector.text([values.text("connection.worker_selector")]),
        users: values.list("connection.users"))
      return AddHostRequest(
        host: values.text("host"), labels: try values.labels("labels"), connection: connection,
        replace: !isNew, owners: HostTeams.changedOwners(in: values))
    }
    if isNew, let shown = try? request(form.values), let new = shown.connection {
      form.command = CLICommand("host add", shown.host).option("via", new.launcher)
        .options("label", shown.labels.map { "\($0.key)=\($0.value)" })
        .options("with", new.options.map { "\($0.key)=\($0.value)" })
        .options("allow-user", new.users)
        .option("secret", new.secret).option("workers", new.workerSelector)
        .options("team", shown.owners?.teams ?? []).flag("shared", if: shown.owners?.shared == true)
    }
    let hasWorker = host.definition != nil && host.connection == nil
    if hasWorker {
      form.about = "The host has a worker, which gets these labels. The connection is not used."
    }
    return form.submits(hasWorker ? "Save" : "Save and test") { values in
      try await context.perform(Methods.HostService.addHost, request(values))
      let test = hasWorker ? "" : ", and started its connection test"
      return .done("Saved the host\(test).", at: .host(values.text("host")))
    }
  }
}

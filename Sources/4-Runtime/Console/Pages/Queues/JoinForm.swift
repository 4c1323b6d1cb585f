import GRPC
import Gateway
import Messages
import Units

extension ClusterStatus {
  var addresses: [String] { members.filter { $0.role != .announced }.map(\.address) }
}

/// The form that creates the command with which a host joins as a worker.
enum JoinForm {
  static func button(isMain: Bool = false, _ context: RequestContext) -> HTML {
    context.overCluster.button("Add host…", .hosts / "-" / "join", for: .admin, isMain: isMain)
  }

  static func make(_ context: RequestContext) async throws -> Form {
    try context.overCluster.requireForForm(.admin)
    let members = try await context.status().addresses.joined(separator: ",")
    var fields = [
      Field("host", "Name", hint: "For example, db1.").required,
      Field("labels", "Labels", .lines(2), hint: "Enter one KEY=VALUE per line, such as role=db."),
      Field("address", "Addresses at which the host reaches the nodes", .text, members).required,
    ]
    let jobs = [
      (value: "", label: "Only the jobs that select this host"), (value: "any", label: "Any job"),
    ]
    fields.insert(Field("jobs", "Jobs that it takes", .choice(jobs)), at: 1)
    let teams = try await context.teamNames().map { (value: $0, label: $0) }
    if !teams.isEmpty {
      let hint = "The host is given to this team, and its worker runs only that team's jobs."
      let choices = [(value: "", label: "No team")] + teams
      fields.insert(Field("team", "Team", .choice(choices), hint: hint), at: 1)
    }
    var form = Form("Add a host", fields, context, back: .hosts)
    form.about = "The next page shows the command that starts a worker on the host."
    return form.submits("Show join command") { values in
      var line = JoinLine(host: values.text("host"), endpoints: values.list("address"))
      (line.labels, line.authority) = (try values.labels("labels"), context.node.access.authority())
      line.isTicket = context.identity.enrolsMachines
      let known: Host? = try await context.readIfServed(
        Methods.HostService.getHost, GetHostRequest(host: line.host))
      line.isGeneral = values.text("jobs") == "any" || known?.takesAnyJob == true
      let addresses = line.endpoints.compactMap { Address($0) }
      let isLocal = addresses.allSatisfy(\.isLoopback)
      func require(_ holds: Bool, _ field: String, _ problem: String) throws {
        if !holds { throw Failure.field(field, .fieldInvalid, problem) }
      }
      try require(JoinLine.isHostName(line.host), "host", JoinLine.hostNameRule)
      try require(!line.labels.contains { $0.key == "host" }, "labels", "the name sets 'host'")
      try require(addresses.count == max(1, line.endpoints.count), "address", "use HOST:PORT")
      var warnings: [String] = []
      func page(_ token: AccessToken?) -> Page {
        line.token = token
        let warning: HTML = "These addresses are reachable only from the nodes' own machine."
        let content: HTML = """
          <div class="form"><h1>Join \(line.host)</h1>\(if: isLocal, .callout(.warning, warning))\
          \(HTML.warnings(warnings))\
          <p>Install Carillon's package on the host, and run this command there.\
          \(if: token != nil, " It contains a new credential, and cannot be shown again.")</p>\
          <pre class="command">\(line.service)</pre><p>Or run the worker in the foreground:</p>\
          <pre class="command">\(line.foreground)</pre><p>\(HTML.link("View hosts", .hosts))</p></div>
          """
        return Page("Join \(line.host)", refresh: 0, [content])
      }
      let isEarly =
        try await !context.status().members.contains(where: \.insecure)
        && (isLocal || !line.authority.isEmpty)
      // Without --insecure, an open cluster is about to close.
      guard context.identity.accessEnabled || isEarly else { return .show(page(nil)) }
      try require(isLocal || !line.authority.isEmpty, "address", "a remote worker requires TLS")
      // A token has all the roles of its principal, so the principal must be only a worker.
      let who = line.principal
      let list: ListBindingsResponse = try await context.read(
        Methods.AccessService.listBindings,
        ListBindingsRequest(filter: FilterText.term("principal", who)))
      try require(
        list.bindings.allSatisfy { $0.role == .worker }, "host",
        "'\(who)' has more than the worker role: remove its other roles on the Access page")
      let team = values.text("team")
      if !team.isEmpty {
        try require(
          list.bindings.allSatisfy { $0.team == team }, "team",
          "'\(who)' has a role that is not limited to this team: remove it on the Access page")
        warnings = try await give(line.host, to: team, context)
      }
      // A host that joins again keeps the scope of its role.
      let binding = list.bindings.isEmpty ? Binding(principal: who, role: .worker, team: team) : nil
      line.isGeneral =
        line.isGeneral || !team.isEmpty || list.bindings.contains { !$0.team.isEmpty }
      var token = Token(principal: who)
      if try await context.status().machineVersion >= 13 { token.machine = line.machine }
      return try await AccessForms.issue(
        Methods.AccessService.createToken, to: who, context, page: page
      ) { CreateTokenRequest(token: token, secretHash: $0, binding: binding) }
    }
  }

  /// Returns the node's warnings, unless the host is new, which the node would only point out.
  private static func give(_ host: String, to team: String, _ context: RequestContext) async throws
    -> [String]
  {
    let known: Host? = try await context.readIfServed(
      Methods.HostService.getHost, GetHostRequest(host: host))
    let answer: AssignHostResponse = try await context.write(
      Methods.HostService.assignHost,
      AssignHostRequest(host: host, owners: HostOwners(teams: [team])))
    return known == nil ? [] : answer.warnings
  }
}

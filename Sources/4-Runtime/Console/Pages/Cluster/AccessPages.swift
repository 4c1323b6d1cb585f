import Masking
import Messages
import Units

/// `/cluster/access` and `/cluster/audit`: roles, tokens and the audit log.
enum AccessPages {
  static func access(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "principal")
    let bindings: ListBindingsResponse = try await listing.read(
      Methods.AccessService.listBindings,
      ListBindingsRequest(
        pageSize: Listing.pageSize, pageToken: context.input["page.roles"], filter: listing.filter),
      context)
    let tokens: ListTokensResponse = try await listing.read(
      Methods.AccessService.listTokens,
      ListTokensRequest(
        pageSize: Listing.pageSize, pageToken: listing.pageToken, filter: listing.filter),
      context)
    var roles = Table(
      "bindings", ["Principal", "Role", .init("Scope", .wide), .init("Granted", .minor), .actions])
    for binding in bindings.bindings {
      let remove = Link.access / "bindings" / binding.id / "remove"
      roles.add(
        binding.id,
        [
          principal(binding.principal), .text(binding.role.name), scope(binding),
          .time(binding.createTime),
          context.button("Remove…", remove.with("of", binding.principal), for: .admin),
        ])
    }
    var proofs = Table(
      "tokens", ["Principal", "ID", .init("Type", .wide), .init("Expires", .named), .actions])
    for token in tokens.tokens {
      let word =
        token.renewable
        ? "renewable token"
        : ExternalPrincipal(token.principal) != nil && !token.parent.isEmpty
          ? "single sign-on" : token.parent.isEmpty ? "token" : "console session"
      let kind: HTML =
        token.subject.isEmpty ? .text(word) : "certificate \(HTML.code(token.subject))"
      let revoke = Link.access / "tokens" / token.id / "revoke"
      let rotate = (Link.access / "tokens" / token.id / "rotate").with("of", token.principal)
      let canRotate = token.subject.isEmpty && token.parent.isEmpty
      proofs.add(
        token.id,
        [
          principal(token.principal),
          .code(token.id), kind, .time(token.expireTime),
          (canRotate ? context.button("Rotate…", rotate, for: .admin) : "")
            + context.button("Revoke…", revoke.with("of", token.principal), for: .admin),
        ])
    }
    let open = HTML.callout(
      .warning,
      """
      Access control is off, so anyone who can reach a node has full access. Grant a role to \
      each user and service, then run <code>clusterctl access enable</code>.
      """)
    return Page(
      "Access", refresh: 5,
      [
        ClusterPage.heading(
          actions: [
            context.button("Grant a role…", .access / "grant", for: .admin, isMain: true),
            context.button("People", PeoplePages.address, for: .admin),
            context.button("Single sign-on", Issuer.home, for: .admin),
          ],
          context),
        context.identity.accessEnabled ? "" : open,
        listing.box(example: "Search by principal"),
        .section(
          "Roles",
          roles.html(ifEmpty: listing.nothing("role", otherwise: "No roles have been granted."))
            + listing.pager(bindings.nextPageToken, parameter: "page.roles")),
        .section(
          "Tokens", proofs.html(ifEmpty: listing.nothing("token", otherwise: "No tokens yet."))
        ),
        listing.pager(tokens.nextPageToken),
      ])
  }

  static func audit(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "principal")
    let list: ListAuditEventsResponse = try await listing.read(
      Methods.AccessService.listAuditEvents,
      ListAuditEventsRequest(pageToken: listing.pageToken, filter: listing.filter), context)
    var table = Table(
      "audit", changes: .held,
      [
        "Time", "Principal", "Action", .init("Resource", .wide), "Result",
        .init("Client address", .minor),
      ])
    for event in list.events {
      func narrowing(_ field: String, _ value: String, label: String) -> HTML {
        .link(
          label,
          Link.audit.with(
            "filter", FilterText.all([listing.filter, FilterText.term(field, value)])))
      }
      table.add(
        event.id,
        [
          .exactTime(event.time),
          .line(
            event.displayName.isEmpty ? nil : .text(event.displayName),
            narrowing("principal", event.principal, label: event.principal)),
          narrowing("method", event.method, label: DisplayName.method(event.method)),
          .line(
            .excerpt(event.subject), .muted(.excerpt(Passwords.hiding(inText: event.note))),
            event.count > 1 ? "\(event.count) times" : nil) + details(event),
          event.code == 0
            ? Badge.html("Succeeded", .done)
            : Badge.html(event.reason.isEmpty ? "Rejected" : event.reason, .warning),
          .muted(.excerpt(event.peer)),
        ])
    }
    let nothing = listing.nothing(
      "event", otherwise: "No audit events yet. Changes are recorded while access control is on.")
    return Page(
      "Audit", refresh: 2,
      [
        ClusterPage.heading(context),
        listing.box(example: "Search by principal, or filter: code != 0 for failed requests"),
        table.html(ifEmpty: nothing), listing.pager(list.nextPageToken, list.note),
      ])
  }

  private static func principal(_ name: String) -> HTML {
    .link(markup: .person(name), Link.audit.with("filter", FilterText.term("principal", name)))
  }

  private static func details(_ event: AuditEvent) -> HTML {
    var facts = event.changes.map { change -> HTML in
      let value = change.after.isEmpty ? "(not set)" : change.after
      let text = change.before.isEmpty ? value : change.summary(maxBytes: .max)
      return .code("\(change.field): \(text)")
    }
    if !event.execution.isEmpty {
      facts.insert("Execution \(HTML.execution(event.execution))", at: 0)
    }
    guard !facts.isEmpty else { return "" }
    let note: HTML = event.truncated ? "<p>Some values are shortened or missing.</p>" : ""
    return .fold("Values", HTML(facts, separator: "<br>") + note)
  }

  static func scope(_ binding: Binding) -> HTML {
    let parts: [(String, [String])] = [
      ("team", binding.team.isEmpty ? [] : [binding.team]),
      ("owner", binding.owner.isEmpty ? [] : [binding.owner]),
      ("modules", binding.modules), ("queues", binding.queues), ("names", binding.names),
    ]
    let limits = parts.filter { !$0.1.isEmpty }.map {
      "\($0.0) \(HTML($0.1.map(HTML.code), separator: ", "))" as HTML
    }
    return limits.isEmpty ? "everything" : HTML(limits, separator: "; ")
  }
}

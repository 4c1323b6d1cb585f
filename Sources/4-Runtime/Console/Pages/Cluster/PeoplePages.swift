import Messages
import Units

/// `/cluster/access/people`, and the forms that lock a person out or log one in.
enum PeoplePages {
  static let address = Link.access / "people"

  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "display_name")
    let list: ListPeopleResponse = try await listing.read(
      Methods.AccessService.listPeople,
      ListPeopleRequest(pageToken: listing.pageToken, filter: listing.filter), context)
    var table = Table(
      "people",
      ["Person", "Principal", .init("Roles", .wide), .init("Signed in", .named), .actions])
    for person in list.people {
      let who = person.principal
      func button(_ label: String, _ path: String) -> HTML {
        context.button(label, (address / path).with("principal", who), for: .admin)
      }
      let roles = person.bindings.map { "\($0.role.name) for \(AccessPages.scope($0))" as HTML }
      table.add(
        PercentCoding.encode(who.utf8),
        [
          .excerpt(person.displayName),
          .link(who, Link.access.with("filter", FilterText.term("principal", who))),
          person.locked ? Badge.html("Locked out", .warning) : HTML(roles, separator: "<br>"),
          .time(person.signInTime),
          person.locked
            ? button("Unlock…", "unlock")
            : button("New token…", "token") + button("Lock out…", "lock"),
        ])
    }
    let nothing = listing.nothing("user", otherwise: "Nobody has used single sign-on yet.")
    return Page(
      "People", refresh: 5,
      [
        .heading("People"), listing.box(example: "Search by email address"),
        table.html(ifEmpty: nothing), listing.pager(list.nextPageToken),
      ])
  }

  static func lock(_ context: RequestContext) async throws -> Form {
    let locks = context.here.segments.last == "lock"
    let verb = locks ? "Lock out" : "Unlock"
    var form = Form(
      verb, [Field("principal", "Email address or principal").required], context, back: address)
    form.about =
      locks
      ? "The person's tokens, sessions and streams end, and they cannot sign in until you unlock them."
      : "The person can sign in again, and has the same roles as before."
    form.command = CLICommand(locks ? "access lock" : "access unlock", form["principal"])
    return form.submits(verb) { values in
      let person: Person = try await context.write(
        Methods.AccessService.setLockOut,
        SetLockOutRequest(principal: values.text("principal"), locked: locks))
      if locks, let page = await leftBehind(by: person, context) { return .show(page) }
      return .done(locks ? "Locked out." : "Unlocked.", at: address)
    }
  }

  /// Returns a page that lists what continues without the person, or nil if nothing does.
  private static func leftBehind(by person: Person, _ context: RequestContext) async -> Page? {
    let filter = FilterText.all([FilterText.term("creator", person.principal), FilterText.waiting])
    // The lock-out has succeeded, so a failure of this search must not be reported as its failure.
    let list = try? await context.executions(filter, maximum: 20)
    let waiting = list?.executions ?? []
    guard !person.leftBehind.isEmpty || !waiting.isEmpty else { return nil }
    let items = person.leftBehind.map { item -> HTML in "<li>\(item)</li>" }
    let kept: HTML = "\(if: !items.isEmpty, "<ul>\(items)</ul>")"
    let runs = waiting.isEmpty ? HTML() : ExecutionsPage.table(waiting, context).html
    let heading = HTML.heading(
      "Locked out",
      about:
        "\(HTML.person(person.principal)) left these behind. They remain until you remove them.",
      actions: [context.button("People", address, for: .admin)])
    return Page(
      "Locked out", refresh: 0,
      [
        heading, .section("Schedules and tokens", kept),
        .section("Waiting runs", aside: .link("View all", .executions(where: filter)), runs),
      ])
  }

  static func token(_ context: RequestContext) async throws -> Form {
    let fields = [
      Field("principal", "Principal").required,
      Field("lifetime", "Token lifetime in days", .number, "90"),
    ]
    var form = Form("New personal token", fields, context, back: address)
    form.about = "The token acts as the person, with the groups of their latest sign-in."
    form.command = CLICommand("access create-token", form["principal"]).option(
      "days", form["lifetime"])
    return form.submits("Create") { values in
      let (who, days): (String, UInt16?) = (values.text("principal"), try values.number("lifetime"))
      return try await AccessForms.issue(Methods.AccessService.createToken, to: who, context) {
        CreateTokenRequest(
          token: Token(principal: who), lifetime: days.map { .hours(24 * Int64($0)) },
          secretHash: $0)
      }
    }
  }

  static func login(_ context: RequestContext) async throws -> Form {
    // A link must not fill in the code.
    var blank = context
    blank.input.set("login_code", context.purpose == .view ? nil : context.input["login_code"])
    var form = Form(
      "Log in to clusterctl", [Field("login_code", "Code").required], blank, back: .overview)
    form.about = """
      Enter the code that <code>clusterctl login --browser</code> shows in your terminal. That terminal \
      will act as \(HTML.person(context.identity.principal)). <b>Never enter a code that somebody else \
      has sent you.</b>
      """
    return form.submits("Confirm", done: "clusterctl is now logged in.") { values in
      try await context.perform(
        Methods.AccessService.signIn,
        SignInRequest(login: context.name, loginCode: values.text("login_code")))
    }
  }
}

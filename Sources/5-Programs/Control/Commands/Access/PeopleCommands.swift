internal import ArgumentParser
internal import Messages
internal import Units

struct AccessPeople: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "people", abstract: "List the users of single sign-on, and who is locked out.",
    discussion: """
      Examples:
        clusterctl access people
        clusterctl access people alice@example.org
      """)

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Argument(help: "List only the people with this email address or principal.") var who: String?

  func run(on cluster: Cluster) async throws {
    let people = try await cluster.people(matching: who)
    Printer(format: cluster.output).list(listing.limited(people), names: \.principal) { people, _ in
      var table = Table(["PERSON", "PRINCIPAL", "SIGNED IN", "GROUPS", "ROLES"].map { .init($0) })
      for one in people {
        table.add([
          one.displayName, one.principal, one.signInTime.map { AccessText.date($0) } ?? "–",
          one.groups.joined(separator: ", "),
          one.locked ? "locked out" : one.bindings.map(AccessText.role).joined(separator: "; "),
        ])
      }
      return table
    }
  }
}

struct AccessLock: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "lock", abstract: "Lock a person or program out.",
    discussion: """
      Ends all tokens, sessions and streams, and rejects every sign-in until 'clusterctl access unlock'.
      You can also lock out an address that has never signed in.

      The output lists the person's schedules, the tokens that they created, and their unfinished \
      executions, none of which is stopped.

      Examples:
        clusterctl access lock alice@example.org
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "An email address or a principal.") var who: String

  func run(on cluster: Cluster) async throws { try await cluster.setLockOut(of: who, true) }
}

struct AccessUnlock: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "unlock", abstract: "End a lock-out.",
    discussion: """
      The roles apply again. Earlier tokens and ID tokens remain invalid.

      Examples:
        clusterctl access unlock alice@example.org
        clusterctl access unlock user:company/00u7
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "An email address or a principal.") var who: String

  func run(on cluster: Cluster) async throws { try await cluster.setLockOut(of: who, false) }
}

struct AccessCreateToken: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "create-token", abstract: "Create a token without granting a role.",
    discussion: """
      A token for a user of single sign-on acts as that person, with the groups of their latest sign-in.

      Examples:
        clusterctl access create-token user:company/00u7
        clusterctl access create-token user:company/00u7 --days 30
      """)

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The principal that the token authenticates.") var who: String
  @Option(help: ArgumentHelp("The number of days for which the token is valid.", valueName: "n"))
  var days = 90

  func run(on cluster: Cluster) async throws {
    let new = NewToken()
    let request = CreateTokenRequest(
      token: Token(principal: who), lifetime: try NewToken.lifetime(days: days),
      secretHash: new.hash)
    let made: CreateTokenResponse = try await new.send {
      try await cluster.write(Methods.AccessService.createToken, request)
    }
    new.print(made, as: cluster.output, text: new.lines(made.token))
  }
}

extension Cluster {
  /// - Parameter who: An email address or a principal, or nil for everybody.
  func people(matching who: String?) async throws -> [Person] {
    try await Listing<Person> { size, token in
      let page: ListPeopleResponse = try await self.read(
        Methods.AccessService.listPeople, ListPeopleRequest(pageSize: size, pageToken: token))
      return (page.people, page.nextPageToken)
    }.items.filter {
      who == nil || $0.principal == who || $0.displayName.lowercased() == who?.lowercased()
    }
  }

  fileprivate func setLockOut(of who: String, _ locked: Bool) async throws {
    let person: Person = try await write(
      Methods.AccessService.setLockOut, SetLockOutRequest(principal: who, locked: locked))
    if person.signInTime == nil, ExternalPrincipal(who) != nil || who.contains("@") {
      Terminal.warn(["nobody has signed in as '\(who)': check it with 'clusterctl access people'"])
    }
    let name = AccessText.person(person.principal, person.displayName)
    var left = person.leftBehind
    if locked, output == .table || output == .wide {
      left += await unfinishedExecutions(of: person.principal)
    }
    var lines = ["\(name) is \(locked ? "locked out" : "unlocked")"]
    if !left.isEmpty { lines.append("left behind, and not stopped by the lock-out:") }
    lines += left.map { "  " + $0 }
    Printer(format: output).object(person, name: person.principal) { lines }
  }

  /// Describes the first executions that a principal has started. The lock-out has already succeeded, so
  /// a failure is only a warning.
  private func unfinishedExecutions(of principal: String) async -> [String] {
    let states = FilterText.any("state", ["PENDING", "DELAYED", "BLOCKED", "RUNNING"])
    let filter = FilterText.all([FilterText.term("creator", principal), states])
    var search = ExecutionPager(limit: 50, patience: timeout)
    do {
      while !search.isOver {
        let start = TimeText.now()
        let page: ListExecutionsResponse = try await read(
          Methods.ExecutionService.listExecutions,
          ListExecutionsRequest(
            pageSize: search.pageSize, pageToken: search.token, filter: filter, omitParts: true))
        search.add(page, took: TimeText.now() - start)
      }
    } catch {
      let reason = (error as? Problem)?.message ?? "\(error)"
      Terminal.warn(["cannot list the unfinished executions of \(principal): \(reason)"])
    }
    var lines = search.found.map { execution -> String in
      let state =
        execution.awaitsApproval ? "waiting for approval" : ChoiceText.name(execution.state)
      return "execution \(execution.id) of \(execution.job), \(state)"
    }
    if !search.token.isEmpty {
      lines.append("there may be more: clusterctl execution list --filter '\(filter)'")
    }
    return lines
  }
}

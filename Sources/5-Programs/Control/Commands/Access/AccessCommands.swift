internal import ArgumentParser
internal import Messages
internal import Units

struct AccessCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "access",
    abstract: "Manage access control: roles, tokens, quotas and single sign-on.",
    subcommands: [
      AccessGrant.self, AccessRotate.self, AccessRevoke.self, AccessList.self, AccessTokens.self,
      AccessCreateToken.self, AccessPrintToken.self, AccessPeople.self, AccessLock.self,
      AccessUnlock.self,
      AccessEnable.self, AccessDisable.self, AccessWhoAmI.self, AccessCanI.self, IssuerCommand.self,
    ], defaultSubcommand: AccessList.self)
}

struct AccessList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List role bindings.",
    discussion: """
      A binding gives a role to a principal (a person or a program), optionally with a scope \
      and a quota. Create bindings with 'clusterctl access grant'.

      Examples:
        clusterctl access list
        clusterctl access list -o json
      """, aliases: ["ls"])

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    Printer(format: cluster.output).list(
      listing.limited(try await cluster.bindings()), names: \.name
    ) {
      bindings, _ in
      var table = Table(["PRINCIPAL", "ROLE", "SCOPE", "QUOTA", "BINDING"].map { .init($0) })
      for binding in bindings.sorted(by: { ($0.principal, $0.name) < ($1.principal, $1.name) }) {
        table.add([
          People.name(binding.principal), binding.role.name, AccessText.scope(binding),
          AccessText.quota(binding) ?? "–", binding.name,
        ])
      }
      return table
    }
  }
}

struct AccessTokens: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "tokens", abstract: "List tokens and registered certificates.",
    discussion: """
      Shows who owns each credential and when it expires. The secret of a token is never shown.

      Examples:
        clusterctl access tokens
        clusterctl access tokens night-shift -o name
      """)

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Argument(help: "List only the credentials of this person or program.") var who: String?

  func run(on cluster: Cluster) async throws {
    Printer(format: cluster.output).list(
      listing.limited(try await cluster.tokens(of: who)), names: \.id
    ) {
      tokens, _ in
      var table = Table(
        ["ID", "PRINCIPAL", "CREDENTIAL", "EXPIRES", "CREATED BY"].map { .init($0) })
      for token in tokens {
        let remark = !token.isValid ? " (expired)" : token.renewable ? " (renewable)" : ""
        let end = token.expireTime.map { AccessText.date($0) + remark }
        let kind =
          ExternalPrincipal(token.principal) != nil && !token.parent.isEmpty
          ? "single sign-on" : token.parent.isEmpty ? "token" : "console sign-in of \(token.parent)"
        table.add([
          token.id, AccessText.person(token.principal, token.displayName),
          token.subject.isEmpty ? kind : token.subject, end ?? "–",
          People.name(token.creator),
        ])
      }
      return table
    }
  }
}

struct AccessWhoAmI: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "whoami", abstract: "Show your identity and your roles.",
    discussion: """
      Examples:
        clusterctl access whoami
        clusterctl access whoami --token-file ci.token
      """)

  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let identity: WhoAmIResponse = try await cluster.read(
      Methods.AccessService.whoAmI, WhoAmIRequest())
    Printer(format: cluster.output).object(identity, name: identity.principal) {
      AccessText.lines(identity)
    }
  }
}

struct AccessCanI: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "can-i", abstract: "Check whether an action is permitted.",
    discussion: """
      Prints yes or no, and exits with status 1 if the answer is no.

      The actions for a job are view, execute, cancel, pause, update and delete. The action for a module \
      is 'deploy', for an event 'publish', and for a queue 'work'. You can also name any API method.

      Examples:
        clusterctl access can-i execute report
        clusterctl access can-i PauseQueue nightly --as night-shift
      """)

  private static let methods = [
    "view": "GetJob", "execute": "ExecuteJob", "run": "ExecuteJob", "cancel": "CancelExecution",
    "pause": "DisableJob", "update": "UpdateJob", "delete": "DeleteJob", "deploy": "ApplyModule",
    "publish": "PublishEvents", "work": "Work",
  ]

  @OptionGroup var global: GlobalOptions
  @Argument(help: "The action or API method to check.") var action: String
  @Argument(
    help:
      """
      The job, module, event or queue. If omitted, checks whether the action is permitted on at least \
      one resource.
      """)
  var resource = ""
  @Option(
    name: .customLong("as"),
    help: ArgumentHelp(
      "Check for another person or program. Requires the admin role.", valueName: "name"))
  var who = ""

  func run(on cluster: Cluster) async throws {
    guard AccessCanI.methods[action] != nil || action.first?.isUppercase == true else {
      throw Problem(
        "unknown action '\(action)'",
        hint: """
          use one of \(AccessCanI.methods.keys.sorted().joined(separator: ", ")), or the name \
          of an API method
          """,
        status: .usage)
    }
    let answer: CheckAccessResponse = try await cluster.read(
      Methods.AccessService.checkAccess,
      CheckAccessRequest(
        method: AccessCanI.methods[action] ?? action, resource: resource, principal: who))
    Printer(format: cluster.output).object(answer, name: answer.allowed ? "yes" : "no") {
      let yes = answer.binding.isEmpty ? "yes" : "yes, through binding \(answer.binding)"
      return [answer.allowed ? yes : "no: \(answer.reason)"]
        + (answer.accessEnabled
          ? []
          : ["this applies once access control is enabled; until then, everything is permitted"])
    }
    if !answer.allowed { throw ExitCode.failure }
  }
}

extension Cluster {
  func tokens(of who: String?) async throws -> [Token] {
    if let who, who.contains("@"), ExternalPrincipal(who) == nil {
      return try await tokens(of: nil).filter { $0.displayName.lowercased() == who.lowercased() }
    }
    let filter = who.map { FilterText.term("principal", $0) } ?? ""
    return try await Listing<Token> { size, token in
      let page: ListTokensResponse = try await read(
        Methods.AccessService.listTokens,
        ListTokensRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.tokens, page.nextPageToken)
    }.items
  }

  func bindings(of who: String? = nil) async throws -> [Binding] {
    let filter = who.map { FilterText.term("principal", $0) } ?? ""
    return try await Listing<Binding> { size, token in
      let page: ListBindingsResponse = try await read(
        Methods.AccessService.listBindings,
        ListBindingsRequest(pageSize: size, pageToken: token, filter: filter))
      return (page.bindings, page.nextPageToken)
    }.items
  }
}

extension Token {
  var isValid: Bool { expireTime ?? .distantFuture > TimeText.now() }
  /// Whether the token is valid and is not a console sign-in.
  var isLasting: Bool { isValid && parent.isEmpty }
}

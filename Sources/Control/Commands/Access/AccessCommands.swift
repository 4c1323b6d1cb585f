internal import ArgumentParser
internal import Messages
internal import Units

struct AccessCommand: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "access", abstract: "Decide who may do what: roles, tokens, quotas.",
    subcommands: [
      AccessGrant.self, AccessRotate.self, AccessRevoke.self, AccessList.self, AccessTokens.self,
      AccessEnable.self, AccessDisable.self, AccessWhoAmI.self, AccessCanI.self,
    ], defaultSubcommand: AccessList.self)
}

struct AccessList: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "List who has which role.",
    discussion: """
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
      var table = Table(["WHO", "ROLE", "OF", "QUOTA", "BINDING"].map { .init($0) })
      for binding in bindings.sorted(by: { ($0.principal, $0.name) < ($1.principal, $1.name) }) {
        table.add([
          binding.principal, binding.role.name, AccessText.scope(binding),
          AccessText.quota(binding) ?? "–", binding.name,
        ])
      }
      return table
    }
  }
}

struct AccessTokens: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "tokens", abstract: "List tokens and known certificates, and when they end.",
    discussion: """
      Examples:
        clusterctl access tokens
        clusterctl access tokens night-shift -o name
      """)

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions
  @Argument(help: "Only those of this person or program.") var who: String?

  func run(on cluster: Cluster) async throws {
    Printer(format: cluster.output).list(
      listing.limited(try await cluster.tokens(of: who)), names: \.id
    ) {
      tokens, _ in
      var table = Table(["ID", "WHO", "PROOF", "ENDS", "MADE BY"].map { .init($0) })
      for token in tokens {
        let remark = !token.isValid ? " (ended)" : token.renewable ? " (renewable)" : ""
        let end = token.expireTime.map { AccessText.date($0) + remark }
        let kind = token.parent.isEmpty ? "token" : "sign-in of \(token.parent)"
        table.add([
          token.id, token.principal, token.subject.isEmpty ? kind : token.subject, end ?? "–",
          token.creator,
        ])
      }
      return table
    }
  }
}

struct AccessWhoAmI: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "whoami", abstract: "Show who the cluster takes you for, and your roles.",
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
    commandName: "can-i", abstract: "Ask whether something is permitted. Exit status 1 means no.",
    discussion: """
      view, execute, cancel, pause, update and delete are about a job, deploy about a module, publish \
      about an event, and work about a queue. Any method of the API may be named too.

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
  @Argument(help: "What to do.") var action: String
  @Argument(help: "With what (default: with anything at all).") var resource = ""
  @Option(name: .customLong("as"), help: "Ask for somebody else; for admins.") var who = ""

  func run(on cluster: Cluster) async throws {
    guard AccessCanI.methods[action] != nil || action.first?.isUppercase == true else {
      throw Problem(
        "'\(action)' is no action",
        hint: "one of \(AccessCanI.methods.keys.sorted().joined(separator: ", ")), or a method",
        status: .usage)
    }
    let answer: CheckAccessResponse = try await cluster.read(
      Methods.AccessService.checkAccess,
      CheckAccessRequest(
        method: AccessCanI.methods[action] ?? action, resource: resource, principal: who))
    Printer(format: cluster.output).object(answer, name: answer.allowed ? "yes" : "no") {
      let yes = answer.binding.isEmpty ? "yes" : "yes, by binding \(answer.binding)"
      return [answer.allowed ? yes : "no: \(answer.reason)"]
        + (answer.accessEnabled ? [] : ["that holds once access control is on; until then, yes"])
    }
    if !answer.allowed { throw ExitCode.failure }
  }
}

extension Cluster {
  func tokens(of who: String?) async throws -> [Token] {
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
  /// Whether it is valid, and no sign-in.
  var isLasting: Bool { isValid && parent.isEmpty }
}

import Definitions
import Messages
public import StateMachine
public import Units

extension StateMachine {
  private static let maxUsersOfSecret = 100

  public var activeSecretKey: KeyID? { secrets.activeKey }

  /// The keys that every node needs, sorted by id, each with the number of values that it seals.
  public var secretKeys: [(id: KeyID, count: Int)] {
    var counts = secrets.activeKey.map { [$0: 0] } ?? [:]
    for secret in secrets.resources.all { counts[secret.value.key, default: 0] += 1 }
    return counts.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  public func sealedSecret(named name: String) -> SealedValue? { secrets[name]?.value }

  /// Describes each job, hook, channel, issuer or setting that refers to a secret, and says whether its
  /// access to the secret is denied.
  /// - Parameter principal: the caller. A team learns only of the users that may use its secret.
  public func users(ofSecret text: String, for principal: String? = nil) -> [(
    user: String, isRefused: Bool
  )] {
    let name = secretName(text)
    var users = ownUsers(ofSecret: name).map { (user: $0, isRefused: false) }
    for module in modules.modules {
      for route in module.routes where route.secret == name {
        let refusal = refusal(ofSecret: name, module: module.name, isJob: false)
        users.append(("hook \(module.name)/\(route.name)", refusal != nil))
      }
    }
    for slot in jobs.order where users.count < StateMachine.maxUsersOfSecret {
      guard let version = jobVersion(of: slot, usingSecret: name) else { continue }
      let isCurrent = !jobs[job: slot].isHidden && version == jobs[job: slot].current
      let user = isCurrent ? "job" : "unfinished runs of job"
      let refusal = refusal(
        ofSecret: name, module: jobs[version: version].definition.module, isJob: true)
      users.append(("\(user) \(jobs[job: slot].name)", refusal != nil))
    }
    users += hosts.added.all.filter { $0.connection.secret == name }.map {
      ("host \($0.name)", false)
    }
    if hasTeams, principal.map({ access.rights(of: $0).hasEverywhere(.admin) }) == false {
      users.removeAll(where: \.isRefused)
    }
    return Array(users.prefix(StateMachine.maxUsersOfSecret))
  }

  private func shows(secret name: String, to principal: String?) -> Bool {
    guard hasTeams, let rights = principal.map(access.rights(of:)), !rights.hasEverywhere(.admin)
    else {
      return true
    }
    return team(managingSecret: name).map { rights.operatesTeam(of: AccessTarget(team: $0)) }
      == true
  }

  func getSecret(_ request: GetSecretRequest, _ principal: String?) -> QueryStep {
    do {
      var secret = secrets.resources[try secrets.resources.find(request.secret, field: "secret")]
        .message
      guard shows(secret: secret.name, to: principal) else {
        return .refused(.notFound(.secret, name: request.secret))
      }
      secret.users = users(ofSecret: secret.name, for: principal).map {
        $0.user + ($0.isRefused ? " (access denied)" : "")
      }
      return .answer(secret.encoded())
    } catch {
      return .refused(error)
    }
  }

  func listSecrets(_ request: ListSecretsRequest, _ principal: String?) throws(Failure) -> QueryStep
  {
    let page = try Page(
      of: "secrets", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["name", "key", "creator", "labels."])
    func value(_ secret: SecretState, _ field: String) -> Filter.Value {
      switch field {
      case "name": .text(secret.name)
      case "key": .text(secret.value.key.description)
      case "creator": .text(secret.definition.creator)
      default: label(field, secret.definition.labels)
      }
    }
    let selected = page.select(
      secrets.resources.all.filter { shows(secret: $0.name, to: principal) },
      key: { $0.id.rawValue }, { $0.message }, value)
    return .answer(
      ListSecretsResponse(secrets: selected.messages, nextPageToken: selected.token).encoded())
  }
}

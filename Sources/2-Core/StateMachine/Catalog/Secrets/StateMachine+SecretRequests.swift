import Definitions
import Messages
import Units

/// Handles requests that change secrets. `Services` has already replaced the plain value in each
/// request with a `SealedValue`.
extension StateMachine {
  private static let maxModulesOfSecret = 64

  mutating func createSecret(
    _ request: CreateSecretRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.secret else { throw .required("secret") }
    if let refusal = Names.refuse(secret: given.name, "secret.name") { throw refusal }
    var secret = SecretState(
      Secret(
        name: given.name, version: 1, createTime: time, updateTime: time, creator: command.principal
      ),
      value: try sealedValue(of: given))
    try merge(given, into: &secret, mask: [])
    if given.modules.isEmpty, !ownUsers(ofSecret: given.name).isEmpty,
      jobs.order.allSatisfy({ jobVersion(of: $0, usingSecret: given.name) == nil })
    {
      secret.definition.noJobs = true
    }
    try secrets.resources.checkNew(secret.name, maxCount: SecretTable.maxCount)
    if !request.validateOnly {
      secret.id = entry.nextID()
      secrets.resources.insert(secret, &output)
      secrets.setActiveKey(secret.value.key, &output)
    }
    return answer(output) { secret.message.encoded() }
  }

  mutating func updateSecret(
    _ request: UpdateSecretRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.secret else { throw .required("secret") }
    let index = try secrets.resources.find(
      given.name, field: "secret.name", expecting: request.expectedVersion)
    var secret = secrets.resources[index]
    // The value was sealed for the exact name in the request, so an id is not accepted in place of
    // the name.
    guard secret.name.utf8.elementsEqual(given.name.utf8) else {
      throw .notFound(.secret, name: given.name)
    }
    try merge(given, into: &secret, mask: request.updateMask)
    if hosts.added.all.contains(where: { $0.connection.secret == secret.name }) {
      if secret.definition.adminOnly { throw .host(HostRefusal(.adminOnlyKey, secret.name)) }
      sessions.placementsChanged()
    }
    if secret.encoded() != secrets.resources[index].encoded(), !request.validateOnly {
      let channels = notificationState.channels.all.filter { $0.message.urlSecret == secret.name }
        .map(
          \.name)
      if !channels.isEmpty, secret.value != secrets.resources[index].value {
        destinationChanged(&output) { channels.contains($0) }
      }
      secret.definition.version += 1
      secret.definition.updateTime = time
      secrets.resources[index] = secret
      secrets.resources.write(index, &output)
    }
    return answer(output) { secret.message.encoded() }
  }

  mutating func deleteSecret(
    _ request: DeleteSecretRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try secrets.resources.find(
      request.secret, field: "secret", expecting: request.expectedVersion)
    let name = secrets.resources[index].name
    if let host = hosts.added.all.first(where: { $0.connection.secret == name }) {
      throw .host(HostRefusal(.keyInUse, host.name))
    }
    if let run = oldestRun(pinningSecret: name) {
      throw .flow(FlowRefusal(.secretPinned, names: [name, run.text]))
    }
    if !request.validateOnly { secrets.resources.remove(at: index, &output) }
    if secrets.resources.all.isEmpty { secrets.setActiveKey(nil, &output) }
    return .success([])
  }

  /// Copies the fields in `mask` into the secret. An empty mask selects the fields that are set in
  /// `given`.
  private func merge(_ given: Secret, into secret: inout SecretState, mask: [String])
    throws(Refusal)
  {
    let isSet: KeyValuePairs = [
      "value": !given.value.isEmpty, "description": !given.description.isEmpty,
      "modules": !given.modules.isEmpty, "no_jobs": given.noJobs, "labels": !given.labels.isEmpty,
      "admin_only": given.adminOnly,
    ]
    for path in mask.isEmpty ? isSet.filter(\.value).map(\.key) : mask {
      switch path {
      case "name": break
      case "value": secret.value = try sealedValue(of: given)
      case "description": secret.definition.description = given.description
      case "modules": secret.definition.modules = given.modules
      case "no_jobs": secret.definition.noJobs = given.noJobs
      case "admin_only": secret.definition.adminOnly = given.adminOnly
      case "labels": secret.definition.labels = given.labels
      default: throw .notUpdatable(.secret, path: path)
      }
    }
    let merged = secret.definition
    if merged.adminOnly, merged.modules.isEmpty { throw .required("secret.modules") }
    try Bounds.check(text: merged.description, "secret.description")
    try Bounds.check(labels: merged.labels, "secret.labels")
    guard merged.modules.count <= StateMachine.maxModulesOfSecret else {
      throw .tooMany(
        "secret.modules", count: merged.modules.count, maximum: StateMachine.maxModulesOfSecret)
    }
    for module in merged.modules {
      if let refusal = Names.refuse(module, "secret.modules") { throw refusal }
    }
  }

  /// Returns the request's sealed value. Values sealed with the old key are rejected once a
  /// rotation has begun, so that the rotation can finish.
  private func sealedValue(of given: Secret) throws(Refusal) -> SealedValue {
    guard let value = SealedValue(given.value) else { throw .required("secret.value") }
    guard secrets.activeKey ?? value.key == value.key else {
      throw .secret(SecretRefusal(.keyChanged))
    }
    return value
  }

  /// Returns the name of the secret that `text` identifies by name or id, for use in an audit
  /// event.
  package func secretName(_ text: String) -> String {
    secrets.resources.index(nameOrID: text).map { secrets.resources[$0].name } ?? text
  }
}

import Definitions
import Messages
import Units

/// The commands and queries for issuers. None of them can remove the last admin, because the tokens of
/// an issuer's users do not count as an admin's.
extension StateMachine {
  mutating func createIssuer(
    _ request: CreateIssuerRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.issuer else { throw .required("issuer") }
    try Bounds.check(text: given.name, "issuer.name", IssuerRecord.maxNameBytes)
    if let refusal = Names.refuse(given.name, "issuer.name") { throw refusal }
    var blank = Issuer(name: given.name, version: 1)
    (blank.createTime, blank.updateTime, blank.creator) = (time, time, command.principal)
    var issuer = try merge(given, into: IssuerRecord(id: .none, definition: blank), mask: [])
    try access.issuers.checkNew(given.name, maxCount: IssuerRecord.maxCount)
    if !request.validateOnly {
      issuer.id = entry.nextID()
      issuer.definition.id = issuer.id.text
      access.issuers.insert(issuer, &output)
      advanceAccessRevision(&output)
    }
    return answer(output) { issuer.definition.encoded() }
  }

  mutating func updateIssuer(
    _ request: UpdateIssuerRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let given = request.issuer else { throw .required("issuer") }
    let index = try access.issuers.find(
      given.name, field: "issuer.name", expecting: request.expectedVersion)
    let old = access.issuers[index]
    var issuer = try merge(given, into: old, mask: request.updateMask)
    if issuer.encoded() != old.encoded(), !request.validateOnly {
      if issuer.trust != old.trust { try forgetUsers(of: old, &output) }
      issuer.definition.version += 1
      issuer.definition.updateTime = time
      access.issuers[index] = issuer
      access.issuers.write(index, &output)
      advanceAccessRevision(&output)
    }
    return answer(output) { issuer.definition.encoded() }
  }

  mutating func deleteIssuer(
    _ request: DeleteIssuerRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    let index = try access.issuers.find(
      request.issuer, field: "issuer", expecting: request.expectedVersion)
    if request.validateOnly { return .success([]) }
    let issuer = access.issuers[index]
    // Another provider that is later added under this name must not inherit the bindings.
    var change = AccessChange(access)
    for binding in access.bindings.reversed()
    where ExternalPrincipal(binding.principal)?.issuer == issuer.name {
      change.remove(binding)
    }
    try commit(change, &output)
    try forgetUsers(of: issuer, &output)
    access.issuers.remove(at: index, &output)
    advanceAccessRevision(&output)
    return .success([])
  }

  private func merge(
    _ given: Issuer, into stored: IssuerRecord, mask: [String]
  ) throws(Refusal) -> IssuerRecord {
    let table = FieldTable.issuer
    var issuer = stored
    issuer.definition = try table.merge(
      stored.definition, given, mask.isEmpty ? table.fields.map(\.path) : mask, keys: ["name"],
      of: .issuer, at: version)
    try issuer.check()
    return issuer
  }

  private mutating func forgetUsers(
    of issuer: IssuerRecord, _ output: inout ApplyOutput
  ) throws(Refusal) {
    let tokens = access.tokens.reversed().filter {
      $0.signIn?.parent == issuer.id || ExternalPrincipal($0.principal)?.issuer == issuer.name
    }
    try removeTokens(tokens, &output)
    for index in access.identities.all.indices.reversed()
    where ExternalPrincipal(access.identities[index].name)?.issuer == issuer.name {
      access.identities.remove(at: index, &output)
    }
  }
}

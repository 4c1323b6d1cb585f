import Definitions
import Messages
import Units

/// The commands that change tokens and bindings, and turn access control on or off.
extension StateMachine {
  /// The maximum number of tokens (excluding sign-ins), and also of bindings.
  static let maxAccessRecords = 10_000
  /// The maximum number of bindings per principal. Each call may have to be compared with all of
  /// them.
  static let maxBindingsOfOne = 64
  /// How long an expired token is kept, so that its holder gets an error that says it has expired.
  private static let endedTokenAge = TimeSpan.hours(24 * 30)

  mutating func enableAccess(
    _ request: EnableAccessRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    if version.follows(.enrolment), command.isByOwner, request.secretHash.isEmpty {
      // An upgrade closes the cluster without an admin, whom the owner of a node's data then creates.
      guard !access.isOn else { return .success([]) }
      (access.isOn, access.closed) = (true, time)
      advanceAccessRevision(&output)
      return .success([])
    }
    var change = AccessChange(access)
    let admin = CreateTokenRequest.admin(
      request.principal, hash: request.secretHash, lifetime: request.lifetime)
    let made = try add(admin, command, to: &change)
    change.setOn(true)
    try commit(change, &output)
    return answer(output) { AccessStatus(enabled: true, token: made.token).encoded() }
  }

  mutating func disableAccess(
    _ request: DisableAccessRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    if let team = access.teams.all.keys.min() { throw .team(TeamRefusal(.accessNeeded, team)) }
    var change = AccessChange(access)
    change.setOn(false)
    try commit(change, &output)
    return answer(output) { AccessStatus().encoded() }
  }

  // MARK: Tokens

  mutating func createToken(
    _ request: CreateTokenRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    var change = AccessChange(access)
    let response = try add(request, command, to: &change)
    try commit(change, &output)
    if command.isByOwner { readmit(request.token?.principal ?? "", &output) }
    return answer(output) { response.encoded() }
  }

  private mutating func add(
    _ request: CreateTokenRequest, _ command: Invocation, to change: inout AccessChange
  ) throws(Refusal) -> CreateTokenResponse {
    if !isForWorker(request) { try checkMayCreateTokens(command) }
    let isPersonal =
      version.follows(settled: .people) && access.isUser(request.token?.principal ?? "")
    var token = try AccessValidation.token(request, at: time, isPersonal: isPersonal)
    if !command.isByOwner { try access.checkAdmission(of: token.principal, issued: .distantFuture) }
    token.creator = command.principal
    // A certificate's record is never renewed, so the flag applies only to bearer tokens.
    token.hasFixedExpiry = token.secretHash != nil && request.token?.fixedExpiry == true
    try bind(&token, to: request)
    var response = CreateTokenResponse()
    if let binding = request.binding {
      response.binding = try add(binding, command, to: &change).message
    }
    if let known = access.token(token.credential) {
      guard known.principal == token.principal, known.signIn == nil else {
        throw .belongsToAnother(.token, principal: known.principal)
      }
      // A request with the same secret is a repeat. A certificate subject can be granted again to
      // change its expiry.
      if request.token?.subject.isEmpty == true || token.end == known.end {
        token = known
      } else {
        token.id = known.id
        change.put(token)
        change.endSignIns(of: token.id, by: token.end)
      }
    } else if token.machine != nil, let hash = ContentHash(bytes: request.secretHash[...]),
      let redeemed = access.tokens.first(where: { $0.usedTicket == hash })
    {
      // A late repeat must not make the ticket valid again.
      token = redeemed
    } else {
      let oldest = time - StateMachine.endedTokenAge
      for ended in access.tokens.filter({ $0.end < oldest }).prefix(100) { change.remove(ended) }
      try checkRoom(for: .token, change.table.tokens.count - change.table.signIns, command)
      token.id = entry.nextID()
      change.put(token)
    }
    response.token = token.message
    return response
  }

  /// An issuer's user must not obtain a token that keeps working after the provider has closed the
  /// user's account.
  private func checkMayCreateTokens(_ command: Invocation) throws(Refusal) {
    if ExternalPrincipal(command.principal) != nil { throw .signIn(.lastingToken) }
  }

  /// A worker's token cannot manage anything, so an issuer's admins may create one to join a host.
  private func isForWorker(_ request: CreateTokenRequest) -> Bool {
    guard version.follows(settled: .providerTimes), let who = request.token?.principal,
      request.token?.machine?.kind != .node, ExternalPrincipal(who) == nil,
      request.binding?.principal ?? who == who
    else { return false }
    let roles =
      access.bindings(of: who).map(\.grant.role) + [request.binding?.role].compactMap(\.self)
    return !roles.isEmpty && roles.allSatisfy { $0 == .worker }
  }

  mutating func rotateToken(
    _ request: RotateTokenRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    try checkMayCreateTokens(command)
    let hash = try AccessValidation.hash(request.secretHash)
    let lifetime = try AccessValidation.lifetime(request.lifetime)
    let overlap = try Bounds.check(span: request.overlap, "overlap", .hours(24 * 30)) ?? .zero
    var token = try bearerToken(request.token)
    if token.secretHash != hash {
      if let known = access.token(.token(hash)) {
        throw .belongsToAnother(.token, principal: known.principal)
      }
      token.previous = token.secretHash
      token.previousEnd = min(token.end, time + overlap)
      token.credential = .token(hash)
      token.end = time + (lifetime ?? token.lifetime)
      (token.issued, token.renewed) = (time, nil)
      var change = AccessChange(access)
      change.put(token)
      // Someone who has stolen the old secret must not keep a sign-in beyond the overlap.
      change.endSignIns(of: token.id, by: min(token.previousEnd, token.end))
      try commit(change, &output)
    }
    return answer(output) { CreateTokenResponse(token: token.message).encoded() }
  }

  /// Finds a bearer token by its principal or by its id.
  private func bearerToken(_ text: String) throws(Refusal) -> TokenRecord {
    var held = access.tokens.filter {
      $0.principal == text && $0.secretHash != nil && $0.signIn == nil
    }
    if held.contains(where: { $0.end > time }) { held.removeAll { $0.end <= time } }
    guard held.count <= 1 else {
      throw .ambiguous("token", kind: .token, name: text, count: held.count)
    }
    guard let token = held.first ?? RecordID(text: text).flatMap({ access.token($0) }),
      token.secretHash != nil
    else { throw .notFound(.token, name: text) }
    guard token.signIn == nil else { throw .signIn(.notRotatable) }
    return token
  }

  mutating func revokeToken(
    _ request: RevokeTokenRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    var change = AccessChange(access)
    let names =
      version.follows(settled: .providerTimes)
      ? access.aliases(of: request.principal) : [request.principal]
    if request.principal.isEmpty {
      guard let token = access.token(try id(request.token, "token")) else {
        throw .notFound(.token, name: request.token)
      }
      for signIn in access.signIns(of: token.id) { change.remove(signIn) }
      change.remove(token)
    } else {
      guard request.token.isEmpty else { throw .exclusive("token", other: "principal") }
      let tokens = access.tokens.filter { names.contains($0.principal) }
      let bindings = names.flatMap(access.bindings(of:))
      guard !tokens.isEmpty || !bindings.isEmpty || access.identity(of: request.principal) != nil
      else {
        throw .notFound(.principal, name: request.principal)
      }
      for token in tokens.reversed() { change.remove(token) }
      for binding in bindings { change.remove(binding) }
    }
    try commit(change, &output)
    if version.follows(settled: .people), !request.principal.isEmpty {
      for name in names { recordRevocation(of: name, &output) }
    } else {
      forgetIdentity(of: request.principal, &output)
    }
    return answer(output) { Empty().encoded() }
  }

  // MARK: Bindings

  mutating func createBinding(
    _ request: CreateBindingRequest, _ command: Invocation, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let message = request.binding else { throw .required("binding") }
    var change = AccessChange(access)
    let binding = try add(message, command, to: &change)
    try commit(change, &output)
    return answer(output) { binding.message.encoded() }
  }

  mutating func add(
    _ message: Binding, _ command: Invocation, to change: inout AccessChange
  ) throws(Refusal) -> BindingRecord {
    var message = message
    message.principal = access.withIssuer(message.principal)
    if !message.team.isEmpty, change.table.teams.all[message.team] == nil {
      throw .unknownReference("binding.team", kind: .team, name: message.team)
    }
    var binding = try AccessValidation.binding(message)
    // Otherwise an issuer's admin could turn a worker's token into a lasting one for any role.
    if message.role != .worker, version.follows(settled: .providerTimes),
      access.tokens.contains(where: {
        $0.principal == message.principal && $0.signIn == nil
          && ExternalPrincipal($0.creator) != nil
      })
    {
      try checkMayCreateTokens(command)
    }
    if let name = ExternalPrincipal(binding.principal)?.issuer,
      access.issuers.index(named: name) == nil
    {
      throw .unknownReference("binding.principal", kind: .issuer, name: name)
    }
    for (index, name) in message.modules.enumerated() where modules.index(ofName: name) == nil {
      throw .unknownReference("binding.modules[\(index)]", kind: .module, name: name)
    }
    for (index, name) in message.queues.enumerated() where queues.slot(named: name) == nil {
      throw .unknownReference("binding.queues[\(index)]", kind: .queue, name: name)
    }
    let known = access.binding(named: binding.grant.binding)
    if let known, known.principal == binding.principal {
      if known.grant == binding.grant && known.quota == binding.quota { return known }
      (binding.id, binding.number) = (known.id, known.number + 1)
      (binding.created, binding.creator) = (known.created, known.creator)
    } else {
      if let known {
        guard command.isByOwner else {
          throw .belongsToAnother(.binding, principal: known.principal)
        }
        change.remove(known)
      }
      try checkRoom(for: .binding, access.bindings.count, command)
      // The syncer of a repository has a binding for every team.
      let count = access.bindings(of: binding.principal).count {
        $0.grant.role != .syncer || $0.grant.team.isEmpty
      }
      guard count < StateMachine.maxBindingsOfOne || command.isByOwner else {
        throw .tooMany("binding", count: count + 1, maximum: StateMachine.maxBindingsOfOne)
      }
      (binding.id, binding.created, binding.creator) = (entry.nextID(), time, command.principal)
    }
    binding.updated = time
    change.put(binding)
    return binding
  }

  mutating func deleteBinding(
    _ request: DeleteBindingRequest, _ output: inout ApplyOutput
  ) throws(Refusal) -> CommandOutcome {
    guard let binding = access.binding(named: request.binding) else {
      throw .notFound(.binding, name: request.binding)
    }
    guard request.expectedVersion == 0 || request.expectedVersion == binding.number else {
      throw .versionMismatch(
        .binding, name: request.binding, has: binding.number, expected: request.expectedVersion)
    }
    var change = AccessChange(access)
    change.remove(binding)
    try commit(change, &output)
    return answer(output) { Empty().encoded() }
  }

  private func checkRoom(
    for kind: Refusal.ResourceKind, _ count: Int, _ command: Invocation
  ) throws(Refusal) {
    guard count < StateMachine.maxAccessRecords || command.isByOwner else {
      throw .quota(kind, count: count)
    }
  }
}

extension Invocation {
  /// Whether the caller owns a node's data directory. No limit or existing binding may prevent the
  /// owner from becoming an admin.
  fileprivate var isByOwner: Bool { principal.hasPrefix(BuiltInPrincipal.ownerPrefix) }
}

public import Definitions
public import Messages
public import Units

/// The state of access control: whether it is on, which credentials authenticate which principals,
/// and what each principal may do.
public struct AccessTable: Sendable {
  public internal(set) var isOn = false
  /// When the leader enabled access control by itself, or the epoch if it never has.
  public internal(set) var closed = Instant.epoch
  /// Increases with each change, so that a node can detect changes with a single comparison.
  public internal(set) var revision: UInt64 = 0
  /// `tokens` and `bindings` are both sorted by id.
  package private(set) var tokens: [TokenRecord] = []
  package private(set) var bindings: [BindingRecord] = []
  /// The number of sign-ins in `tokens`, and a lower bound on their expiry times.
  private(set) var signIns = 0
  private(set) var firstSignInEnd = Instant.distantFuture
  package var issuers = ResourceTable<IssuerRecord>()
  /// The users of issuers, in the order of their last sign-in.
  package var identities = ResourceTable<IdentityRecord>()
  package var revocations = ResourceTable<RevocationRecord>()
  package var teams = TeamTable()
  /// For each module, the number of bindings that let somebody with a narrowed role change its code.
  private var delegations: [String: Int] = [:]
  private var tokenIDs: [Credential: RecordID] = [:]
  /// For each principal, its tokens that belong to machines, oldest first. Tickets are omitted.
  private(set) var machineTokens: [String: [RecordID]] = [:]
  private var accounts: [String: Account] = [:]

  /// The bindings of one principal, sorted by id.
  private struct Account: Sendable {
    var bindings: [BindingRecord] = [] {
      didSet { rights = AccessRights(grants: bindings.map(\.grant)) }
    }
    private(set) var rights = AccessRights.nothing
  }

  public init() {}

  // MARK: Principals

  /// Returns the rights that a principal has while access control is on.
  public func grantedRights(of principal: String) -> AccessRights {
    if !revocations.all.isEmpty, isLocked(principal) { return .nothing }
    if identity(of: principal) != nil {
      return AccessRights(grants: effectiveBindings(of: principal).map(\.grant))
    }
    if let rights = accounts[principal]?.rights { return rights }
    if principal.hasPrefix(BuiltInPrincipal.nodePrefix) { return .node }
    if principal.hasPrefix(BuiltInPrincipal.signerPrefix) { return .signer }
    return principal.hasPrefix(BuiltInPrincipal.ownerPrefix) ? .all : .nothing
  }

  /// Returns a principal's current rights. While access control is off, every principal has all
  /// rights.
  @inline(__always)
  public func rights(of principal: String) -> AccessRights {
    isOn ? grantedRights(of: principal) : .all
  }

  public func quota(of principal: String) -> QuotaLimits {
    var quota = QuotaLimits()
    for binding in effectiveBindings(of: principal) where isOn { quota.lower(to: binding.quota) }
    return quota
  }

  var hasDelegations: Bool { !delegations.isEmpty }

  /// Whether a module has operators or syncers of its own.
  package func isDelegated(_ module: String) -> Bool { delegations[module] != nil }

  private mutating func countDelegations(of id: RecordID, _ change: Int) {
    let index = bindings.lowerBound(where: { $0.id < id })
    guard index < bindings.count, bindings[index].id == id, case let grant = bindings[index].grant,
      grant.role.covers(.operator) || grant.role == .syncer
    else { return }
    for module in grant.modules {
      let count = delegations[module, default: 0] + change
      delegations[module] = count == 0 ? nil : count
    }
  }

  /// Whether a principal is the named person, or was in the named group at the last sign-in.
  func isOrBelongs(_ principal: String, to name: String) -> Bool {
    let name = withIssuer(name)
    return isSamePerson(principal, name)
      || identity(of: principal)?.groups.hasBytes(of: name) == true
  }

  /// Completes `group:NAME` if there is only one issuer. Any other text is returned unchanged.
  func withIssuer(_ text: String) -> String {
    let name = text.utf8.dropFirst("group:".utf8.count)
    guard text.utf8.starts(with: "group:".utf8), issuers.all.count == 1,
      (name.firstIndex(of: UInt8(ascii: "/")) ?? name.startIndex) == name.startIndex
    else { return text }
    return "group:\(issuers.all[0].name)/\(String(decoding: name, as: UTF8.self))"
  }

  package func bindings(of principal: String) -> [BindingRecord] {
    accounts[principal]?.bindings ?? []
  }

  public func describeBindings(of principal: String) -> [Binding] {
    effectiveBindings(of: principal).map(\.message)
  }

  /// Returns a principal's own bindings, followed by those of its groups.
  private func effectiveBindings(of principal: String) -> [BindingRecord] {
    bindings(of: principal) + (identity(of: principal)?.groups ?? []).flatMap(exactBindings)
  }

  /// Compares bytes, because a group whose name only looks like another's must not get its rights.
  private func exactBindings(of principal: String) -> [BindingRecord] {
    bindings(of: principal).filter { $0.principal.utf8.elementsEqual(principal.utf8) }
  }

  public typealias Holder = (principal: String, end: Instant, ticket: Ticket?)

  /// Returns the principal that a credential authenticates, and when the credential expires.
  public func holder(of credential: Credential) -> Holder? {
    token(credential).map { ($0.principal, $0.end(of: credential), $0.ticket(credential)) }
  }

  /// When the last token of an unrestricted admin expires, or the epoch if there is no such token.
  /// Certificates do not count, because the cluster does not know when they expire. Sign-ins do not
  /// count either, and neither do the tokens of an issuer's users, which end with the issuer.
  public var adminsEnd: Instant {
    var end = Instant.epoch
    for token in tokens where token.end > end && token.secretHash != nil && token.signIn == nil {
      guard !isUser(token.principal) else { continue }
      if bindings(of: token.principal).contains(where: \.makesAdmin) { end = token.end }
    }
    return end
  }

  // MARK: Issuers

  /// The issuers, oldest first.
  public var trustedIssuers: [Issuer] { issuers.all.map(\.definition) }

  package func identity(of principal: String) -> IdentityRecord? {
    identities.index(named: principal).map { identities[$0] }
  }

  /// Returns the email address or name of an issuer's user, or an empty string for other principals.
  public func displayName(of principal: String) -> String {
    identity(of: principal)?.displayName ?? ""
  }

  /// Whether two principals are equal, or are one user at two issuers with the same provider.
  func isSamePerson(_ one: String, _ other: String) -> Bool {
    if one == other { return true }
    guard let url = issuerURL(of: one), url == issuerURL(of: other) else { return false }
    return ExternalPrincipal(one)?.name == ExternalPrincipal(other)?.name
  }

  func issuerURL(of user: String) -> String? {
    let index = ExternalPrincipal(user).flatMap { issuers.index(named: $0.issuer) }
    return index.map { issuers[$0].definition.url }
  }

  /// Returns the principals that have a binding, without repeats and sorted by their bytes.
  public func bound(among principals: [String]) -> [String] {
    Set(principals.filter { !exactBindings(of: $0).isEmpty }.map { Bytes($0.utf8) })
      .sorted { $0.lexicographicallyPrecedes($1) }.map { String(decoding: $0, as: UTF8.self) }
  }

  // MARK: Records

  func token(_ credential: Credential) -> TokenRecord? {
    tokenIDs[credential].flatMap { token($0) }
  }

  func token(_ id: RecordID) -> TokenRecord? {
    let index = tokens.lowerBound(where: { $0.id < id })
    return index < tokens.count && tokens[index].id == id ? tokens[index] : nil
  }

  func binding(named name: String) -> BindingRecord? { bindings.first { $0.grant.binding == name } }

  mutating func put(_ token: TokenRecord) {
    if let old = self.token(token.id) { remove(old) }
    tokens.insert(token, at: tokens.lowerBound(where: { $0.id < token.id }))
    for credential in token.credentials { tokenIDs[credential] = token.id }
    if token.machine?.ticket == false {
      machineTokens[token.principal] = (machineTokens[token.principal, default: []] + [token.id])
        .sorted()
    }
    guard token.signIn != nil else { return }
    signIns += 1
    firstSignInEnd = min(firstSignInEnd, token.end)
  }

  mutating func remove(_ token: TokenRecord) {
    tokens.remove(at: tokens.lowerBound(where: { $0.id < token.id }))
    for credential in token.credentials { tokenIDs[credential] = nil }
    if token.signIn != nil { signIns -= 1 }
    guard token.machine != nil else { return }
    let others = machineTokens[token.principal, default: []].filter { $0 != token.id }
    machineTokens[token.principal] = others.isEmpty ? nil : others
  }

  func signIns(of parent: RecordID) -> [TokenRecord] {
    signIns == 0 ? [] : tokens.filter { $0.signIn?.parent == parent }
  }

  mutating func findFirstSignInEnd() {
    firstSignInEnd = tokens.filter { $0.signIn != nil }.map(\.end).min() ?? .distantFuture
  }

  /// - Precondition: An existing binding does not change its principal.
  mutating func put(_ binding: BindingRecord) {
    func put(into sorted: inout [BindingRecord]) {
      let index = sorted.lowerBound(where: { $0.id < binding.id })
      if index < sorted.count, sorted[index].id == binding.id {
        sorted[index] = binding
      } else {
        sorted.insert(binding, at: index)
      }
    }
    countDelegations(of: binding.id, -1)
    put(into: &bindings)
    countDelegations(of: binding.id, 1)
    put(into: &accounts[binding.principal, default: Account()].bindings)
  }

  mutating func remove(_ binding: BindingRecord) {
    countDelegations(of: binding.id, -1)
    bindings.remove(at: bindings.lowerBound(where: { $0.id < binding.id }))
    accounts[binding.principal]?.bindings.removeAll { $0.id == binding.id }
    if bindings(of: binding.principal).isEmpty { accounts[binding.principal] = nil }
  }

  /// Encodes the `Keys.Kind.access` record.
  func encodedSwitch() -> Bytes {
    var record = RecordWriter(capacity: 12)
    record.byte(1)
    record.flag(isOn)
    record.number(revision)
    if closed != .epoch { record.time(closed) }
    return record.bytes
  }

  mutating func loadSwitch(_ bytes: Bytes) -> Bool {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return false }
    isOn = record.flag()
    revision = record.number()
    closed = record.isAtEnd ? .epoch : record.time()
    return !record.isDamaged
  }
}

extension AccessTable {
  /// Whether the principal has the form of a user, and its issuer exists.
  func isUser(_ principal: String) -> Bool {
    ExternalPrincipal(principal)?.kind == .user && issuerURL(of: principal) != nil
  }

  /// The keys of the result are in lower case, and each lists at most ten people.
  package func people(withAddresses addresses: [String]) -> [String: [String]] {
    let lengths = Set(addresses.map(\.utf8.count)).subtracting([0])
    var found: [String: [String]] = [:]
    for address in addresses { found[address.lowercased()] = [] }
    for user in identities.all where lengths.contains(user.displayName.utf8.count) {
      let key = user.displayName.lowercased()
      guard let known = found[key], known.count < 10 else { continue }
      if !known.contains(where: { isSamePerson($0, user.name) }) { found[key]?.append(user.name) }
    }
    return found
  }

  /// Users may be able to choose their names, so a name stands alone only if it is a plain address that
  /// nobody else has. The result must not be stored.
  public func shownNames(of principals: [String]) -> [String] {
    let names = principals.map(displayName)
    guard names.contains(where: { !$0.isEmpty }) else { return principals }
    let holders = people(withAddresses: names)
    return zip(principals, names).map { principal, name in
      if name.isEmpty { return principal }
      let isAddress = name.contains("@") && name.utf8.allSatisfy { (0x21...0x7E).contains($0) }
      return isAddress && holders[name.lowercased()]?.count == 1 ? name : "\(name) (\(principal))"
    }
  }

  public func shownName(of principal: String) -> String { shownNames(of: [principal])[0] }
}

import Definitions
import Messages
import Units

extension AccessValidation {
  /// - Parameter isPersonal: whether the principal is known to be a valid user of an issuer.
  static func token(_ request: CreateTokenRequest, at time: Instant, isPersonal: Bool)
    throws(Refusal) -> TokenRecord
  {
    guard let token = request.token else { throw .required("token") }
    if !isPersonal { try check(principal: token.principal, "token.principal") }
    let lifetime = try lifetime(request.lifetime)
    if token.subject.isEmpty {
      return TokenRecord(
        principal: token.principal, credential: .token(try hash(request.secretHash)), issued: time,
        end: time + (lifetime ?? defaultLifetime))
    }
    guard request.secretHash.isEmpty else {
      throw .exclusive("token.subject", other: "secret_hash")
    }
    try Bounds.check(text: token.subject, "token.subject", Credential.maxSubject)
    guard token.subject.utf8.contains(UInt8(ascii: "=")) else {
      throw .badName("token.subject", kind: .subject, name: token.subject)
    }
    return TokenRecord(
      principal: token.principal, credential: .certificate(token.subject), issued: time,
      end: lifetime.map { time + $0 } ?? .distantFuture)
  }

  static func binding(_ message: Binding) throws(Refusal) -> BindingRecord {
    var holder = message.principal
    if holder.utf8.contains(UInt8(ascii: ":")) {
      guard let external = ExternalPrincipal(holder) else {
        throw .badName("binding.principal", kind: .externalPrincipal, name: holder)
      }
      holder = plainName(of: external)
    } else {
      try check(principal: holder, "binding.principal")
    }
    return try binding(message, holder: holder)
  }

  /// Validates everything but the principal, whose plain name is `holder`.
  static func binding(_ message: Binding, holder: String) throws(Refusal) -> BindingRecord {
    guard Access.Role.grantable.contains(message.role) else {
      throw .unknownValue("binding.role", value: message.role.rawValue)
    }
    var owner = message.owner
    let team = message.team
    if !team.isEmpty, message.role == .admin || message.role == .backup {
      throw .exclusive("binding.team", other: "role=\(message.role.name)")
    }
    if !team.isEmpty, message.role == .syncer {
      let own = TeamName.owner(ofFilesOf: team)
      guard owner.isEmpty || owner == own else { throw .exclusive("binding.owner", other: "team") }
      owner = own
    }
    guard owner.isEmpty != (message.role == .syncer) else {
      throw owner.isEmpty
        ? .required("binding.owner")
        : .exclusive("binding.owner", other: "role=\(message.role.name)")
    }
    try Bounds.check(text: owner, "binding.owner", Names.maximum)
    // A long holder ends with its hash, so the end is what keeps the names apart.
    let subject = team.isEmpty ? holder : "\(team).\(holder.suffix(80))"
    let name = message.name.isEmpty ? "\(subject)-\(message.role.name)" : message.name
    if let refusal = Names.refuse(name, "binding.name") { throw refusal }
    for (field, list) in [
      ("binding.modules", message.modules), ("binding.queues", message.queues),
      ("binding.names", message.names),
    ] {
      guard list.count <= Bounds.maxAccessItems else {
        throw .tooMany(field, count: list.count, maximum: Bounds.maxAccessItems)
      }
      // Events have no queue, and only a route's event has a module, so such a binding would permit
      // nothing.
      let fitsEvents = field == "binding.names" || field == "binding.modules"
      if message.role == .publisher, !fitsEvents, !list.isEmpty { throw .publisherScope(field) }
      // A backup contains every record, so its role cannot be narrowed.
      if message.role == .backup, !list.isEmpty { throw .exclusive(field, other: "role=backup") }
    }
    for (index, pattern) in message.names.enumerated() where !isPattern(pattern) {
      throw .badName("binding.names[\(index)]", kind: .glob, name: pattern)
    }
    let grant = AccessGrant(
      binding: name, role: message.role, modules: message.modules, queues: message.queues,
      names: message.names, owner: owner, team: team)
    return BindingRecord(
      principal: message.principal, grant: grant, quota: try quota(message.quota ?? .init()))
  }

  private static func quota(_ message: Binding.Quota) throws(Refusal) -> QuotaLimits {
    guard message.bytesPerSecond == 0 || byteRates.contains(message.bytesPerSecond) else {
      throw .outOfRange(
        "binding.quota.bytes_per_second", value: Int64(clamping: message.bytesPerSecond),
        minimum: Int64(byteRates.lowerBound), maximum: Int64(byteRates.upperBound))
    }
    var quota = QuotaLimits()
    quota.callsPerSecond = UInt64(message.callsPerSecond)
    quota.streams = UInt64(message.streams)
    quota.bytesPerSecond = message.bytesPerSecond
    return quota
  }
}

extension Credential {
  /// The maximum length of a certificate subject, in bytes. A node adds the subject to the headers
  /// of each call that it forwards.
  public static let maxSubject = 1_024
}

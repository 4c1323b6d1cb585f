internal import Messages
internal import Units

/// Formats roles, identities and access reports.
enum AccessText {
  static func date(_ time: Instant) -> String { String(time.description.prefix(10)) }

  /// Returns a principal, preceded by its email address or name if an issuer has reported one.
  static func person(_ principal: String, _ displayName: String) -> String {
    displayName.isEmpty ? principal : "\(displayName) (\(principal))"
  }

  /// Returns a binding's scope, such as `module datacenter, in queue nightly`.
  static func scope(_ binding: Binding) -> String {
    // The owner of a team's syncer follows from the team.
    let owners: [String] = binding.owner.isEmpty || !binding.team.isEmpty ? [] : [binding.owner]
    let teams: [String] = binding.team.isEmpty ? [] : [binding.team]
    let parts = [
      ("owner", owners), ("names", binding.names), ("module", binding.modules),
      ("queue", binding.queues), ("team", teams),
    ]
    .filter { !$1.isEmpty }.map { "\($0) \($1.joined(separator: " or "))" }
    return parts.isEmpty ? "everything" : parts.joined(separator: ", in ")
  }

  static func quota(_ binding: Binding) -> String? {
    guard let quota = binding.quota else { return nil }
    var parts: [String] = []
    if quota.callsPerSecond > 0 { parts.append("\(quota.callsPerSecond) calls/s") }
    if quota.streams > 0 { parts.append(counted(UInt64(quota.streams), "stream")) }
    if quota.bytesPerSecond > 0 { parts.append("\(ByteCount(quota.bytesPerSecond))/s") }
    return parts.joined(separator: ", ")
  }

  /// Returns a binding's role, such as `operator of module datacenter, at most 100 calls/s`.
  static func role(_ binding: Binding) -> String {
    "\(binding.role.name) of \(scope(binding))" + (quota(binding).map { ", at most \($0)" } ?? "")
  }

  /// Explains what a revocation leaves to a user of an issuer.
  ///
  /// - Parameter person: The person before the revocation, which makes the cluster forget the groups.
  static func lines(afterRevoking person: Person) -> [String] {
    let kept = person.bindings.filter { ExternalPrincipal($0.principal)?.kind == .group }
    let who = person.displayName.isEmpty ? person.principal : person.displayName
    var lines = [
      "\(who) can sign in again, and then has the roles of their groups\(kept.isEmpty ? "" : ":")"
    ]
    lines += kept.map { "  \(role($0)), through \($0.principal)" }
    return lines + ["to prevent that, run 'clusterctl access lock \(person.principal)'"]
  }

  static func lines(_ identity: WhoAmIResponse) -> [String] {
    var first = "you are \(person(identity.principal, identity.displayName))"
    if !identity.means.isEmpty { first += ", authenticated by \(identity.means)" }
    if let end = identity.expireTime {
      let endsSoon = end <= TimeText.now() + .hours(24)
      first += ", valid until \(endsSoon ? TimeText.minute(end) : date(end))"
    }
    if identity.accessEnabled && identity.role == .unspecified { first += ", and have no role" }
    return [first] + identity.bindings.map { "  \(role($0)) (binding \($0.name))" }
      + (identity.accessEnabled
        ? [] : ["access control is disabled, so everyone may do everything"])
  }

  static func lines(_ report: AccessReport) -> [String] {
    if report.enabled {
      return ["access control is already enabled; see 'clusterctl audit --refused'"]
    }
    func why(_ principal: String) -> String {
      principal == "anonymous" ? "no token" : "\(principal) lacks the required role"
    }
    var refused = report.workers.map { "  external worker '\($0.worker)' (\(why($0.principal)))" }
    for caller in report.callers {
      var what = caller.calls > 0 ? ["\(counted(caller.calls, "call")) in the last hour"] : []
      if caller.openStreams > 0 { what.append(counted(UInt64(caller.openStreams), "open stream")) }
      refused.append(
        "  \(what.joined(separator: " and ")) from \(caller.peer) (\(why(caller.principal))): "
          + caller.methods.prefix(6).joined(separator: ", ")
          + (caller.methods.count > 6 ? ", …" : ""))
    }
    let heading =
      refused.isEmpty
      ? "no caller from the last hour would be denied"
      : "these callers would be denied from now on:"
    return [heading] + refused
      + report.silentNodes.map { "\($0) is not responding, so its callers are not included" }
      + report.obstacles.map { "access control cannot be enabled: \($0)" }
  }

  private static func counted(_ count: UInt64, _ noun: String) -> String {
    "\(NumberText.grouped(count)) \(noun)\(count == 1 ? "" : "s")"
  }
}

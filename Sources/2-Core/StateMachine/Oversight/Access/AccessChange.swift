import Definitions
import Messages
import Units

/// A change to the access table, made on a copy. It takes effect entirely or not at all, so that
/// `commit` alone can check that an admin remains.
package struct AccessChange {
  package private(set) var table: AccessTable
  fileprivate var writes: [Change] = []

  init(_ table: AccessTable) { self.table = table }

  mutating func setOn(_ isOn: Bool) { table.isOn = isOn }

  mutating func put(_ token: TokenRecord) {
    table.put(token)
    write(.token, token.id, token.encoded())
  }

  mutating func remove(_ token: TokenRecord) {
    table.remove(token)
    write(.token, token.id, nil)
  }

  /// Makes a token's sign-ins, and any sign-ins later created from them, expire no later than
  /// `end`.
  mutating func endSignIns(of parent: RecordID, by end: Instant) {
    for var token in table.signIns(of: parent) where (token.signIn?.limit ?? .epoch) > end {
      token.signIn?.limit = end
      token.end = min(token.end, end)
      token.previousEnd = min(token.previousEnd, end)
      put(token)
    }
  }

  mutating func put(_ binding: BindingRecord) {
    table.put(binding)
    write(.binding, binding.id, binding.encoded())
    noteChange(ofTeam: binding.grant.team)
  }

  mutating func remove(_ binding: BindingRecord) {
    table.remove(binding)
    write(.binding, binding.id, nil)
    noteChange(ofTeam: binding.grant.team, losesApprover: binding.grant.role == .approver)
  }

  mutating func set(_ team: Team?, named name: String) {
    writes.append(table.teams.set(team, named: name))
  }

  mutating func set(_ owners: HostOwners, ofHost name: String) {
    let old = table.teams.hosts[name] ?? HostOwners()
    guard owners != old else { return }
    writes.append(table.teams.set(owners, ofHost: name))
    for team in Set(old.teams).symmetricDifference(owners.teams).sorted() {
      noteChange(ofTeam: team)
    }
  }

  /// Members and hosts are fields of a team, so an update that expects an earlier version must fail.
  private mutating func noteChange(ofTeam name: String, losesApprover: Bool = false) {
    guard var team = table.teams.all[name] else { return }
    team.version += 1
    if losesApprover { team.lostApprover = true }
    set(team, named: name)
  }

  private mutating func write(_ kind: Keys.Kind, _ id: RecordID, _ value: Bytes?) {
    writes.append(Change(key: Keys.key(kind, id), value: value, isFresh: false))
  }
}

extension StateMachine {
  /// A change must leave an admin token that is valid for at least this long. A shorter time would
  /// not be enough to notice the expiry warning.
  private static let minAdminTerm = TimeSpan.hours(1)

  mutating func commit(_ change: AccessChange, _ output: inout ApplyOutput) throws(Refusal) {
    guard !change.writes.isEmpty || change.table.isOn != access.isOn else { return }
    if change.table.isOn {
      let end = change.table.adminsEnd
      guard end >= time + StateMachine.minAdminTerm || access.isOn && end >= access.adminsEnd
      else { throw .lastAdmin }
    }
    try checkMembersKeepKeys(in: change.table)
    access = change.table
    for write in change.writes { output.changes.append(write) }
    advanceAccessRevision(&output)
  }

  mutating func removeTokens(_ tokens: [TokenRecord], _ output: inout ApplyOutput) throws(Refusal) {
    var change = AccessChange(access)
    for token in tokens { change.remove(token) }
    try commit(change, &output)
  }

  /// Makes the nodes flush the access table and read it again.
  mutating func advanceAccessRevision(_ output: inout ApplyOutput) {
    access.revision += 1
    output.put(Keys.key(.access), access.encodedSwitch())
  }
}

package import Definitions
package import Messages
import Units

/// The teams, and the owners of hosts (decision 0088). Teams exist only while access control is on.
package struct TeamTable: Sendable {
  static let maxTeams = 500
  static let maxNameBytes = 32

  /// The stored teams lack their members and hosts, which are in the bindings and in `hosts`.
  package private(set) var all: [String: Team] = [:]
  package private(set) var hosts: [String: HostOwners] = [:]

  package var isEmpty: Bool { all.isEmpty }

  /// Returns the team that owns a module, queue, pool, event or consumer.
  package func owner(of name: String) -> String? {
    guard !all.isEmpty, case let team = TeamName.owning(name), all[team] != nil else { return nil }
    return team
  }

  package func find(_ text: String, field: String, expecting version: UInt64 = 0) throws(Refusal)
    -> Team
  {
    guard !text.isEmpty else { throw .required(field) }
    guard let team = all[text] ?? all.values.first(where: { $0.id == text }) else {
      throw .notFound(.team, name: text)
    }
    guard version == 0 || version == team.version else {
      throw .versionMismatch(.team, name: team.name, has: team.version, expected: version)
    }
    return team
  }

  package func hostNames(where isWanted: (HostOwners) -> Bool) -> [String] {
    hosts.filter { isWanted($0.value) }.keys.sorted()
  }

  mutating func set(_ team: Team?, named name: String) -> Change {
    all[name] = team
    return Change(key: Keys.key(.team, name), value: team?.encoded(), isFresh: false)
  }

  mutating func set(_ owners: HostOwners, ofHost name: String) -> Change {
    hosts[name] = owners.isEmpty ? nil : owners
    return Change(key: Keys.key(.hostOwners, name), value: hosts[name]?.encoded(), isFresh: false)
  }

  mutating func load(_ kind: Keys.Kind, _ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    guard let name = key.text() else { return false }
    if kind == .team {
      all[name] = try? Team(decoding: value)
      return all[name] != nil
    }
    hosts[name] = try? HostOwners(decoding: value)
    return hosts[name] != nil
  }

  var memoryLines: [String] {
    all.map { "team \($0) \(Hash128(of: $1.encoded()))" }.sorted()
      + hosts.map { "owners of \($0) \($1.inWords)" }.sorted()
  }
}

extension AccessTable {
  /// Returns the bindings that give a role over the whole team.
  package func members(of team: String, as role: Access.Role) -> [BindingRecord] {
    bindings.filter { $0.grant.team == team && $0.grant.role == role && $0.grant.isOverWholeTeam }
  }

  /// Adds the members and the hosts to a stored team.
  package func completed(_ stored: Team) -> Team {
    var team = stored
    for (_, role, list) in Team.memberLists {
      team[keyPath: list] = members(of: team.name, as: role).map(\.principal)
        .sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    }
    team.hosts = teams.hostNames { $0.teams.contains(stored.name) }
    return team
  }
}

extension StateMachine {
  package func shows(_ worker: SessionState, to visibility: Visibility) -> Bool {
    guard hasTeams, visibility.isLimited else { return true }
    return visibility.shows(
      ownedBy: access.rights(of: worker.principal).onlyTeams(as: [.worker])
        ?? access.teams.hosts[worker.hostLabel]?.teams ?? [])
  }
}

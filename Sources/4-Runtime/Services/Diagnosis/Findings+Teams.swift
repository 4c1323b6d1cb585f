internal import Queries
internal import StateMachine

extension Findings {
  /// Says which hosts every team can use, and who is not kept to any hosts.
  var teams: Finding? {
    let sharing = facts.sharing
    let shared =
      sharing.sharedHosts.isEmpty
      ? "no host is shared by all teams"
      : "every team can use \(Findings.list(sharing.sharedHosts))"
    let suffix = sharing.hasTeams ? "; \(shared)" : ""
    var (problems, remedies): ([String], [String]) = ([], [])
    if !sharing.unconfinedModules.isEmpty {
      problems.append(
        "the operators of these modules can run commands on every host that belongs to no team: "
          + Findings.list(sharing.unconfinedModules))
      remedies.append(
        "keep each module to its own hosts with 'clusterctl team create MODULE --host HOST'")
    }
    if let team = sharing.teamsWithoutHosts.first {
      problems.append(
        "these teams have jobs, but no host: \(Findings.list(sharing.teamsWithoutHosts))")
      remedies.append("give each team a host, as in 'clusterctl host update HOST --team \(team)'")
    }
    guard !problems.isEmpty else { return sharing.hasTeams ? .good(shared) : nil }
    return .advice(problems.joined(separator: "; ") + suffix, remedies.joined(separator: "; "))
  }
}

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
    if let team = sharing.teamsWithoutHosts.first {
      return .advice(
        "these teams have jobs, but no host: \(Findings.list(sharing.teamsWithoutHosts))\(suffix)",
        "give each a host, as in 'clusterctl host update HOST --team \(team)'")
    }
    guard !sharing.unconfinedModules.isEmpty else { return sharing.hasTeams ? .good(shared) : nil }
    return .advice(
      """
      the operators of these modules can run commands on every host that belongs to no team: \
      \(Findings.list(sharing.unconfinedModules))\(suffix)
      """,
      "keep each to its own hosts with 'clusterctl team create MODULE --host HOST'")
  }
}

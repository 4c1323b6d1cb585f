internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine

/// The methods for teams.
extension AccessService {
  func registerTeams(into router: inout Router) {
    typealias Method = Methods.AccessService
    context.registerWrite(&router, Method.createTeam) { (call) throws(Failure) in
      try checkMembers(of: CreateTeamRequest(decoding: call.request).team)
      return Command(try context.header(.createTeam, call, Method.createTeam), body: call.request)
    }
    context.registerWrite(&router, Method.updateTeam) { (call) throws(Failure) in
      try checkMembers(of: UpdateTeamRequest(decoding: call.request).team)
      return Command(try context.header(.updateTeam, call, Method.updateTeam), body: call.request)
    }
    context.registerWrite(&router, Method.deleteTeam, .deleteTeam)
    context.registerWrite(&router, Method.recordSync, .recordSync)
    context.registerRead(&router, Method.getTeam, .getTeam)
    context.registerRead(&router, Method.listTeams, .listTeams)
  }

  /// Each member becomes a binding, so it is checked like the principal of one.
  private func checkMembers(of team: Team?) throws(Failure) {
    for (path, _, list) in Team.memberLists {
      for member in team?[keyPath: list].prefix(1_000) ?? [] {
        try AccessService.refuseSecret(member)
        try refuseAddress(member, "team.\(path)")
      }
    }
  }
}

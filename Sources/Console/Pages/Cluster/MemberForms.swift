import Messages
import Units

/// Changes of the members and of the leader. Each is refused if the members have changed since the form
/// was shown.
enum MemberForms {
  private static func form(_ title: String, _ fields: [Field] = [], _ visit: RequestContext)
    async throws
    -> Form
  {
    let list: ListMembersResponse = try await visit.read(
      Methods.ClusterService.listMembers, ListMembersRequest())
    var form = Form(title, fields, visit, back: .cluster)
    form.version = list.configurationIndex
    return form
  }

  static func transfer(_ visit: RequestContext) async throws -> Form {
    var form = Form("Make \(visit.name) the leader", [], visit, back: .cluster)
    form.about = "Writes wait for some milliseconds. Running executions go on."
    form.command = CLICommand("leader transfer", visit.name)
    return form.submits("Transfer", done: "\(visit.name) leads.") { _ in
      try await visit.perform(
        Methods.ClusterService.transferLeadership, TransferLeadershipRequest(member: visit.name))
    }
  }

  static func add(_ visit: RequestContext) async throws -> Form {
    let fields = [
      Field("name", "Name", hint: "Such as n4.").required,
      Field("address", "Address", hint: "HOST:PORT, as the other nodes reach it.").required,
      Field("learner", "Keep it without a vote until it is promoted", .checkbox),
    ]
    var form = try await form("Add a member", fields, visit)
    form.about =
      "The cluster lets this node in when it asks, and gives it a vote once it has caught up."
    form.command = CLICommand("member add", form["name"], form["address"]).flag(
      "learner", if: form.values.flag("learner")
    ).flag("no-wait")
    return form.submits("Add", done: "It is announced. Its row shows how to start it.") { values in
      try await visit.perform(
        Methods.ClusterService.addMember,
        AddMemberRequest(
          address: values.text("address"), name: values.text("name"),
          learner: values.flag("learner"),
          expectedConfigurationIndex: values.version))
    }
  }

  static func promote(_ visit: RequestContext) async throws -> Form {
    var form = try await form("Give \(visit.name) a vote", [], visit)
    form.about = "It counts for the majority from then on."
    form.command = CLICommand("member promote", visit.name)
    return form.submits("Promote", done: "\(visit.name) is promoted.") { values in
      try await visit.perform(
        Methods.ClusterService.promoteMember,
        PromoteMemberRequest(member: visit.name, expectedConfigurationIndex: values.version))
    }
  }

  static func remove(_ visit: RequestContext) async throws -> Form {
    var form = try await form("Remove the member \(visit.name)", [], visit)
    let status = try await visit.status()
    form.about = "It leaves for good. To come back, it has to join with an empty data directory."
    form.destroys = true
    form.command = CLICommand("member remove", visit.name)
    try await form.tryOut(visit) { _ in
      try await visit.perform(
        Methods.ClusterService.removeMember,
        RemoveMemberRequest(member: visit.name, validateOnly: true))
      let voters = status.members.filter { $0.voter && $0.name != visit.name }
      let spare = max(0, voters.count(where: \.up) - (voters.count / 2 + 1))
      return """
        <p>Afterwards the cluster has \(voters.count.of("voter")), and may lose \
        <b>\(spare == 0 ? "none" : String(spare))</b>.</p>\
        \(if: visit.name == status.node, "<p>It serves this page: go on at another node.</p>")
        """
    }
    return form.submits("Remove", done: "\(visit.name) is removed.") { values in
      try await visit.perform(
        Methods.ClusterService.removeMember,
        RemoveMemberRequest(member: visit.name, expectedConfigurationIndex: values.version))
    }
  }
}

import Messages

/// The forms that change the members or the leader. A membership change is rejected if the members
/// have changed since the form was shown.
enum MemberForms {
  private static func form(_ title: String, _ fields: [Field] = [], _ context: RequestContext)
    async throws
    -> Form
  {
    let list: ListMembersResponse = try await context.read(
      Methods.ClusterService.listMembers, ListMembersRequest())
    var form = Form(title, fields, context, back: .cluster)
    form.version = list.configurationIndex
    return form
  }

  static func transfer(_ context: RequestContext) async throws -> Form {
    var form = Form("Make \(context.name) the leader", [], context, back: .cluster)
    form.about = "Writes pause for a few milliseconds. Running executions are not affected."
    form.command = CLICommand("leader transfer", context.name)
    return form.submits("Transfer", done: "\(context.name) is now the leader.") { _ in
      try await context.perform(
        Methods.ClusterService.transferLeadership, TransferLeadershipRequest(member: context.name))
    }
  }

  static func add(_ context: RequestContext) async throws -> Form {
    let fields = [
      Field("name", "Name", hint: "For example, n4.").required,
      Field(
        "address", "Address", hint: "The HOST:PORT at which the other nodes can reach this node."
      ).required,
      Field("learner", "Add as a non-voting learner until it is promoted", .checkbox),
    ]
    var form = try await form("Add member", fields, context)
    form.about =
      "The cluster accepts this node when it joins, and makes it a voter once it has caught up."
    form.command = CLICommand("member add", form["name"], form["address"]).flag(
      "learner", if: form.values.flag("learner")
    ).flag("no-wait")
    return form.submits("Add", done: "Member added. Its row shows the command that starts it.") {
      values in
      try await context.perform(
        Methods.ClusterService.addMember,
        AddMemberRequest(
          address: values.text("address"), name: values.text("name"),
          learner: values.flag("learner"),
          expectedConfigurationIndex: values.version))
    }
  }

  static func promote(_ context: RequestContext) async throws -> Form {
    var form = try await form("Promote \(context.name) to voter", [], context)
    form.about = "The node will count toward the quorum."
    form.command = CLICommand("member promote", context.name)
    return form.submits("Promote", done: "Promoted \(context.name).") { values in
      try await context.perform(
        Methods.ClusterService.promoteMember,
        PromoteMemberRequest(member: context.name, expectedConfigurationIndex: values.version))
    }
  }

  static func remove(_ context: RequestContext) async throws -> Form {
    var form = try await form("Remove member \(context.name)", [], context)
    let status = try await context.status()
    form.about =
      "The node is removed permanently. To rejoin, it must start with an empty data directory."
    form.destroys = true
    form.command = CLICommand("member remove", context.name)
    try await form.tryOut(context) { _ in
      try await context.perform(
        Methods.ClusterService.removeMember,
        RemoveMemberRequest(member: context.name, validateOnly: true))
      let voters = status.members.filter { $0.voter && $0.name != context.name }
      let spare = max(0, voters.count(where: \.up) - (voters.count / 2 + 1))
      return """
        <p>The cluster will have \(voters.count.of("voter")) and \
        <b>\(spare == 0 ? "no redundancy" : "tolerate " + spare.of("node failure"))</b>.</p>\(if: context.name == status.node, "<p>This node is serving the console. Switch to another node afterwards.</p>")
        """
    }
    return form.submits("Remove", done: "Removed \(context.name).") { values in
      try await context.perform(
        Methods.ClusterService.removeMember,
        RemoveMemberRequest(member: context.name, expectedConfigurationIndex: values.version))
    }
  }
}

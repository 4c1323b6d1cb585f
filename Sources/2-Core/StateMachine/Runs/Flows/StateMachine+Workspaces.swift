import Definitions
import Messages
import Units

/// Tells workers which workspace an attempt uses, and which workspaces they can remove.
extension StateMachine {
  func sharedWorkspace(of slot: Int32) -> SharedWorkspace? {
    guard let options = executions[slot].options.flow, !options.sharesOnlyHost,
      let owner = flows[options.siteOwner],
      case let site = owner.progress.site, site.workspace != .none
    else { return nil }
    func hasFiles(_ member: FlowMember) -> Bool {
      member.hasCompleted && member.workspace == site.workspace
        || member.inner.contains(where: hasFiles)
    }
    return SharedWorkspace(
      id: "\(site.workspace.text)-\(String(site.salt, radix: 36))", run: options.siteOwner.text,
      mustExist: site.workspace != options.siteOwner || owner.members.contains(where: hasFiles),
      isCleanup: isCleanupPart(options))
  }

  /// Records in the members of a closing flow for how long the worker keeps the flow's workspace.
  func closeWorkspace(of id: RecordID, in members: inout [FlowMember]) {
    guard let progress = flows[id]?.progress, progress.site.workspace != .none else { return }
    var site = progress.site
    func hasUsedIt(_ member: FlowMember) -> Bool {
      !member.isKept
        && (member.workspace == site.workspace || member.inner.contains(where: hasUsedIt))
    }
    // A requeue extends the time only if it has reached the worker while the files were still there.
    if site.workspace == id || site.keptUntil > progress.began && members.contains(where: hasUsedIt)
    {
      site.keptUntil = time + .hours(24)
    }
    if progress.parentState == .completed { site.keptUntil = .epoch }
    func record(in members: inout [FlowMember]) {
      for index in members.indices {
        if members[index].workspace == site.workspace { members[index].site = Boxed(site) }
        record(in: &members[index].inner)
      }
    }
    record(in: &members)
  }

  /// Returns whether a member of a closed flow used a workspace that a requeue cannot return to.
  func hasLostWorkspace(_ member: FlowMember) -> Bool {
    guard let site = member.site?.value, site.workspace != .none else { return false }
    return site.keptUntil <= time || !knows(host: site.host)
  }
}

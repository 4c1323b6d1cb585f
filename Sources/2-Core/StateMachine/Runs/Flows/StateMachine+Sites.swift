import Definitions
import Messages
import Units

/// Keeps the waiting parts of a run bound to the hosts that `+Places` chooses, and watches those hosts.
extension StateMachine {
  /// How long a run waits before it moves, so that a quick restart of its worker does not move it.
  private static let waitBeforeMove = TimeSpan.seconds(10)

  enum LostHostAction {
    case move, wait
    /// The host is there, but none of its workers can run the part.
    case fail
  }

  mutating func rebindParts(of id: RecordID, _ output: inout ApplyOutput) {
    for index in memberIndexes(in: id, where: { $0.status == .open }) {
      guard let part = flows[id]?.members[index].execution else { continue }
      if let inner = flows[part]?.source, inner.kind != .children {
        if inner.options.siteOwner != .none { rebindParts(of: part, &output) }
      } else if let slot = executions.slot(of: part) {
        rebind(slot, &output)
      }
    }
  }

  /// Makes a waiting part follow a change of its run's host.
  private mutating func rebind(_ slot: Int32, _ output: inout ApplyOutput) {
    guard executions[slot].phase == .waiting, let options = executions[slot].options.flow,
      options.siteOwner != .none, let index = options.memberIndex
    else { return }
    let id = options.parent
    let site = bindingByRules(of: index, in: id, options)
    guard !site.host.utf8.elementsEqual(options.boundHost.utf8) || !site.worker.isEmpty,
      let bound = unboundPlacement(of: slot)?.bound(to: site),
      bound != executions[slot].placement || !site.host.utf8.elementsEqual(options.boundHost.utf8)
    else { return }
    let rule = executions.exchangePlacement(of: slot, for: bound)
    changeWaiting(slot, &output) {
      $0.placement = rule
      $0.options.flow?.boundHost = site.host
    }
    flows.update(member: index, of: id, &output) { $0.awaySince = .epoch }
    checkSiteSoon(of: id, &output)
  }

  /// Returns the placement of a part before it is bound to its run's host. Nil for other executions.
  func unboundPlacement(of slot: Int32) -> PlacementRule? {
    guard let options = executions[slot].options.flow, options.siteOwner != .none,
      let index = options.memberIndex, let parent = parentExecution(of: options.parent),
      let flow = flows[options.parent]
    else { return nil }
    return planByRules(flow.members[index], index, flow.source, parent)?.0.placement
  }

  /// Call this when a part has returned to the queue, because its run may have got a host meanwhile.
  @inline(never)
  mutating func rebindRetry(_ slot: Int32, _ output: inout ApplyOutput) {
    rebind(slot, &output)
    guard let options = executions[slot].options.flow, !options.boundHost.isEmpty else { return }
    checkSiteSoon(of: options.parent, &output)
  }

  mutating func checkSiteSoon(of id: RecordID, _ output: inout ApplyOutput) {
    flows.update(id, &output) { [time] in ($0.hostCheck, $0.wake) = (time, min($0.wake, time)) }
  }

  /// Moves the run, or ends its parts, if their host stays away. It polls only while a bound part is
  /// waiting, and less often the longer that part waits. A fleet run watches its own hosts.
  mutating func watchSite(of id: RecordID, _ budget: inout Int, _ output: inout ApplyOutput) {
    guard flows[id]?.source.kind != .hosts, let due = flows[id]?.progress.hostCheck, due != .epoch
    else { return }
    guard due <= time else { return flows.wake(id, at: due, &output) }
    var (next, known) = (Instant.distantFuture, (host: String, isAway: Bool)?.none)
    for index in memberIndexes(in: id, where: { $0.status == .open }) {
      guard mayWork(budget) else { return }
      guard let member = flows[id]?.members[index],
        let slot = executions.slot(of: member.execution),
        executions[slot].phase == .waiting, let options = executions[slot].options.flow,
        !options.boundHost.isEmpty, !options.staysOnHost
      else { continue }
      let ready = executions[slot].notBefore
      let pause = min(
        max(TimeSpan.milliseconds((time - ready).milliseconds / 4), .seconds(5)), .minutes(1))
      next = min(next, ready > time ? ready : time + pause)
      guard ready <= time else { continue }
      let host = options.boundHost
      let isAway =
        known.flatMap { $0.host == host ? $0.isAway : nil } ?? isHostAway(of: member.execution)
      if isAway, version.follows(settled: .disposableWorkers), !knows(host: host) {
        rebind(slot, &output)
        if executions[slot].options.flow?.boundHost.isEmpty == true { continue }
      }
      if member.kind == .items { known = (host, isAway) }
      let action = isAway ? lostHostActionByRules(for: slot, index, options) : .wait
      let wait =
        action != .move && (isCleanupPart(options) || hosts.maintenance[host] != nil)
        ? cleanupWait(for: host, limit: nil)
        : action == .wait && !hasLostHostForGood(hostOwner(of: options.siteOwner))
          ? Target().hostWait : StateMachine.waitBeforeMove
      guard hasWaited(wait, slot, isAway: isAway, &budget, &output) else { continue }
      guard action == .move else {
        let reason = action == .fail ? FlowReason.hostUnsuitable : FlowReason.hostAway
        finish(slot, .expired, reason: reason, &output)
        continue
      }
      let owner = hostOwner(of: options.siteOwner)
      flows.update(owner, &output) {
        if $0.site.lostHosts.count < RunSite.maxLostHosts { $0.site.lostHosts.append($0.site.host) }
        $0.site.host = ""
      }
      rebindParts(of: owner, &output)
    }
    flows.update(id, &output) {
      ($0.hostCheck, $0.wake) = (next == .distantFuture ? .epoch : next, min($0.wake, next))
    }
  }

  /// Returns how long a cleanup step waits for a host, or nil if it waits indefinitely.
  func cleanupWait(for host: String, limit: TimeSpan?) -> TimeSpan? {
    knows(host: host) ? limit : .zero
  }
}

extension PlacementRule {
  /// Narrows the rule of a fixed execution to a site, unless that site has no host.
  func bound(to site: RunSite) -> PlacementRule {
    guard !site.host.isEmpty else { return self }
    let rule = PlacementRule.on(host: site.host, worker: site.worker, within: requested)
    return PlacementRule(rule ?? requested, fixedTo: fixed ?? Placement())
  }
}

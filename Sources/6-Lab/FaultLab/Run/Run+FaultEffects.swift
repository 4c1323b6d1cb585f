internal import Units

/// A counter that shows that a fault took effect on a node that keeps running. Only the fault
/// increases it.
enum Meter: Hashable {
  /// Packets dropped on these links.
  case packets([LabNetwork.Link])
  /// Bytes or connections of these links that a proxy applied the fault to.
  case proxied(ProxyFault.Kind, [LabNetwork.Link])
  /// Disk calls of the node that were delayed, hung or failed.
  case diskCalls(Int)
  /// Stops of the node's event loop.
  case loopStops(Int)
}

/// Checks that injected faults took effect. A run that passes without its faults would prove
/// nothing.
extension Run {
  /// A fault that is being watched, and the value of its meter when it began.
  struct Watched {
    var text: String
    var meter: Meter
    var before: Int
    /// The node whose sync should fail, and the number of its start. That process must then exit.
    var mustEnd: (nodeIndex: Int, start: Int)?
  }

  /// Starts watching a fault. Call this before the fault begins. An earlier fault on the same meter
  /// must have taken effect by then, since the count cannot tell the two apart later.
  ///
  /// - Parameter ending: a node that the fault must cause to exit.
  func watch(_ text: String, _ meter: Meter, ending index: Int? = nil) async throws {
    await checkWatched { $0.overlaps(meter) }
    let last = index.flatMap { index in lab.map { (index, $0.nodes[index].starts) } }
    watched.append(
      Watched(text: text, meter: meter, before: try await count(meter), mustEnd: last))
  }

  private func count(_ meter: Meter) async throws -> Int {
    switch meter {
    case .packets(let links): try lab?.network?.dropped(links) ?? 0
    case .proxied(let kind, let links): try await lab?.proxies?.appliedCount(kind, links) ?? 0
    case .diskCalls(let index): lab?.faultyDiskCalls(index) ?? 0
    case .loopStops(let index): lab?.loopStops(index) ?? 0
    }
  }

  func tookEffect(_ watched: Watched) async throws -> Bool {
    guard try await count(watched.meter) > watched.before else { return false }
    if let last = watched.mustEnd { try await requireEnd(last.nodeIndex, last.start, watched.text) }
    return true
  }

  /// Requires the node to exit. After a failed sync, the content of the disk is unknown, so a node
  /// that continues would acknowledge writes that may be lost.
  private func requireEnd(_ index: Int, _ start: Int, _ text: String) async throws {
    let limit = System.now + .seconds(2)
    while let node = lab?.nodes[index], node.starts == start, node.pid != nil {
      checkEndedNodes()
      guard node.pid != nil else { return }
      guard System.now < limit else {
        return fail("\(node.name) kept running after a failed sync ('\(text)')")
      }
      try await Task.sleep(for: .milliseconds(5))
    }
  }

  /// Checks that the faults that are about to end have taken effect.
  func checkWatched(_ ends: (Meter) -> Bool) async {
    let ending = watched.filter { ends($0.meter) }
    watched.removeAll { ends($0.meter) }
    for fault in ending {
      do {
        if try await !tookEffect(fault) {
          fail("'\(fault.text)' had no effect, because it affected \(fault.meter.missingTarget)")
        }
      } catch { fail("cannot determine whether '\(fault.text)' took effect: \(error)") }
    }
  }

  /// Called at the end of a try, before its faults are undone.
  func checkFaultsTookEffect() async {
    await checkWatched { _ in true }
    let checks = clockChecks
    clockChecks = []
    for check in checks {
      switch await check.task.value {
      case .right: break
      case .wrong(let what): fail("'\(check.text)' had no effect: \(what)")
      case .unseen(let why): remark("cannot determine whether '\(check.text)' took effect: \(why)")
      }
    }
    guard let lab else { return }
    for node in lab.nodes { for complaint in node.removeMissed() { fail(complaint) } }
  }
}

extension Meter {
  var affectsLinks: Bool {
    switch self {
    case .packets, .proxied: true
    case .diskCalls, .loopStops: false
    }
  }

  /// Whether the same fault may increase both meters.
  func overlaps(_ other: Meter) -> Bool {
    switch (self, other) {
    case (.packets(let own), .packets(let others)): !Set(own).isDisjoint(with: others)
    case (.proxied(let kind, let own), .proxied(let other, let others)):
      kind == other && !Set(own).isDisjoint(with: others)
    default: self == other
    }
  }

  /// Names what was missing for the fault to take effect.
  fileprivate var missingTarget: String {
    switch self {
    case .packets: "no packets"
    case .proxied(.swallow, _): "no new connections"
    case .proxied(.reset, _): "no connections"
    case .proxied(_, _): "no bytes"
    case .diskCalls: "no disk calls"
    case .loopStops: "no thread (ptrace may require root)"
    }
  }
}

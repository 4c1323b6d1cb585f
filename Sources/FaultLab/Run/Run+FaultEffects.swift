internal import Units

/// A counter that shows that a fault took effect on a node that keeps running. Nothing but the
/// fault raises it.
enum Meter: Hashable {
  /// Packets dropped on these links.
  case packets([LabNetwork.Link])
  /// Bytes or connections of these links that a proxy applied the fault to.
  case proxied(ProxyFault.Kind, [LabNetwork.Link])
  /// Syncs of the node that waited or failed.
  case syncs(Int)
}

/// Checks that injected faults took effect. A run that passes without its faults would prove
/// nothing.
extension Run {
  /// A fault under watch, and the count of its meter when it began.
  struct Watched {
    var text: String
    var meter: Meter
    var before: Int
    /// The node whose sync is to fail, and the number of its start: that process must then end.
    var mustEnd: (place: Int, start: Int)?
  }

  /// Called before the fault begins. An earlier fault on the same meter must have taken effect by
  /// then, since the count cannot tell the two apart later.
  ///
  /// - Parameter ending: a node that the fault must end.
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
    case .syncs(let index): lab?.faultySyncs(index) ?? 0
    }
  }

  func tookEffect(_ watched: Watched) async throws -> Bool {
    guard try await count(watched.meter) > watched.before else { return false }
    if let last = watched.mustEnd { try await requireEnd(last.place, last.start, watched.text) }
    return true
  }

  /// After a failed sync the content of the disk is unknown. A node that goes on would acknowledge
  /// writes that may be lost.
  private func requireEnd(_ index: Int, _ start: Int, _ text: String) async throws {
    let limit = System.now + .seconds(2)
    while let node = lab?.nodes[index], node.starts == start, node.pid != nil {
      checkEndedNodes()
      guard node.pid != nil else { return }
      guard System.now < limit else {
        return fail("\(node.name) went on after a sync that failed ('\(text)')")
      }
      try await Task.sleep(for: .milliseconds(5))
    }
  }

  /// Checks that the faults that end here took effect.
  func checkWatched(_ ends: (Meter) -> Bool) async {
    let ending = watched.filter { ends($0.meter) }
    watched.removeAll { ends($0.meter) }
    for fault in ending {
      do {
        if try await !tookEffect(fault) {
          fail("'\(fault.text)' met \(fault.meter.missingTarget): the fault did not strike")
        }
      } catch { fail("what '\(fault.text)' met could not be found out: \(error)") }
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
      case .wrong(let what): fail("'\(check.text)': \(what): the fault did not strike")
      case .unseen(let why): remark("whether '\(check.text)' struck: \(why)")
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
    case .syncs: false
    }
  }

  /// Whether the same fault may raise both meters.
  func overlaps(_ other: Meter) -> Bool {
    switch (self, other) {
    case (.packets(let own), .packets(let others)): !Set(own).isDisjoint(with: others)
    case (.proxied(let kind, let own), .proxied(let other, let others)):
      kind == other && !Set(own).isDisjoint(with: others)
    case (.syncs(let place), .syncs(let other)): place == other
    default: false
    }
  }

  /// Names what was missing for the fault to take effect.
  fileprivate var missingTarget: String {
    switch self {
    case .packets: "no packet"
    case .proxied(.swallow, _): "no new connection"
    case .proxied(.reset, _): "no connection"
    case .proxied(_, _): "no byte"
    case .syncs: "no sync"
    }
  }
}

import Glibc

/// Finds and kills the processes that killed supervisors left running. A keeper that outlives its
/// supervisor kills all its descendants. If the keeper was killed too, only the process groups
/// that had no `KillSwitch` yet survive. The same worker's next supervisor finds them
/// by control group and by the marker in their environment. Before it starts anything, it kills
/// them and waits for the keepers. Background processes that a finished attempt kept running are
/// left alone.
enum OrphanedProcesses {
  /// Kills all processes that this owner's dead supervisors left behind, and returns their number.
  static func kill(of supervisor: SupervisorID, _ background: BackgroundProcesses) -> Int {
    var killed = 0
    let unreleased = background.orphanedMarkers
    // A dying process may have just forked, so repeat until none is found. The loop is bounded
    // because the kernel cannot kill a process that is stuck on a broken file system. The next
    // start tries again.
    for _ in 0..<50 {
      let found = self.found(supervisor, unreleased)
      if found.isEmpty { break }
      for pid in found { Kernel.kill(pid, SIGSTOP) }
      for pid in found { Kernel.kill(pid, SIGKILL) }
      killed += found.count
      _ = usleep(2_000)
    }
    background.forget(unreleased)
    removeGroups(supervisor)
    return killed
  }

  /// - Parameter unreleased: from `BackgroundProcesses.orphanedMarkers`.
  static func found(_ supervisor: SupervisorID, _ unreleased: Set<String>) -> [Int32] {
    var found: Set<Int32> = []
    for group in groups(supervisor) {
      for attempt in Kernel.names(in: group) where UInt64(attempt) != nil {
        _ = Kernel.put("1", into: "\(group)/\(attempt)/cgroup.kill")
        found.formUnion(ControlGroups.members("\(group)/\(attempt)"))
      }
    }
    for pid in ProcessTable.all() {
      if isOrphanedKeeper(pid, supervisor) {
        // The keeper is killed last, because none of its descendants can escape while it lives.
        let below = ProcessTable.tree(from: pid).map(\.pid).filter { $0 != pid }
        found.formUnion(below.isEmpty ? [pid] : below)
        continue
      }
      guard hasOrphanedMarker(pid, supervisor, unreleased) else { continue }
      // A child process that has lost the marker still has an ancestor with the marker.
      found.formUnion(ProcessTable.tree(from: pid).map(\.pid))
    }
    found.remove(supervisor.pid)
    return found.filter { ProcessTable.entry($0)?.isAlive ?? false }.sorted()
  }

  private static func hasOrphanedMarker(
    _ pid: Int32, _ supervisor: SupervisorID, _ unreleased: Set<String>
  ) -> Bool {
    if let marker = ProcessTable.variable(SupervisorID.variable, of: pid) {
      return isDead(marker, supervisor)
    }
    return !unreleased.isEmpty
      && ProcessTable.variable(BackgroundProcesses.variable, of: pid).map(unreleased.contains)
        == true
  }

  private static func isOrphanedKeeper(_ pid: Int32, _ supervisor: SupervisorID) -> Bool {
    guard ProcessTable.name(of: pid) == SupervisorID.keeperName, let entry = ProcessTable.entry(pid)
    else { return false }
    // A keeper is a fork of its supervisor, with the same arguments.
    let arguments = ProcessTable.arguments(of: pid)
    return arguments.count > 2 && SupervisorID.owner(of: arguments[2]) == supervisor.owner
      && ProcessTable.arguments(of: entry.parent) != arguments
  }

  static func isDead(_ name: some StringProtocol, _ supervisor: SupervisorID) -> Bool {
    guard let other = SupervisorID(name) else { return false }
    return other.owner == supervisor.owner && !other.isAlive
  }

  private static func groups(_ supervisor: SupervisorID) -> [String] {
    ControlGroups.parents().flatMap { parent in
      Kernel.names(in: parent.path).filter { name in
        name.hasPrefix(ControlGroups.prefix)
          && isDead(name.dropFirst(ControlGroups.prefix.count), supervisor)
      }.map { "\(parent.path)/\($0)" }
    }
  }

  private static func removeGroups(_ supervisor: SupervisorID) {
    for group in groups(supervisor) {
      for attempt in Kernel.names(in: group) where UInt64(attempt) != nil {
        _ = Kernel.removeDirectory("\(group)/\(attempt)")
      }
      _ = Kernel.removeDirectory(group)
    }
  }
}

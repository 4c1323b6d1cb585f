import Glibc
import Units

/// Moves processes that outlive their attempt out of its control groups, so that the groups can be
/// removed and neither the next supervisor nor the service's cleanup kills the processes.
///
/// With cgroup v2, they all share one leaf group next to the supervisor's group, because the parent
/// group may not contain processes. With cgroup v1, they join the worker's own group.
extension ControlGroups {
  /// The name includes the user ID, because workers of several users may share the parent group and
  /// cannot enter each other's leaf.
  static var backgroundLeaf: String { "carillon-background-\(geteuid())" }
  /// Bounds the time for processes that fork faster than they are moved.
  private static let releaseTime = TimeSpan.seconds(1)

  /// Moves the attempt's processes and its keeper out of its groups. Returns the reason if that
  /// fails.
  func release(_ attempt: UInt64, keeper: Int32) -> String? {
    var problem: String?
    for hierarchy in hierarchies {
      let end = Kernel.now() + ControlGroups.releaseTime
      let source = "\(hierarchy.path)/\(attempt)"
      var pids = ControlGroups.members(source) + (hierarchy.isVersion2 ? [keeper] : [])
      var failure: Int32 = 0
      var rounds = 0
      // On a busy host, the first round alone may take all the time.
      while !pids.isEmpty, rounds < 3 || failure == 0 && Kernel.now() < end {
        failure = pids.map { hierarchy.moveToBackground($0) }.first { $0 != 0 } ?? 0
        pids = ControlGroups.members(source)
        rounds += 1
      }
      guard !pids.isEmpty || failure != 0 else { continue }
      problem =
        "cannot move them out of the control group \(source)"
        + (failure == 0 ? "" : " (\(Kernel.describe(failure)))")
    }
    return problem
  }

  /// Removes the leaf group unless processes are still running in it.
  func removeBackgroundLeaf() {
    for hierarchy in hierarchies where hierarchy.isVersion2 {
      _ = Kernel.removeDirectory(hierarchy.backgroundGroup)
    }
  }
}

extension ControlGroups.Hierarchy {
  fileprivate var backgroundGroup: String {
    isVersion2 ? "\(path.parentPath)/\(ControlGroups.backgroundLeaf)" : path.parentPath
  }

  /// Returns 0 on success or if the process has already exited, and otherwise an errno.
  fileprivate func moveToBackground(_ pid: Int32) -> Int32 {
    var result: Int32 = 0
    // Retry, because another worker may remove the leaf while it is empty.
    for _ in 0..<3 {
      result = Kernel.put(String(pid), into: backgroundGroup + "/cgroup.procs")
      guard result == ENOENT || result == ENODEV else { break }
      _ = Kernel.makeDirectory(backgroundGroup)
    }
    return result == ESRCH ? 0 : result
  }
}

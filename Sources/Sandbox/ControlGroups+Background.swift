import Glibc
import Units

/// Processes that outlive their attempt leave its groups, so that those can be removed, and so that
/// neither the next supervisor nor the service's clean-up kills them.
///
/// In version 2 they all share one leaf beside the supervisor's group, because the group above may hold
/// no processes. In version 1 they join the worker's own group.
extension ControlGroups {
  /// Workers of several users may share the group above, and none could enter another's leaf.
  static var backgroundLeaf: String { "carillon-background-\(geteuid())" }
  /// Bounds the time for processes that fork faster than they are moved.
  private static let releaseTime = TimeSpan.seconds(1)

  /// Moves the attempt's processes and its keeper out. Returns why that failed, or nil.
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
        "they cannot leave the control group \(source)"
        + (failure == 0 ? "" : " (\(Kernel.describe(failure)))")
    }
    return problem
  }

  /// Removes the leaf unless processes still run in it.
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

  /// Returns 0, also if the process has ended, or an errno.
  fileprivate func moveToBackground(_ pid: Int32) -> Int32 {
    var result: Int32 = 0
    // Another worker may remove the leaf as long as it is empty.
    for _ in 0..<3 {
      result = Kernel.put(String(pid), into: backgroundGroup + "/cgroup.procs")
      guard result == ENOENT || result == ENODEV else { break }
      _ = Kernel.makeDirectory(backgroundGroup)
    }
    return result == ESRCH ? 0 : result
  }
}

import Glibc

/// With cgroup v2, a group that contains processes cannot delegate controllers to its child groups
/// (cgroups(7), "no internal processes"). The kernel rejects only `memory`. It accepts `pids` and
/// `cpu`, but then treats the group as the root of a threaded subtree, and no process can enter a
/// child group. Therefore no controller is ever enabled in a group that contains processes.
///
/// A service starts in the same group that is delegated to it, so the worker and its supervisor
/// first move into a leaf group.
extension ControlGroups {
  static let leaf = "carillon-main"

  /// Returns the group under which a process in the group `path` creates its attempts' groups.
  static func base(of path: String) -> String {
    path.hasSuffix("/" + leaf) ? String(path.dropLast(leaf.count + 1)) : path
  }

  /// Makes the group at `path` delegate its controllers to its children. Returns the reason if it
  /// cannot.
  static func delegateControllers(of path: String) -> String? {
    undoThreadedMode(path)
    let available = words(path + "/cgroup.controllers")
    guard controllers.contains(where: { available.contains($0[...]) }) else {
      return "the memory, pids and cpu controllers are all unavailable in control group \(path)"
    }
    // Only the root group has no type, and only that group may have both processes and controllers.
    if Kernel.kind(path + "/cgroup.type") != 0, let problem = vacate(path) { return problem }
    enableControllers(in: path)
    return nil
  }

  /// Enables each controller separately, because a write succeeds or fails as a whole and a host
  /// may lack one of them.
  static func enableControllers(in group: String) {
    for name in controllers {
      // `memory` comes first, and fails with EBUSY if a process has entered the group in the
      // meantime.
      if Kernel.put("+" + name, into: group + "/cgroup.subtree_control") == EBUSY { return }
    }
  }

  /// Moves the worker and the supervisor into the leaf group. Returns the reason if that is not
  /// possible.
  private static func vacate(_ path: String) -> String? {
    let own = [getppid(), getpid()]
    let members = members(path)
    if members.isEmpty { return nil }
    guard members.allSatisfy(own.contains) else {
      return "the worker shares control group \(path) with other processes"
    }
    guard isDelegated(path) else { return "control group \(path) is not delegated to the worker" }
    _ = Kernel.makeDirectory("\(path)/\(leaf)")
    for pid in members {
      let result = Kernel.put(String(pid), into: "\(path)/\(leaf)/cgroup.procs")
      if result != 0 {
        return "cannot move the worker out of control group \(path): \(Kernel.describe(result))"
      }
    }
    return self.members(path).isEmpty ? nil : "another process has joined control group \(path)"
  }

  /// Root may write to any group, but systemd resets the controllers of groups that it has not
  /// marked as delegated.
  private static func isDelegated(_ path: String) -> Bool {
    guard Kernel.isRoot else { return Kernel.status(path)?.st_uid == geteuid() }
    return !HostFiles.isDirectory("/run/systemd/system")
      || ["trusted.delegate", "user.delegate"].contains { Kernel.hasAttribute($0, at: path) }
  }

  /// Repairs a group that is in threaded mode only because of its controllers, as release 0.3.0 could
  /// leave it.
  private static func undoThreadedMode(_ path: String) {
    func type(_ group: String) -> [Substring] { words(group + "/cgroup.type") }
    guard type(path) == ["domain", "threaded"],
      !Kernel.names(in: path).contains(where: { type("\(path)/\($0)") == ["threaded"] })
    else { return }
    for name in controllers { _ = Kernel.put("-" + name, into: path + "/cgroup.subtree_control") }
  }
}

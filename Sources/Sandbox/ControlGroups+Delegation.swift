import Glibc

/// In version 2, a group that holds processes cannot give controllers to the groups below it
/// (cgroups(7), "no internal processes"). The kernel refuses only `memory`. It accepts `pids` and
/// `cpu`, but then treats the group as the root of a threaded subtree, and no process can enter a
/// group below it. So no controller is ever written into a group that holds processes.
///
/// A service starts in the very group that is delegated to it, so the worker and its supervisor
/// move into a leaf first.
extension ControlGroups {
  static let leaf = "carillon-main"

  /// The group in which a process in the group `path` makes those of attempts.
  static func base(of path: String) -> String {
    path.hasSuffix("/" + leaf) ? String(path.dropLast(leaf.count + 1)) : path
  }

  /// Makes the group at `path` pass its controllers on. Returns why it cannot, or nil.
  static func delegateControllers(of path: String) -> String? {
    undoThreadedMode(path)
    let available = words(path + "/cgroup.controllers")
    guard controllers.contains(where: { available.contains($0[...]) }) else {
      return "the group \(path) has none of the controllers memory, pids and cpu"
    }
    // Only the kernel's top group has no type, and it alone may have both processes and controllers.
    if Kernel.kind(path + "/cgroup.type") != 0, let problem = vacate(path) { return problem }
    enableControllers(in: path)
    return nil
  }

  /// Enables each controller by itself, because the kernel takes all of one write or nothing, and a
  /// host may lack one of them.
  static func enableControllers(in group: String) {
    for name in controllers {
      // `memory` comes first, and is refused like this if a process has entered meanwhile.
      if Kernel.put("+" + name, into: group + "/cgroup.subtree_control") == EBUSY { return }
    }
  }

  /// Moves the worker and the supervisor into the leaf. Returns why that is not possible, or nil.
  private static func vacate(_ path: String) -> String? {
    let own = [getppid(), getpid()]
    let members = members(path)
    if members.isEmpty { return nil }
    guard members.allSatisfy(own.contains) else {
      return "the worker shares the group \(path) with other processes"
    }
    guard isDelegated(path) else { return "the group \(path) is not delegated to the worker" }
    _ = Kernel.makeDirectory("\(path)/\(leaf)")
    for pid in members {
      let result = Kernel.put(String(pid), into: "\(path)/\(leaf)/cgroup.procs")
      if result != 0 {
        return "the worker cannot leave the group \(path): \(Kernel.describe(result))"
      }
    }
    return self.members(path).isEmpty ? nil : "another process has entered the group \(path)"
  }

  /// Root may write to every group, but systemd resets the controllers of those that it has not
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

import Glibc

/// In version 2, a group that holds processes cannot give controllers to the groups below it
/// (cgroups(7), "no internal processes"). A service starts in the very group that is delegated to it,
/// so the worker and its supervisor move into a leaf first.
extension ControlGroups {
  static let leaf = "carillon-main"

  /// The group in which a process in the group `path` makes those of attempts.
  static func base(of path: String) -> String {
    path.hasSuffix("/" + leaf) ? String(path.dropLast(leaf.count + 1)) : path
  }

  /// Moves the processes of the group into its leaf, if the group was given to `user` and holds only
  /// processes of `own`. Root may write everywhere, so for root nothing says that it was delegated.
  static func vacate(_ path: String, user: uid_t = geteuid(), own: [Int32] = [getppid(), getpid()])
  {
    let members = members(path)
    guard user != 0, Kernel.status(path)?.st_uid == user, !members.isEmpty,
      members.allSatisfy(own.contains),
      words(path + "/cgroup.controllers").contains(where: { $0 == "memory" || $0 == "pids" }),
      [0, EEXIST].contains(Kernel.makeDirectory("\(path)/\(leaf)"))
    else { return }
    for pid in members { _ = Kernel.put(String(pid), into: "\(path)/\(leaf)/cgroup.procs") }
  }
}

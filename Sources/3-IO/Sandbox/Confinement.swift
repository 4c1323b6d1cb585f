import CLinux
import Units

/// The restrictions on one process. `carillon_confinement` documents the members.
struct Confinement {
  struct Step {
    var action: carillon_action
    var path = "/"
    var slot: Int32 = 0
    var type = ""
    var data: Bytes = []
    var creates = false
    var isReadOnly = false
    var refusesLinks = false
    var mayBeAbsent = false
    var mayFail = false
  }

  /// The mounts of a process, and the paths that they hide and show.
  struct Plan {
    var steps: [Step]
    var hidden: [String]
    var shown: [String]
  }

  enum Mounts {
    /// The process keeps the host's mounts.
    case unchanged
    case planned(Plan)
    /// The new process makes the plan, because a hanging file system must not delay other attempts.
    /// This is slower, because the process needs a complete copy of the supervisor.
    case deferred(() throws(Kernel.Failure) -> Plan)
  }

  var mounts = Mounts.unchanged
  var sandbox: SandboxPolicy?
  var user: HostUser?
  var userNamespace: Int32?
  var hidesProcesses = false
  var forbidsPrivileges = false
}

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

  /// The result of `plan`.
  struct Plan {
    var steps: [Step]
    var hidesDirectory = false
  }

  /// Plans the mounts. This runs in the new process, because it accesses paths that the job names,
  /// and a hanging file system must not delay other attempts. If nil, the process keeps the host's
  /// mounts.
  var plan: (() throws(Kernel.Failure) -> Plan)?
  var sandbox: SandboxPolicy?
  var user: HostUser?
  var userNamespace: Int32?
  var hidesProcesses = false
  var forbidsPrivileges = false
}

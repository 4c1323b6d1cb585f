import CLinux
import Units

/// What one process is kept from. `carillon_confinement` explains the members.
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

  /// Plans the mounts. It runs in the new process, because it looks at paths that the job names, and
  /// a file system that hangs must delay no other attempt. Nil leaves the process the host's mounts.
  var plan: (() throws(Kernel.Failure) -> Plan)?
  var sandbox: SandboxPolicy?
  var user: HostUser?
  var userNamespace: Int32?
  var hidesProcesses = false
  var forbidsPrivileges = false
}

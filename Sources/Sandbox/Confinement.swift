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

  var steps: [Step] = []
  var sandbox: SandboxPolicy?
  var user: HostUser?
  var hidesProcesses = false
  var forbidsPrivileges = false
}

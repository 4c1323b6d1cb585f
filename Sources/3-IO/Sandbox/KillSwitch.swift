import CLinux
import Glibc

/// While this object exists, the kernel kills a process group if the supervisor dies.
final class KillSwitch {
  private let sockets: carillon_kill_switch

  /// Returns nil once half of the supervisor's descriptors are in use, because starts need the rest.
  init?(group: Int32) {
    let sockets = carillon_open_kill_switch()
    guard (0..<getdtablesize() / 2).contains(sockets.ends.1) else {
      carillon_close_kill_switch(sockets)
      return nil
    }
    carillon_arm_kill_switch(sockets, group)
    self.sockets = sockets
  }

  deinit { carillon_close_kill_switch(sockets) }
}

extension RunningAttempt {
  private static let maxKillSwitches = 64

  /// Covers the process groups that programs such as `timeout`, `sudo` and `setsid` have created. The
  /// keeper has the switch for the handler's own group, and a sandbox ends with its PID namespace.
  mutating func updateKillSwitches(for tree: [ProcessTable.Entry]) {
    guard start.sandbox == nil else { return }
    var current: [Int32: KillSwitch] = [:]
    for group in tree.lazy.map(\.group)
    where group > 0 && group != pid && current[group] == nil && current.count < Self.maxKillSwitches
    {
      current[group] = killSwitches[group] ?? KillSwitch(group: group)
    }
    killSwitches = current
  }
}

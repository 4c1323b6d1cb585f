/// The exit statuses of clusterctl: 0, 1, 2 and those of sysexits.
package enum ExitStatus: Int32, Sendable {
  case done = 0
  /// The subject of the command has failed, such as an awaited execution.
  case failed = 1
  /// The cluster has no leader, or no node responds.
  case noLeader = 2
  case usage = 64
  case data = 65
  case missing = 66
  case unavailable = 69
  case software = 70
  /// A disk failed, or is full.
  case disk = 74
  case tryAgain = 75
  case notPermitted = 77
}

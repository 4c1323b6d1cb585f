public import Messages
import Raft

/// The wording of impairments, which the log, `/readyz`, the status and `doctor` share.
extension ClusterMember.Impairment {
  init(_ impairment: Impairment?) {
    self =
      switch impairment {
      case nil: .unspecified
      case .log: .logSync
      case .stateWrite: .stateWrite
      case .stateRead: .stateRead
      case .loop: .eventLoop
      case .replication: .replication
      }
  }

  public func problem(of node: String) -> String {
    switch self {
    case .logSync: "\(node) cannot sync or read its log in time"
    case .stateWrite: "\(node) cannot write its state to disk in time"
    case .stateRead: "\(node) cannot read its state from disk in time"
    case .eventLoop: "the event loop of \(node) is stalled for much of the time"
    case .replication: "log entries do not arrive in time between \(node) and other nodes"
    case .unspecified, .unrecognized: "\(node) cannot make progress"
    }
  }

  public func remedy(for node: String) -> String {
    switch self {
    case .stateWrite:
      "if \(node) is catching up, wait for its database to compact the new data; otherwise, "
        + "check the disk of \(node) (dmesg, iostat -x 1)"
    case .logSync, .stateRead:
      "check the disk of \(node) (dmesg, iostat -x 1), and replace the node if the disk is failing"
    case .eventLoop: "check the host of \(node) for swapping and CPU starvation (vmstat 1)"
    case .replication:
      "the cause is unknown: check the log of \(node), its load (vmstat 1), and its network"
    case .unspecified, .unrecognized: "check the log of \(node)"
    }
  }
}

import Replica

@testable import Simulator

extension SimulatedNode {
  /// A copy of the current replica.
  var replica: Replica? {
    get { replicaBox?.read { $0 } }
    set { replicaBox = newValue.map(ReplicaBox.init) }
  }
}

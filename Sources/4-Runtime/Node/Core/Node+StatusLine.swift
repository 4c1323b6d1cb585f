import Units

extension Node {
  /// The node's role and its leader, for a service manager.
  public var statusLine: String {
    let own = status()
    guard own.role != .joining else { return "\(own.name) is waiting to join a cluster" }
    if let progressProblem { return progressProblem }
    guard let leader = own.leader else { return "\(own.name) has no leader" }
    guard leader != id else { return "\(own.name) is the leader, term \(own.term)" }
    let role = own.role == .learner ? "is a learner following" : "follows"
    return "\(own.name) \(role) \(name(of: leader)), term \(own.term)"
  }
}

import Units

extension Node {
  /// The node's role and its leader, for a service manager.
  public var statusLine: String {
    let own = status()
    guard own.role != .joining else { return "\(own.name) asks to join a cluster" }
    guard let leader = own.leader else { return "\(own.name) has no leader" }
    guard leader != id else { return "\(own.name) leads, term \(own.term)" }
    let role = own.role == .learner ? "learns from" : "follows"
    return "\(own.name) \(role) \(name(of: leader)), term \(own.term)"
  }
}

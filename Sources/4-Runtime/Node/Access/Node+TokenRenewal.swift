import StateMachine
import Units

extension Node {
  /// Extends the caller's token if that is due. The leader calls this whenever a worker opens or renews
  /// its session, so a proposal that is lost is repeated with the next heartbeat.
  public func renewToken(of call: NodeCall) {
    guard case .token(let hash)? = credential(of: call),
      access.isDueForRenewal(hash, at: wallClock), accessWork.renewingTokens.insert(hash).inserted
    else { return }
    let body = RenewTokenCommand(secretHash: hash).encoded()
    submit(Command(header(.renewToken, for: call), body: body), for: nil) { [weak self] _ in
      self?.accessWork.renewingTokens.remove(hash)
    }
  }
}

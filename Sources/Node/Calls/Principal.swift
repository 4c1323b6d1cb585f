import GRPC
public import StateMachine

/// Somebody who makes calls. All their calls at a node share one object, whichever of their
/// credentials they show.
public final class Principal {
  public let name: String
  public internal(set) var rights = AccessRights.all
  /// Nil sets no limit.
  var quota: Quota?
  /// Streams and long polls, which end when the right to them does.
  private(set) var openCalls: [ServerCall: NodeCall] = [:]
  /// Those of them whose client is connected to this node.
  private(set) var directCalls = 0

  init(_ name: String) { self.name = name }

  func opened(_ call: NodeCall) {
    openCalls[call.call] = call
    if !call.requester.isForwarded { directCalls += 1 }
  }

  func ended(_ call: NodeCall) {
    if openCalls.removeValue(forKey: call.call) != nil, !call.requester.isForwarded {
      directCalls -= 1
    }
  }
}

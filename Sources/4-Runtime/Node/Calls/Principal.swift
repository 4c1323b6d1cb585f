public import Definitions
import GRPC
import Queries
import StateMachine

/// A user or program that makes calls. All of its calls on a node share one object, whichever
/// credential they use.
public final class Principal {
  public let name: String
  public internal(set) var rights = AccessRights.all
  /// Nil if the principal has no limits.
  var quota: Quota?
  /// The open streams and long polls, which are ended when the principal loses the right to them.
  private(set) var openCalls: [ServerCall: NodeCall] = [:]
  /// The number of open calls whose client is connected directly to this node.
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

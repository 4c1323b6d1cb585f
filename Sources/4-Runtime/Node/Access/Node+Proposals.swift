import Definitions
import GRPC
import Messages
import StateMachine
import Units

/// `PeerService.Propose`, which lets any node add audit events or an admin token from `AccessReset`
/// to the log.
extension Node {
  func serveProposals(into router: inout Router) {
    serve(into: &router, Methods.PeerService.propose, .local) { [unowned self] call in
      do throws(Failure) {
        let request = try Internal.ProposeRequest(decoding: call.request)
        // A removed node still has its certificate.
        let isMember = status().members.contains { $0.name == request.node }
        guard call.call.isFromNode, isMember, refusal(ofPeer: call.call, as: request.node) == nil
        else {
          throw Failure(
            .permissionDenied, .permissionDenied,
            "only cluster members may send proposals, and only in their own name")
        }
        submit(request, from: call.call.host) { failure in
          if let failure { call.fail(failure) } else { call.respond([], at: .zero) }
        }
      } catch {
        call.fail(error)
      }
    }
  }

  func proposeAtLeader(_ request: Internal.ProposeRequest, completion: @escaping (Failure?) -> Void)
  {
    guard let leaderID, leaderID != id, let link = peers.link(leaderID) else {
      return submit(request, from: address.host, completion: completion)
    }
    link.connectionForCalls().unary(
      Methods.PeerService.propose.path, request.encoded(), deadline: turn.now + .seconds(5)
    ) { completion($0.status.isOK ? nil : Failure($0.status)) }
  }

  private func submit(
    _ request: Internal.ProposeRequest, from host: String, completion: @escaping (Failure?) -> Void
  ) {
    var command = Command(CommandHeader(.recordAudit), body: request.audit)
    if !request.adminTokenHash.isEmpty {
      command.header = CommandHeader(.createToken, principal: BuiltInPrincipal.owner(request.node))
      command.header.origin = host
      command.body = CreateTokenRequest.admin(hash: request.adminTokenHash).encoded()
    }
    submit(command, for: nil) { answer in
      if case .failure(let failure) = answer.result { completion(failure) } else { completion(nil) }
    }
  }
}

internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine

/// Implements `carillon.v1.HostService`: the hosts that workers run on, including those that are
/// away.
struct HostService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.HostService
    context.registerWrite(&router, Method.addHost, .addHost)
    context.registerWrite(&router, Method.assignHost, .assignHost)
    context.registerRead(&router, Method.listHosts, .listHosts)
    context.registerRead(&router, Method.getHost, .getHost)
    context.registerWrite(&router, Method.drainHost, .drainHost)
    context.registerWrite(&router, Method.resumeHost, .resumeHost)
    context.node.serve(into: &router, Method.previewDrain, .read, isForwardable: true) {
      [context] call in
      do throws(Failure) {
        try DrainPreview.start(call, context)
      } catch {
        call.fail(error, at: context.node.appliedPosition)
      }
    }
    context.registerWrite(&router, Method.forgetHost, .forgetHost)
  }
}

internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `OpenSession`. Like a stream's `Hello`, it resumes the named session if that is still
/// open, and otherwise opens a new one.
struct SessionOpening {
  let context: ServiceContext
  private var node: Node { context.node }

  func register(_ router: inout Router, _ method: Messages.Method) {
    node.serve(into: &router, method, .write) { call in
      do throws(Failure) {
        let hello = try OpenSessionRequest(decoding: call.request).hello ?? Hello()
        let command = Command(try context.header(.openSession, call, method), body: call.request)
        node.renewToken(of: call)
        guard let id = RecordID(text: hello.session) else { return open(command, hello, call) }
        // The read is linearizable, since a new leader may not have applied the session yet.
        node.query(Query(.barrier, []), for: call) { answer in
          guard case .success = answer.result else { return call.finish(answer) }
          guard node.hasSession(id), (try? context.checkOwner(of: id, call)) != nil else {
            return open(command, hello, call)
          }
          resume(id, hello, call)
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private func open(_ command: Command, _ hello: Hello, _ call: NodeCall) {
    var command = command
    do throws(Failure) {
      if let bound = try context.machines.bind(hello, of: call, on: node) {
        command = Command(command.header, body: OpenSessionRequest(hello: bound).encoded())
      }
    } catch { return call.fail(error, at: node.appliedPosition) }
    var named = Hello(session: hello.session, unanswered: hello.unanswered)
    named.ttl = hello.ttl
    let warnings = AnswerWarnings(OpenSessionResponse.self) { [named] answer in
      guard let welcome = answer.welcome else { return }
      answer.welcome?.warnings = named.warnings(beside: welcome)
    }
    context.submit(command, call, warnings: warnings)
  }

  /// Renews the session, because the worker measures the response's `ttl` from the time of this
  /// call.
  private func resume(_ id: RecordID, _ hello: Hello, _ call: NodeCall) {
    node.renew(session: id, lastGrant: hello.lastGrant, held: hello.held.map { RecordID($0.token) })
    {
      isConfirmed in
      guard isConfirmed else {
        return call.fail(WorkerService.notRenewed, at: node.appliedPosition)
      }
      var welcome = node.welcome(to: id, hello)
      welcome.epoch = 1
      call.respond(OpenSessionResponse(welcome: welcome).encoded(), at: node.appliedPosition)
    }
  }
}

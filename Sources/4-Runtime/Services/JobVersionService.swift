internal import GRPC
internal import Masking
internal import Messages
internal import Node
internal import StateMachine
internal import Units

/// Implements the methods that read or restore earlier versions of jobs. Differences are meant to be
/// read by people, so their passwords are hidden as in the console.
struct JobVersionService {
  let context: ServiceContext

  func register(into router: inout Router) {
    read(&router, Methods.JobService.listJobVersions, .listJobVersions) {
      (page: inout ListJobVersionsResponse) in
      for index in page.versions.indices { page.versions[index].hidePasswords() }
    }
    read(&router, Methods.JobService.getJobVersion, .getJobVersion) {
      (revision: inout JobRevision) in
      revision.hidePasswords()
    }
    read(&router, Methods.ExecutionService.getExecutionChanges, .executionChanges) {
      (changes: inout ExecutionChanges) in changes = Masker().mask(changes)
    }
    rollback(&router, Methods.JobService.rollbackJob)
  }

  /// Registers a read whose response is masked on another thread.
  func read<Answer: WireMessage>(
    _ router: inout Router, _ method: Messages.Method, _ kind: QueryKind,
    hide: @escaping @Sendable (inout Answer) -> Void
  ) {
    let node = context.node
    node.serve(into: &router, method, .read, isForwardable: true) { call in
      do throws(Failure) {
        node.query(Query(kind, call.request), try context.freshness(call), for: call) { answer in
          guard case .success(let bytes) = answer.result else { return call.finish(answer) }
          context.checkOffLoop(bytes: bytes.count) {
            call.fail($0, at: answer.position)
          } then: {
            call.respond($0, at: answer.position)
          } work: { () -> Bytes in
            var message = (try? Answer(decoding: bytes)) ?? Answer()
            hide(&message)
            return message.encoded()
          }
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  // MARK: Rollback

  /// Apply does not read the store, so the old version is read first and submitted as an update.
  private func rollback(_ router: inout Router, _ method: Messages.Method) {
    let node = context.node
    node.serve(into: &router, method, .write) { call in
      do throws(Failure) {
        let header = try context.header(.rollbackJob, call, method)
        node.query(Query(.jobRollback, call.request), for: call) { answer in
          do throws(Failure) {
            let body = try answer.result.get()
            try Checks(node, for: body).job(UpdateJobRequest(decoding: body).job, at: "job")
            submit(Command(header, body: body), call)
          } catch {
            context.finish(call, .failure(error, at: answer.position), header)
          }
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private func submit(_ command: Command, _ call: NodeCall) {
    context.submit(command, after: context.stateCheck(of: command), for: call) { answer in
      JobWrites(context: context).finish(call, answer, .rollbackJob)
    }
  }
}

extension JobRevision {
  fileprivate mutating func hidePasswords() {
    let masker = Masker()
    changes = changes.map { masker.mask($0) }
    rollbackChanges = rollbackChanges.map { masker.mask($0) }
  }
}

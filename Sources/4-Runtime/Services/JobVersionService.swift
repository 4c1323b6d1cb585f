internal import GRPC
internal import Masking
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements the methods that read or restore earlier versions of jobs. Differences are meant to be
/// read by people, so their passwords are hidden as in the console.
struct JobVersionService {
  let context: ServiceContext

  func register(into router: inout Router) {
    readByRequest(&router, Methods.JobService.listJobVersions, .listJobVersions) { request in
      let schemas = schemas(ofJob: (try? ListJobVersionsRequest(decoding: request))?.job)
      return { (page: inout ListJobVersionsResponse) in
        let passwords = Passwords(schemas: schemas)
        for index in page.versions.indices { page.versions[index].maskChanges(passwords) }
      }
    }
    readByRequest(&router, Methods.JobService.getJobVersion, .getJobVersion) { request in
      let schemas = schemas(ofJob: (try? GetJobVersionRequest(decoding: request))?.job)
      return { (revision: inout JobRevision) in
        revision.maskChanges(Passwords(schemas: schemas + [revision.job?.payloadSchema ?? []]))
      }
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
    readByRequest(&router, method, kind) { _ in hide }
  }

  private func schemas(ofJob job: String?) -> [Bytes] {
    context.node.readMachine { $0.auditMasking(ofJobs: [job ?? ""]).schemas } ?? []
  }

  /// - Parameter hider: runs on the event loop, and returns the function that masks a request's response.
  private func readByRequest<Answer: WireMessage>(
    _ router: inout Router, _ method: Messages.Method, _ kind: QueryKind,
    hider: @escaping (Bytes) -> @Sendable (inout Answer) -> Void
  ) {
    let node = context.node
    node.serve(into: &router, method, .read, isForwardable: true) { call in
      do throws(Failure) {
        node.query(Query(kind, call.request), try context.freshness(call), for: call) { answer in
          guard case .success(let bytes) = answer.result else { return call.finish(answer) }
          let hide = hider(call.request)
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
  fileprivate mutating func maskChanges(_ passwords: Passwords) {
    func shown(_ change: FieldChange) -> FieldChange {
      var change = change
      if change.field.hasPrefix("schedules."), change.field.hasSuffix(".payload") {
        change.before = String(
          decoding: passwords.hiding(in: Bytes(change.before.utf8)), as: UTF8.self)
        change.after = String(
          decoding: passwords.hiding(in: Bytes(change.after.utf8)), as: UTF8.self)
      }
      return Masker().mask(change)
    }
    changes = changes.map(shown)
    rollbackChanges = rollbackChanges.map(shown)
  }
}

internal import GRPC
internal import Messages
internal import Node
internal import Units

/// Implements `carillon.v1.MaintenanceService`: backups, diagnosis, compaction and log levels.
struct MaintenanceService {
  let context: ServiceContext
  let diagnosis: Diagnosis

  func register(into router: inout Router) {
    let (context, node) = (context, context.node)
    node.serve(into: &router, Methods.MaintenanceService.saveSnapshot, .read) { call in
      do throws(Failure) {
        BackupStream.start(try SaveSnapshotRequest(decoding: call.request), call, context)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    node.serve(into: &router, Methods.MaintenanceService.createBackup, .leader) { call in
      do throws(Failure) {
        try diagnosis.backups.create(try CreateBackupRequest(decoding: call.request), call)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    node.serve(into: &router, Methods.MaintenanceService.diagnose, .local) { call in
      do throws(Failure) {
        try diagnosis.start(try DiagnoseRequest(decoding: call.request), call)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    node.serve(into: &router, Methods.MaintenanceService.compact, .local) { call in
      do throws(Failure) {
        try compact(try CompactRequest(decoding: call.request), call)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    let levels = LogLevelChanges(node: node)
    node.serve(into: &router, Methods.MaintenanceService.setLogLevel, .local) { call in
      do throws(Failure) {
        try levels.apply(try SetLogLevelRequest(decoding: call.request), call)
        call.respond([], at: node.appliedPosition)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
  }

  private func compact(_ request: CompactRequest, _ call: NodeCall) throws(Failure) {
    let node = context.node
    guard let other = try node.otherMember(named: request.node) else {
      node.auditLater(call)
      return node.compactState { result in
        if call.isEnded { return call.release() }
        switch result {
        case .success(let sizes): call.respond(sizes.encoded(), at: node.appliedPosition)
        case .failure(let failure): call.fail(failure, at: node.appliedPosition)
        }
      }
    }
    node.collect(
      from: other, Methods.MaintenanceService.compact, [], for: call, limit: 1,
      deadline: call.deadline
    ) { messages, status in
      if call.isEnded { return call.release() }
      guard status.isOK else { return call.finish(status) }
      call.respond(messages.first ?? [], at: node.appliedPosition)
    }
  }
}

internal import GRPC
internal import Messages
internal import Node

/// `carillon.v1.MaintenanceService`: backups, diagnosis and the level of the log.
struct MaintenanceService {
  let context: ServiceContext

  func register(into router: inout Router) {
    let (context, node) = (context, context.node)
    node.serve(into: &router, Methods.MaintenanceService.saveSnapshot, .read) { call in
      do throws(Failure) {
        BackupStream.start(try SaveSnapshotRequest(decoding: call.request), call, context)
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    let diagnosis = Diagnosis(node: node, probe: HostProbe(node: node))
    node.serve(into: &router, Methods.MaintenanceService.diagnose, .local) { call in
      do throws(Failure) {
        try diagnosis.start(try DiagnoseRequest(decoding: call.request), call)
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
}

internal import Cron
internal import GRPC
internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Implements `carillon.v1.ClusterService`: the cluster's members, leader and status.
struct ClusterService {
  let context: ServiceContext

  func register(into router: inout Router) {
    typealias Method = Methods.ClusterService
    let node = context.node
    node.serve(into: &router, Method.getStatus, .local) { call in
      do throws(Failure) {
        let request = try GetStatusRequest(decoding: call.request)
        gather(request.local, for: call) { status in
          var status = status
          if request.alerts {
            let (now, principal) = (node.wallClock, call.requester.principal.name)
            node.readMachine { $0.alerts(at: now, for: principal, omitJobs: request.omitJobs) }?
              .fill(&status, omitJobs: request.omitJobs)
            // The alerts about absent hosts report the same problem.
            status.codedWarnings.removeAll { $0.code == .workersOnAbsentHosts }
          }
          status = ProgressReport(status: status)
            .annotatedStatus(withAlerts: !status.alertCounts.isEmpty)
          call.respond(status.encoded(), at: node.appliedPosition)
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    node.serve(into: &router, Method.listMembers, .local) { call in
      gather(false, for: call) { status in
        var response = ListMembersResponse()
        response.members = status.members
        response.configurationIndex = node.configurationIndex.rawValue
        response.joint = node.isJoint
        call.respond(response.encoded(), at: node.appliedPosition)
      }
    }
    node.serve(into: &router, Method.transferLeadership, .handover) { call in
      do throws(Failure) {
        let request = try TransferLeadershipRequest(decoding: call.request)
        let target = request.member.isEmpty ? nil : try member(request.member)
        node.audit(call, subject: request.member) { transferLeadership(to: target, call) }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    registerChanges(into: &router)
    node.serveEndpoints(into: &router)
    node.serve(into: &router, Method.release, .write) { ReleaseCall.start($0, context) }
    node.serve(into: &router, Method.confirmTime, .leader) { ConfirmTimeCall.start($0, context) }
    node.serve(into: &router, Method.updateZones, .leader) { call in
      do throws(Failure) {
        let request = try UpdateZonesRequest(decoding: call.request)
        try context.checkVersion(of: call.request, Method.updateZones)
        node.updateZones(
          request.bundle, forced: request.force, validateOnly: request.validateOnly, for: call
        ) { result, position in
          switch result {
          case .failure(let failure): call.fail(failure, at: position)
          case .success(let update):
            var response = UpdateZonesResponse()
            response.zones = ClusterService.describe(update.bundle)
            response.moves = update.moves.map { schedule, next in
              UpdateZonesResponse.Move(
                schedule: schedule.id.text, beforeTime: schedule.next,
                afterTime: next == .distantFuture ? nil : next)
            }
            call.respond(response.encoded(), at: position)
          }
        }
      } catch {
        call.fail(error, at: node.appliedPosition)
      }
    }
    node.serve(into: &router, Method.getZones, .read) { call in
      guard let zones = node.zones else {
        return call.fail(
          Failure(
            .unavailable, .notReady, "this node has not loaded time zone data yet: try again"),
          at: node.appliedPosition)
      }
      call.respond(ClusterService.describe(zones).encoded(), at: node.appliedPosition)
    }
  }

  private func transferLeadership(to target: NodeID?, _ call: NodeCall) {
    let node = context.node
    let start = node.turn.now
    node.transferLeadership(to: target) { answer in
      if case .failure(let failure) = answer.result {
        return call.fail(failure, at: answer.position)
      }
      call.respond(
        TransferLeadershipResponse(
          leader: node.leaderID.map { name(of: $0) } ?? "", term: node.term.rawValue,
          took: node.turn.now - start
        ).encoded(), at: answer.position)
    }
  }

  private static func describe(_ zones: ZoneBundle) -> ZoneData {
    ZoneData(
      hash: zones.hash.description, release: zones.release, zones: UInt32(zones.names.count),
      names: zones.names)
  }
}

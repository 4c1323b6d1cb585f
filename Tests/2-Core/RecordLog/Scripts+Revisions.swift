import Definitions
import Messages
import Queries
import StateMachine
import Units

extension Scripts {
  /// Earlier versions of a job are restored, run again and removed.
  static func revisions(_ leader: inout Leader) {
    leader.job("fragile") { ($0.handler, $0.command, $0.schedule) = ("", "first", "@daily") }
    let declared = manifest("files", handlers: #"{"name":"bundled","handler":"h.sh"}"#)
    leader.deploy(declared, bundle: 0)
    let (id, bundled) = (leader.enqueue("fragile"), leader.enqueue("bundled"))
    leader.work()
    let withoutDefinitions = RequeueCommand((leader.requeue(id) ?? [])[...])?.sources ?? []
    leader.edit("fragile", "command", "schedule") { $0.command = "second" }
    leader.rollBack(job: "fragile", to: 1)
    for number in 0..<22 { leader.edit("fragile", "command") { $0.command = "echo \(number)" } }
    var options = RequeueCommand.Options(isDryRun: false, keepsDefinition: true)
    options.origins = [.init(jobVersion: 1, before: .none)]
    leader.expect(
      "definitionGone", .requeue,
      bytes: RequeueCommand(sources: withoutDefinitions, options: options).encoded())
    leader.principal = "by-name"
    leader.expect("revision.notPermitted", .requeue, bytes: leader.requeueAsItRan(id) ?? [])
    leader.principal = "ann"
    leader.expect(nil, .requeue, bytes: leader.requeueAsItRan(id) ?? [])
    leader.work()

    for bundle: UInt8 in 1...12 { leader.deploy(declared, bundle: bundle) }
    leader.pass(.hours(48))
    leader.deploy(declared, bundle: 13)
    leader.expect("revision.bundleRemoved", .requeue, bytes: leader.requeueAsItRan(bundled) ?? [])
    leader.clean()
    let late = leader.query(.jobRollback, RollbackJobRequest(job: "fragile", version: 20).encoded())
    leader.expectAccepted(.deleteJob, DeleteJobRequest(job: "fragile"))
    leader.expect("notFound", .rollbackJob, bytes: late ?? [])
    leader.pass(.hours(24 * 100))
    for _ in 0..<2 { leader.clean() }
  }
}

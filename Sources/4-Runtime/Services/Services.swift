internal import Definitions
public import GRPC
internal import Messages
public import Node
internal import StateMachine

/// The public API of a node, with one file for each gRPC service. A service validates a request,
/// turns it into a command or a query, and responds. The replica makes all decisions.
public enum Services {
  /// Registers every service of `node`. Call this on the node's event loop, before its server
  /// starts listening.
  public static func register(on node: Node, into router: inout Router) {
    node.clientFailure = { [unowned node] in $0.failure($0.sentence(namingPeopleIn: node.access)) }
    let context = ServiceContext(node: node)
    let backups = BackupKeeper(node)
    let upgrade = UpgradeGate(node, backups)
    let diagnosis = Diagnosis(
      node: node, probe: HostProbe(node: node), buckets: BucketTransfers(node, patience: 3),
      hookRejections: context.hookRejections, machines: context.machines, backups: backups,
      upgrade: upgrade)
    upgrade.watch { done in diagnosis.askMembers(nil) { members, _ in done(members) } }
    JobService(context: context).register(into: &router)
    ScheduleService(context: context).register(into: &router)
    ExecutionService(context: context).register(into: &router)
    QueueService(context: context).register(into: &router)
    OperationService(context: context).register(into: &router)
    WorkerService(context: context).register(into: &router)
    HostService(context: context).register(into: &router)
    EventService(context: context).register(into: &router)
    EventTypeService(context: context).register(into: &router)
    ConsumerService(context: context).register(into: &router)
    NoticeService(context: context, diagnosis: diagnosis).register(into: &router)
    SecretService(context: context, diagnosis: diagnosis).register(into: &router)
    ModuleService(context: context).register(into: &router)
    ClusterService(context: context).register(into: &router)
    SettingsService(context: context).register(into: &router)
    MaintenanceService(context: context, diagnosis: diagnosis).register(into: &router)
    AccessService(context: context).register(into: &router)
    HealthService(context: context).register(into: &router)
    ReflectionService(context: context).register(into: &router)
    ViewerPasswords.register(on: node)
  }

  /// The services that reflection and health report, sorted by name.
  static let names = [
    Methods.ClusterService.name, Methods.EventService.name, Methods.ExecutionService.name,
    Methods.JobService.name, Methods.MaintenanceService.name, Methods.ModuleService.name,
    Methods.OperationService.name, Methods.QueueService.name, Methods.ConsumerService.name,
    Methods.ScheduleService.name, Methods.SettingsService.name, Methods.WorkerService.name,
    Methods.AccessService.name, Methods.Health.name, Methods.ServerReflection.name,
    Methods.SecretService.name, Methods.HostService.name,
    Methods.NoticeService.name,
  ].sorted()
}

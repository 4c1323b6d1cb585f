internal import Control
internal import Definitions
internal import GRPC
internal import Messages
internal import Sandbox
internal import StateMachine
internal import Units

/// One consequence of the upgrade that does not belong to a single job's definition.
struct ClusterFinding: Hashable {
  /// A name for programs, which does not change with the wording.
  var code: String
  var needsAction: Bool
  var text: String
  /// The nodes, workers, modules or jobs that the finding is about.
  var subjects: [String] = []

  /// To report something else about the cluster, add a function to this list.
  static func all(of input: UpgradeInput) -> [ClusterFinding] {
    let rules: [(UpgradeInput) -> ClusterFinding?] = [
      openCluster, closedCluster, exposedKeys, oldNodes, oldWorkers, unreadModules, django,
      sshHosts, idempotencyKeys, datedSchedules, zonedSchedules,
      fieldsWithoutEffect,
    ]
    return rules.compactMap { $0(input) } + ChangedDefault.findings(input)
  }
}

extension ClusterFinding {
  private static let refusedReleases = ["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"]

  private static func openCluster(_ input: UpgradeInput) -> ClusterFinding? {
    guard let access = input.access, !access.enabled, !input.staysOpen else { return nil }
    let plain = input.members.contains {
      $0.transport != .tls && Address($0.address)?.isLoopback != true
    }
    return ClusterFinding(
      code: "OPEN_CLUSTER", needsAction: true,
      text: """
        The upgrade will enable access control. \(plain ? "First move the nodes to TLS. " : "")Give every worker \
        and program a token, and run 'clusterctl access enable'. A running cluster lists the callers of the last \
        hour that have none. To keep the cluster open, set CARILLON_INSECURE=true, for the nodes and here.
        """,
      subjects: access.workers.map { "worker \($0.worker)" }
        + access.callers.map { "\($0.peer) (\($0.methods.prefix(3).joined(separator: " ")))" })
  }

  private static func closedCluster(_ input: UpgradeInput) -> ClusterFinding? {
    guard let access = input.access, access.enabled || !input.staysOpen else { return nil }
    return ClusterFinding(
      code: "CREDENTIALS", needsAction: false,
      text: """
        Metrics will need a token beyond loopback, and viewers will get *** for values that look like passwords. \
        After the upgrade, run 'clusterctl doctor', which asks for the CA's key and for a recovery key.
        """)
  }

  private static func exposedKeys(_ input: UpgradeInput) -> ClusterFinding? {
    let exposed = input.workers.filter { worker in
      !worker.isolation.isEmpty
        && !worker.isolation.contains { $0.hasPrefix(SupervisorReport.hiddenFiles) }
        && worker.creator.hasPrefix("node:")
    }
    guard !exposed.isEmpty, !input.staysOpen else { return nil }
    return ClusterFinding(
      code: "EXPOSED_KEYS", needsAction: true,
      text: """
        A node that cannot hide its keys from its jobs will run none. Allow it user namespaces, run its \
        jobs as other users with --worker-users, or accept the risk with --worker-isolation none.
        """, subjects: exposed.map(\.name).sorted())
  }

  private static func oldNodes(_ input: UpgradeInput) -> ClusterFinding? {
    let old = input.members.filter { refusedReleases.contains($0.version) }
    // A node that is down reports no release, but an old one holds the machine version back.
    guard !old.isEmpty || input.machineVersion < StateMachine.newestVersion - 1 else { return nil }
    return ClusterFinding(
      code: "OLD_NODES", needsAction: true,
      text: """
        The new release refuses nodes of releases before 0.6.0. Upgrade all nodes to 0.6.0 first, or \
        stop all nodes and start them all with the new release.
        """, subjects: old.map { "\($0.name) (\($0.version))" })
  }

  private static func oldWorkers(_ input: UpgradeInput) -> ClusterFinding? {
    let old = input.workers.filter {
      refusedReleases.contains($0.softwareVersion) && !$0.creator.hasPrefix("node:")
    }
    guard !old.isEmpty else { return nil }
    return ClusterFinding(
      code: "OLD_WORKERS", needsAction: true,
      text: """
        The new release refuses workers whose clusterd or library is older than 0.6.0. Upgrade these \
        before the nodes, unless they are workers that you have written without a library.
        """, subjects: old.map { "\($0.name) (\($0.softwareVersion))" }.sorted())
  }

  private static func unreadModules(_ input: UpgradeInput) -> ClusterFinding? {
    let unread = input.modules.filter { module in
      module.state == .disabled && module.declaredJobs.contains { input.jobs[$0] == nil }
    }
    guard !unread.isEmpty, input.storedMigration == nil else { return nil }
    return ClusterFinding(
      code: "UNREAD_MODULES", needsAction: true,
      text: """
        A running cluster does not show the jobs of a disabled module. To check those jobs too, save a \
        backup and use --backup.
        """, subjects: unread.map(\.name).sorted())
  }

  private static func django(_ input: UpgradeInput) -> ClusterFinding? {
    let tasks = input.jobs.values.filter {
      JobSource(of: $0, isDeclared: false) == .django && $0.edition != Edition.only
    }
    guard !tasks.isEmpty else { return nil }
    return ClusterFinding(
      code: "DJANGO_OPTIONS", needsAction: true,
      text: """
        Django's async tasks will share one event loop: to keep a loop for each attempt, add \
        "SHARE_LOOP": False to the backend's OPTIONS. A group of options in @job, such as retry, will \
        be merged with the one in JOBS instead of replacing it.
        """, subjects: tasks.map(\.name).sorted())
  }

  private static func sshHosts(_ input: UpgradeInput) -> ClusterFinding? {
    guard input.hasSSHHosts else { return nil }
    return ClusterFinding(
      code: "SSH_HOSTS", needsAction: false,
      text: """
        A one-off command or a run that is requested with --target all will include the SSH hosts. To \
        keep it off them, select its hosts with --on, or set sshHosts: false on the job.
        """)
  }

  private static func idempotencyKeys(_ input: UpgradeInput) -> ClusterFinding? {
    guard input.settings.idempotencyKeys == MachineSettings().idempotencyKeys else { return nil }
    return ClusterFinding(
      code: "IDEMPOTENCY_KEYS", needsAction: false,
      text: """
        The upgrade raises the setting idempotency_keys from its earlier default of 8,000,000 to \
        64,000,000. Any other value is kept.
        """)
  }

  private static func datedSchedules(_ input: UpgradeInput) -> ClusterFinding? {
    let dated = input.schedules.filter { name, schedules in
      schedules.contains { $0.catchUp == .each }
        || Job.mentionsScheduledTime(name) { key in
          input.jobs[key] ?? input.jobs.values.first { $0.id == key }
        }
    }
    let changed = dated.flatMap { name, schedules in
      schedules.filter { $0.catchUp == .latest }.map { "\(name)/\($0.name)" }
    }
    guard !changed.isEmpty, !input.isUpgraded else { return nil }
    return ClusterFinding(
      code: "CATCH_UP_EACH", needsAction: false,
      text: """
        These schedules get 'catchUp: each', because their jobs mention CARILLON_DUE or have another such \
        schedule. Their missed and failed times are then owed until they run or you dismiss them. The \
        upgrade starts no past time. If only the latest time matters, set 'catchUp: latest' afterwards.
        """, subjects: changed.sorted())
  }

  private static func zonedSchedules(_ input: UpgradeInput) -> ClusterFinding? {
    // A script or a function may read the time without the job's command showing it.
    let zoned = input.schedules.flatMap { name, schedules in
      schedules.filter { !["", "UTC"].contains($0.zone) }.map { "\(name)/\($0.name)" }
    }
    guard !zoned.isEmpty, !input.isUpgraded else { return nil }
    return ClusterFinding(
      code: "DUE_OFFSET", needsAction: false,
      text: """
        For these schedules, CARILLON_DUE and Python's context.due get the offset of the time zone, \
        not UTC. A job that takes its date from them may skip or repeat a date once. To keep the UTC \
        date, use date -u -d "$CARILLON_DUE" +%F.
        """, subjects: zoned.sorted())
  }

  private static func fieldsWithoutEffect(_ input: UpgradeInput) -> ClusterFinding? {
    let fields = input.jobs.values.flatMap { job in
      job.fieldsWithoutEffect.map { "\(job.name) (\($0.path))" }
    }
    guard !fields.isEmpty else { return nil }
    return ClusterFinding(
      code: "FIELDS_WITHOUT_EFFECT", needsAction: false,
      text: """
        Some jobs have a field that has no effect, or an unsafe one. They keep it, but the new release \
        rejects the field if you change its value or create the job again, so correct their definitions.
        """, subjects: fields.sorted())
  }
}

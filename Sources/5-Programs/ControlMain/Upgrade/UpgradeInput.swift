internal import Control
internal import Definitions
internal import Messages
internal import StateMachine

/// The records that `upgrade check` has read from a cluster or a backup.
struct UpgradeInput {
  /// The cluster or the backup, in words.
  var origin = ""
  var machineVersion: UInt32
  /// The jobs by name, without the deleted ones.
  var jobs: [String: Job] = [:]
  /// The schedules by the name of their job.
  var schedules: [String: [Schedule]] = [:]
  var modules: [Module] = []
  /// The nodes whose release is known.
  var members: [ClusterMember] = []
  var workers: [Messages.Worker] = []
  var settings = Settings()
  var hasSSHHosts = false
  /// The state of access control, and the callers that it would refuse. Nil if it is unknown.
  var access: AccessReport?
  /// Whether the operator has decided to keep the cluster open.
  var staysOpen = false
  /// The migration as a loaded state prepares it, which also knows the jobs that the API hides.
  var storedMigration: JobMigration?

  var isUpgraded: Bool { machineVersion >= StateMachine.newestVersion }

  /// Each job with the result of its migration, sorted by name.
  var migratedJobs: [MigratedJob] {
    let listeners = Dictionary(modules.flatMap(\.listeners).map { ($0.job, $0) }) { $1 }
    let declared = Set(modules.flatMap(\.declaredJobs))
    let sorted = jobs.values.sorted { $0.name < $1.name }
    let migration =
      storedMigration
      ?? JobMigration(
        of: sorted, scheduled: Set(schedules.keys).union(listeners.keys))
    return sorted.map { job in
      let outcome = migration.outcome(of: job)
      return MigratedJob(
        old: job, new: outcome.job, marks: outcome.marks,
        source: JobSource(of: job, isDeclared: declared.contains(job.name)),
        schedules: schedules[job.name] ?? [], listener: listeners[job.name])
    }
  }
}

/// A job before and after the upgrade, with everything that its findings depend on.
struct MigratedJob {
  var old: Job
  var new: Job
  var marks: MigrationMarks
  var source: JobSource
  var schedules: [Schedule]
  /// The job's entry among the listeners of its module's manifest.
  var listener: Module.Listener?

  var hadEarlierDefaults: Bool { old.edition != Edition.only }
}

extension Module {
  /// The names of the jobs that the manifest defines.
  var declaredJobs: [String] { handlers.map(\.job) + listeners.map(\.job) }
}

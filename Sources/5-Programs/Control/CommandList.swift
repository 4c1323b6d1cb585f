package import ArgumentParser

/// The commands in the order of the help. `ControlMain` passes in those that need the state machine,
/// so that a change to the state machine does not recompile this target.
package enum CommandList {
  package typealias Entry = any ParsableCommand.Type

  package static func groups(
    importing: Entry, module: Entry, settings: Entry, recovery: [Entry], about: [Entry]
  ) -> [CommandGroup] {
    [
      CommandGroup(
        name: "Common commands",
        subcommands: [
          StatusCommand.self, JobCommand.self, RunShortcut.self, LogsShortcut.self,
          ExecutionCommand.self, ScheduleCommand.self, ConsoleCommand.self,
        ]),
      CommandGroup(
        name: "Setting up jobs",
        subcommands: [
          importing, WatchCommand.self, SecretCommand.self, NotificationCommand.self, module,
          CalendarCommand.self,
        ]),
      CommandGroup(
        name: "Controlling what runs",
        subcommands: [
          QueueCommand.self, PoolCommand.self, HoldCommand.self, FreezeCommand.self,
          UnfreezeCommand.self, OperationCommand.self,
        ]),
      CommandGroup(name: "Alerts", subcommands: [IncidentCommand.self, SilenceCommand.self]),
      CommandGroup(name: "Events", subcommands: [EventCommand.self, ConsumerCommand.self]),
      CommandGroup(
        name: "Hosts and nodes",
        subcommands: [
          HostCommand.self, WorkerCommand.self, MemberCommand.self, LeaderCommand.self,
          settings,
        ]),
      CommandGroup(
        name: "Security",
        subcommands: [
          LoginCommand.self, LogoutCommand.self, AccessCommand.self, TeamCommand.self,
          CertCommand.self, AuditCommand.self,
        ]),
      CommandGroup(
        name: "Maintenance and recovery",
        subcommands: [DoctorCommand.self, ClusterGroup.self] + recovery + [
          LogLevelCommand.self, CompactCommand.self, ZonesCommand.self,
        ]),
      CommandGroup(
        name: "About clusterctl",
        subcommands: about),
    ]
  }

  /// Returns the subcommands of `module`.
  package static func module(run: Entry) -> [Entry] {
    [
      ModuleApply.self, ModuleList.self, ModuleGet.self, ModuleEnable.self, ModuleDisable.self,
      ModuleRollback.self, ModuleValidate.self, ModuleDelete.self, ModuleInit.self,
      run, ModuleTypes.self, ModuleHook.self,
    ]
  }

  package static var moduleDefault: Entry { ModuleList.self }
}

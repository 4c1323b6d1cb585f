import HummingbirdCore
import Messages

/// All URLs of the console. `*` matches any name or ID except `-`.
enum Routes {
  enum Handler: Sendable {
    case page(@Sendable (RequestContext) async throws -> Page)
    /// GET shows the form and changes nothing. POST performs the action.
    case form(@Sendable (RequestContext) async throws -> Form)
    /// A stream, a file or a part of a page.
    case data(@Sendable (RequestContext) async throws -> Response)
    /// A POST whose body is a file.
    case upload(@Sendable (RequestContext, Request) async throws -> Response)
  }

  private static let all: [(String, Handler)] = [
    ("", .page(SelfService.instead(of: OverviewPage.render))),
    ("self-service", .page(SelfService.list)),
    ("search", .page(SelfService.instead(of: SearchPage.render))),
    ("search/jobs", .data(SearchBar.suggestJobs)),
    ("logs", .page(LogSearchPage.render)),
    ("executions", .page(SelfService.instead(of: ExecutionsPage.render))),
    ("executions/-/command", .form(OneOffForm.make)),
    ("executions/-/requeue", .form(BulkAction.requeue.matching)),
    ("executions/-/requeue/ticked", .form(BulkAction.requeue.ticked)),
    ("executions/-/cancel", .form(BulkAction.cancel.matching)),
    ("executions/-/cancel/ticked", .form(BulkAction.cancel.ticked)),
    ("executions/-/discard", .form(BulkAction.discard.matching)),
    ("executions/-/discard/ticked", .form(BulkAction.discard.ticked)),
    ("executions/*", .page(ExecutionPage.render)),
    ("executions/*/payload", .data(ExecutionPage.payload)),
    ("executions/*/result", .data(ExecutionPage.result)),
    ("executions/*/log", .data(LogRequests.download)),
    ("executions/*/log/earlier", .data(LogRequests.earlier)),
    ("executions/*/log/follow", .data(LogRequests.follow)),
    ("executions/*/requeue", .form(ExecutionForms.requeue)),
    ("executions/*/approve", .form(ApprovalPages.approve)),
    ("executions/*/refuse", .form(ApprovalPages.refuse)),
    ("executions/*/cancel", .form(ExecutionForms.cancel)),
    ("executions/*/abandon", .form(AbandonForm.make)),
    ("executions/*/delete", .form(ExecutionForms.delete)),
    ("operations", .page(OperationPages.list)),
    ("operations/*", .page(OperationPages.one)),
    ("operations/*/stop", .form(OperationPages.stop)),
    ("jobs", .page(SelfService.instead(of: JobsPage.render))),
    ("jobs/-/run", .form(TickedJobs.run.form)),
    ("jobs/-/enable", .form(TickedJobs.enable.form)),
    ("jobs/-/disable", .form(TickedJobs.disable.form)),
    ("jobs/-/new", .form(JobEditor.create)),
    ("jobs/-/new-flow", .form(JobEditor.createFlow)),
    ("jobs/-/new/yaml", .form(YAMLEditor.create)),
    ("jobs/-/new-flow/yaml", .form(YAMLEditor.create)),
    ("jobs/*", .page(SelfService.jobPage)),
    ("jobs/*/edit", .form(JobEditor.edit)),
    ("jobs/*/yaml", .form(YAMLEditor.edit)),
    ("jobs/*/versions", .page(JobVersionPages.list)),
    ("jobs/*/rollback", .form(JobVersionPages.rollBack)),
    ("jobs/*/copy", .form(JobEditor.copy)),
    ("jobs/*/rename", .form(JobForms.rename)),
    ("jobs/*/export", .data(PortableJob.export)),
    ("jobs/*/run", .form(JobForms.run)),
    ("jobs/*/enable", .form(JobForms.enable)),
    ("jobs/*/disable", .form(JobForms.disable)),
    ("jobs/*/delete", .form(JobForms.delete)),
    ("schedules", .page(SchedulesPage.render)),
    ("schedules/-/coming", .page(ForecastPage.render)),
    ("schedules/-/new", .form(ScheduleEditor.create)),
    ("schedules/-/pause", .form(TickedSchedules.pause)),
    ("schedules/-/resume", .form(TickedSchedules.resume)),
    ("schedules/*/*", .page(SchedulePage.render)),
    ("schedules/*/*/edit", .form(ScheduleEditor.edit)),
    ("schedules/*/*/pause", .form(ScheduleForms.pause)),
    ("schedules/*/*/resume", .form(ScheduleForms.resume)),
    ("schedules/*/*/trigger", .form(ScheduleForms.trigger)),
    ("schedules/*/*/skip", .form(ScheduleForms.skip)),
    ("schedules/*/*/backfill", .form(ScheduleForms.backfill)),
    ("schedules/*/*/run-days", .form(TimeForms.run)),
    ("schedules/*/*/dismiss", .form(TimeForms.dismiss)),
    ("schedules/*/*/delete", .form(ScheduleForms.delete)),
    ("events", .page(EventsPage.render)),
    ("events/-/follow", .data(EventsPage.follow)),
    ("events/-/graph", .page(EventGraphPage.render)),
    ("events/-/publish", .form(EventPage.publish)),
    ("events/-/replay", .form(ReplayForm.make)),
    ("events/*", .page(EventPage.render)),
    ("events/*/payload", .data(EventPage.payload)),
    ("events/*/cancel", .form(EventPage.cancel)),
    ("event-types", .page(EventTypePages.list)),
    ("event-types/-/new", .form(ResourceForms<EventType>.create)),
    ("event-types/*", .page(EventTypePages.one)),
    ("event-types/*/edit", .form(ResourceForms<EventType>.edit)),
    ("event-types/*/delete", .form(ResourceForms<EventType>.delete)),
    ("consumers", .page(ConsumerPages.list)),
    ("consumers/-/new", .form(ResourceForms<Consumer>.create)),
    ("consumers/*", .page(ConsumerPages.one)),
    ("consumers/*/edit", .form(ResourceForms<Consumer>.edit)),
    ("consumers/*/delete", .form(ResourceForms<Consumer>.delete)),
    ("consumers/*/pause", .form(ConsumerForms.pause)),
    ("consumers/*/resume", .form(ConsumerForms.resume)),
    ("consumers/*/seek", .form(ConsumerForms.seek)),
    ("consumers/*/skip", .form(ConsumerForms.skip)),
    ("consumers/*/requeue", .form(ConsumerForms.requeue)),
    ("consumers/*/discard", .form(ConsumerForms.discard)),
    ("incidents", .page(IncidentPages.list)),
    ("incidents/-/acknowledge", .form(IncidentForms.acknowledge)),
    ("silences", .page(IncidentPages.silences)),
    ("silences/-/new", .form(IncidentForms.silence)),
    ("silences/*/end", .form(IncidentForms.endSilence)),
    ("notices", .page(NotificationPages.list)),
    ("notices/-/settings", .form(NotificationForms.settings)),
    ("notices/-/test", .form(NotificationForms.test)),
    ("notices/-/retry", .form(NotificationForms.retry)),
    ("notices/-/discard", .form(NotificationForms.discard)),
    ("notices/channels", .page(NotificationPages.channels)),
    ("notices/channels/-/new", .form(ResourceForms<NoticeChannel>.create)),
    ("notices/channels/*", .page(NotificationPages.channel)),
    ("notices/channels/*/edit", .form(ResourceForms<NoticeChannel>.edit)),
    ("notices/channels/*/delete", .form(ResourceForms<NoticeChannel>.delete)),
    ("queues", .page(QueuePages.list)),
    ("queues/*", .page(QueuePages.one)),
    ("queues/*/edit", .form(QueueForms.edit)),
    ("queues/*/pause", .form(QueueForms.pause)),
    ("queues/*/resume", .form(QueueForms.resume)),
    ("queues/*/purge", .form(BulkForms.purge)),
    ("queues/*/reprioritize", .form(BulkForms.reprioritize)),
    ("calendars", .page(CalendarPages.list)),
    ("calendars/-/new", .form(ResourceForms<Calendar>.create)),
    ("calendars/*", .page(CalendarPages.one)),
    ("calendars/*/edit", .form(ResourceForms<Calendar>.edit)),
    ("calendars/*/delete", .form(ResourceForms<Calendar>.delete)),
    ("pools", .page(PoolPages.list)),
    ("pools/-/new", .form(ResourceForms<Pool>.create)),
    ("pools/*", .page(PoolPages.one)),
    ("pools/*/edit", .form(ResourceForms<Pool>.edit)),
    ("pools/*/delete", .form(ResourceForms<Pool>.delete)),
    ("holds", .page(HoldPages.list)),
    ("holds/*/release", .form(HoldPages.release)),
    ("freezes", .page(FreezePages.list)),
    ("freezes/-/new", .form(FreezePages.freeze)),
    ("freezes/*/unfreeze", .form(FreezePages.unfreeze)),
    ("workers", .page(WorkerPages.list)),
    ("workers/*/drain", .form(WorkerPages.drain)),
    ("workers/*/resume", .form(WorkerPages.resume)),
    ("hosts", .page(HostPages.list)),
    ("hosts/-/add", .form(HostForm.make)),
    ("hosts/-/join", .form(JoinForm.make)),
    ("hosts/*", .page(HostPages.one)),
    ("hosts/*/assign", .form(HostTeams.assign)),
    ("hosts/*/drain", .form(HostMaintenancePages.drain)),
    ("hosts/*/resume", .form(HostMaintenancePages.resume)),
    ("hosts/*/forget", .form(HostPages.forget)),
    ("modules", .page(ModulePages.list)),
    ("modules/-/apply", .form(ModuleUpload.apply)),
    ("modules/-/upload", .upload(ModuleUpload.receive)),
    ("modules/*", .page(ModulePages.one)),
    ("modules/*/enable", .form(ModuleForms.enable)),
    ("modules/*/disable", .form(ModuleForms.disable)),
    ("modules/*/rollback", .form(ModuleForms.rollBack)),
    ("modules/*/delete", .form(ModuleForms.delete)),
    ("teams", .page(TeamPages.list)),
    ("teams/-/new", .form(ResourceForms<Team>.create)),
    ("teams/*", .page(TeamPages.one)),
    ("teams/*/edit", .form(ResourceForms<Team>.edit)),
    ("teams/*/delete", .form(ResourceForms<Team>.delete)),
    ("cluster", .page(ClusterPage.render)),
    ("cluster/confirm-time", .form(ClusterPage.confirmTime)),
    ("cluster/members/-/add", .form(MemberForms.add)),
    ("cluster/members/*/lead", .form(MemberForms.transfer)),
    ("cluster/members/*/promote", .form(MemberForms.promote)),
    ("cluster/members/*/remove", .form(MemberForms.remove)),
    ("cluster/settings", .page(SettingsPages.show)),
    ("cluster/settings/edit", .form(SettingsPages.edit)),
    ("cluster/access", .page(AccessPages.access)),
    ("cluster/access/grant", .form(AccessForms.grant)),
    ("cluster/access/people", .page(PeoplePages.list)),
    ("cluster/access/people/lock", .form(PeoplePages.lock)),
    ("cluster/access/people/unlock", .form(PeoplePages.lock)),
    ("cluster/access/people/token", .form(PeoplePages.token)),
    ("login/*", .form(PeoplePages.login)),
    ("cluster/access/issuers", .page(IssuerPages.list)),
    ("cluster/access/issuers/-/new", .form(ResourceForms<Issuer>.create)),
    ("cluster/access/issuers/*", .page(IssuerPages.one)),
    ("cluster/access/issuers/*/test", .form(IssuerPages.test)),
    ("cluster/access/issuers/*/edit", .form(ResourceForms<Issuer>.edit)),
    ("cluster/access/issuers/*/delete", .form(ResourceForms<Issuer>.delete)),
    ("cluster/access/tokens/*/revoke", .form(AccessForms.revoke)),
    ("cluster/access/tokens/*/rotate", .form(AccessForms.rotate)),
    ("cluster/access/bindings/*/remove", .form(AccessForms.unbind)),
    ("cluster/secrets", .page(SecretPages.list)),
    ("cluster/secrets/-/new", .form(SecretPages.create)),
    ("cluster/secrets/-/rotate", .form(SecretPages.rotate)),
    ("cluster/secrets/*", .page(SecretPages.one)),
    ("cluster/secrets/*/set", .form(SecretPages.set)),
    ("cluster/secrets/*/edit", .form(ResourceForms<Secret>.edit)),
    ("cluster/secrets/*/delete", .form(ResourceForms<Secret>.delete)),
    ("cluster/audit", .page(AccessPages.audit)),
  ]

  private static let patterns = all.map { ($0.split(separator: "/").map(String.init), $1) }

  /// Returns the lowest role that can submit the form at a path.
  ///
  /// - Parameter manager: the user's `RequestContext.managerRole`.
  static func role(forFormAt path: [String], manager: Access.Role) -> Access.Role {
    switch (path.first, path.last) {
    case ("jobs", "delete"), ("modules", "delete"): manager
    case ("cluster", _) where path.starts(with: Link.secrets.segments) && path.last != "rotate":
      manager
    case ("cluster", _), ("notices", _), ("teams", _): .admin
    case ("jobs", "run"), ("executions", "cancel"): path.contains("-") ? .operator : .runner
    case ("executions", "approve"), ("executions", "refuse"): .approver
    case ("login", _): .unspecified
    case ("events", "publish"): .publisher
    default: .operator
    }
  }

  static func find(_ path: [String]) -> (handler: Handler, names: [String])? {
    for (pattern, handler) in patterns where pattern.count == path.count {
      let pairs = zip(pattern, path)
      guard pairs.allSatisfy({ $0 == $1 || $0 == "*" && $1 != "-" }) else { continue }
      return (handler, pairs.filter { $0.0 == "*" }.map(\.1))
    }
    return nil
  }
}

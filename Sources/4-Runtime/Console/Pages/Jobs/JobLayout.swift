import MessageSchema
import Messages

/// Orders the fields of a job's form by relevance, and adds suggestions from the cluster.
enum JobLayout {
  private static let placeholders = [
    "name": "nightly-backup", "command": "/usr/local/bin/backup.sh --all",
    "placement.required": "Any host", "notify.to": "The operators", "secrets": "None",
  ]

  private static let commandGroup = "A command instead of steps"

  /// Returns the titles of the sections that few jobs of this kind need.
  static func rareGroups(of fields: [Field]) -> Set<String> {
    let isFlow = fields.contains { $0.isSteps && $0.group.isEmpty }
    let usual: [FieldGroup] =
      [.general, .target] + (isFlow ? [] : [.handler, .notifications, .steps])
    return Set(FieldGroup.allCases.filter { !usual.contains($0) }.map(\.title) + [commandGroup])
  }

  static func fields(_ job: Job, isNew: Bool, asFlow: Bool = false, _ context: RequestContext)
    async throws -> [Field]
  {
    var rest = JobEditor.fields(job)
    func take(_ name: String) -> [Field] {
      rest.firstIndex { $0.name == name }.map { [rest.remove(at: $0).under("")] } ?? []
    }
    let name = Field(
      "name", "Name", .text, job.name,
      hint: "Use letters, digits, dots, dashes and underscores.")
    var first = isNew ? [name.required] : []
    var folded = context.mayManageSecrets ? NewSecret.fields : []
    if !folded.isEmpty, let hint = SecretPages.teamHint(context) { folded[0].hint = hint }
    if !job.module.isEmpty || !job.handler.isEmpty { first += take("module") }
    if !job.handler.isEmpty {
      first += take("handler")
      folded += take("command").map { $0.under("A command instead of a handler") }
    }
    let isFlow = asFlow || !job.steps.isEmpty
    if isFlow {
      first += take("steps")
      // The steps need the space, so these fields are folded unless they are set.
      folded = (["secrets", ParametersField.name].flatMap(take) + folded).map { field in
        var field = field.under("Secrets and parameters")
        field.opensGroup = !field.initial.isEmpty
        return field
      }
      folded += take("command").map { $0.under(commandGroup) }
    }
    rest.insert(contentsOf: folded, at: rest.prefix(while: \.group.isEmpty).count)
    let offers = context.showsFields ? try await offers(context) : [:]
    return (first + rest).map { field in
      var field = field
      field.offers = offers[field.name] ?? Suggestions()
      field.placeholder = placeholders[field.name] ?? ""
      if !isNew, !isFlow, field.group == JobRow.generalGroup { field.opensGroup = true }
      if field.name == "target" { field.opensGroup = job.target != nil }
      return field
    }
  }

  private static func offers(_ context: RequestContext) async throws -> [String: Suggestions] {
    let size = UInt32(Suggestions.maxCount)
    var all: [String: Suggestions] = [:]
    if let list: ListWorkersResponse = try await context.readIfServed(
      Methods.WorkerService.listWorkers, ListWorkersRequest(pageSize: size))
    {
      let places = Suggestions(items: places(of: list.workers), isCut: !list.nextPageToken.isEmpty)
      (all["placement.required"], all["placement.preferred"]) = (places, places)
    }
    if let list: ListModulesResponse = try await context.readIfServed(
      Methods.ModuleService.listModules, ListModulesRequest(pageSize: 100))
    {
      let usable = list.modules.filter {
        $0.state == .enabled && context.over(module: $0.name, queue: nil, name: nil).may(.operator)
      }
      let handlers = usable.flatMap { module in
        (module.handlers.map(\.path) + module.listeners.map(\.handler)).sorted()
          .map { Suggestions.Item(value: $0, module: module.name) }
      }
      all["module"] = Suggestions(usable.map(\.name), isCut: !list.nextPageToken.isEmpty)
      all["handler"] = Suggestions(items: handlers)
    }
    if let list: SummarizeJobsResponse = try await context.readIfServed(
      Methods.JobService.summarizeJobs, SummarizeJobsRequest(pageSize: size))
    {
      all["steps"] = Suggestions(list.jobs.map(\.name), isCut: list.total > list.jobs.count)
    }
    if let list: ListQueuesResponse = try await context.readIfServed(
      Methods.QueueService.listQueues, ListQueuesRequest(pageSize: size))
    {
      all["queue"] = Suggestions(list.queues.map(\.name), isCut: !list.nextPageToken.isEmpty)
    }
    if let list: ListNoticeChannelsResponse = try await context.readIfServed(
      Methods.NoticeService.listNoticeChannels, ListNoticeChannelsRequest(pageSize: size))
    {
      all["notify.to"] = Suggestions(
        list.channels.map(\.name), separator: ", ", isCut: !list.nextPageToken.isEmpty)
    }
    if let list: ListPoolsResponse = try await context.readIfServed(
      Methods.QueueService.listPools, ListPoolsRequest(pageSize: size))
    {
      all["pools"] = Suggestions(
        list.pools.map(\.name), separator: "\n", isCut: !list.nextPageToken.isEmpty)
    }
    // A denied call would be recorded in the audit log.
    if context.mayManageSecrets,
      let list: ListSecretsResponse = try await context.readIfServed(
        Methods.SecretService.listSecrets, ListSecretsRequest(pageSize: size))
    {
      let items = list.secrets.filter { !$0.noJobs }.flatMap { secret in
        let modules: [String?] = secret.modules.isEmpty ? [nil] : secret.modules
        return modules.map {
          Suggestions.Item(
            value: NewSecret.reference(to: secret.name), label: secret.name, module: $0)
        }
      }
      all["secrets"] = Suggestions(
        items: items, separator: "\n", isCut: !list.nextPageToken.isEmpty)
    }
    return all
  }

  /// Returns suggestions for the hosts, followed by the workers' other labels.
  private static func places(of workers: [Worker]) -> [Suggestions.Item] {
    let hosts = workers.map { $0.labels.first { $0.key == "host" }?.value ?? $0.host }
    let others = workers.flatMap(\.labels).filter { $0.key != "host" }
    return hosts.sorted().map { Suggestions.Item(value: FilterText.term("host", $0), label: $0) }
      + others.map { FilterText.term($0.key, $0.value) }.sorted().map {
        Suggestions.Item(value: $0)
      }
  }
}

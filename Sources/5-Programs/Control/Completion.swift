package import ArgumentParser
internal import Files
internal import Messages
internal import Units

/// Provides shell completions from the cluster. After half a second, or on an error, it silently
/// offers none.
package enum Completion {
  static let jobs = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { try await jobNames(on: $0) }
  }

  static let modules = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { cluster in
      let page: ListModulesResponse = try await cluster.read(
        Methods.ModuleService.listModules, ListModulesRequest(pageSize: 1_000))
      return page.modules.map(\.name)
    }
  }

  static let schedules = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { cluster in
      let page: ListSchedulesResponse = try await cluster.read(
        Methods.ScheduleService.listSchedules, ListSchedulesRequest(pageSize: 1_000))
      return page.schedules.map { "\($0.job)/\($0.name)" }
    }
  }

  static let queues = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { cluster in
      let page: ListQueuesResponse = try await cluster.read(
        Methods.QueueService.listQueues, ListQueuesRequest(pageSize: 1_000))
      return page.queues.map(\.name)
    }
  }

  static let consoles = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { cluster in
      let list: ListMembersResponse = try await cluster.read(
        Methods.ClusterService.listMembers, ListMembersRequest())
      return list.members.filter { !$0.consoleUrl.isEmpty }.map(\.name)
    }
  }

  static let operations = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { try await OperationID.list(limit: 100, on: $0).items.map(\.id) }
  }

  static let replayTargets = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { cluster in
      let consumers = try await Consumer.page(1_000, "", filter: "", on: cluster).items
      return try await consumers.map(\.name) + jobNames(on: cluster)
    }
  }

  static let delayedEvents = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { cluster in
      let page: ListEventsResponse = try await cluster.read(
        Methods.EventService.listEvents,
        ListEventsRequest(pageSize: 100, omitPayloads: true, delayed: true))
      return page.events.map(\.id)
    }
  }

  /// Offers the routes of the module that the previous word names.
  static let routes = CompletionKind.custom { words, index, prefix in
    await names(words, prefix) { cluster in
      let module: Module = try await cluster.read(
        Methods.ModuleService.getModule, GetModuleRequest(module: words.prefix(index).last ?? ""))
      return module.routes.map(\.route)
    }
  }

  /// Offers the jobs, which stand for their latest executions, and the ids of recent executions.
  static let executions = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { cluster in
      let page: ListExecutionsResponse = try await cluster.read(
        Methods.ExecutionService.listExecutions, ListExecutionsRequest(pageSize: 50))
      return try await jobNames(on: cluster) + page.executions.map(\.id)
    }
  }

  static let workers = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { try await connectedWorkers(on: $0).map(\.name) }
  }

  /// Offers the names of hosts and, once something is typed, the labels of workers.
  static let placements = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { cluster in
      let workers = try await connectedWorkers(on: cluster)
      let known = try await HostList.read("", limit: 1_000, on: cluster).items.map(\.name)
      let hosts = known + workers.map(\.hostLabel)
      let labels = workers.flatMap(\.labels).map { "\($0.key)=\($0.value)" }
      return Set(prefix.isEmpty ? hosts : hosts + labels).subtracting([""]).sorted()
    }
  }

  static let steps = CompletionKind.custom { words, index, prefix in
    await names(words, prefix) { cluster in
      stepCandidates(
        prefix, after: Array(words.prefix(index)), jobs: try await jobNames(on: cluster))
    }
  }

  /// Completes `NAME[=JOB][:NEED,…]` with a job or, after the colon, with a step among `words`.
  static func stepCandidates(_ prefix: String, after words: [String], jobs: [String]) -> [String] {
    guard let end = prefix.lastIndex(where: "=:,".contains) else { return jobs }
    let earlier = zip(words, words.dropFirst()).filter { $0.0 == "--step" }
      .compactMap { FlowStep(text: $0.1)?.name }
    return (prefix[end] == "=" ? jobs : earlier).map { String(prefix[...end]) + $0 }
  }

  /// Offers this machine's time zones, because the API does not list those of the cluster.
  package static let zones = CompletionKind.custom { (_, _, prefix: String) -> [String] in
    let directory = Terminal.variable("TZDIR") ?? "/usr/share/zoneinfo"
    let table = Files.readRegular(directory + "/zone.tab", limit: 1 << 20) ?? []
    let rows = String(decoding: table, as: UTF8.self).split(separator: "\n").filter {
      $0.first != "#"
    }
    let names = rows.compactMap { $0.split(separator: "\t").dropFirst(2).first }.map(String.init)
    return (["UTC"] + names.sorted()).filter { $0.hasPrefix(prefix) }
  }

  private static func jobNames(on cluster: Cluster) async throws -> [String] {
    let page: ListJobsResponse = try await cluster.read(
      Methods.JobService.listJobs, ListJobsRequest(pageSize: 1_000))
    return page.jobs.map(\.name)
  }

  private static func connectedWorkers(on cluster: Cluster) async throws -> [Worker] {
    let page: ListWorkersResponse = try await cluster.read(
      Methods.WorkerService.listWorkers, ListWorkersRequest(pageSize: 1_000))
    return page.workers
  }

  static func choices<Value: WireEnum>(_: Value.Type) -> CompletionKind {
    .list(Value.allCases.dropFirst().map { ChoiceText.name($0) })
  }

  static func names(
    _ words: [String], _ prefix: String, _ ask: (Cluster) async throws -> [String]
  ) async -> [String] {
    do {
      let typed = zip(words, words.dropFirst()).filter { GlobalOptions.names.contains($0.0) }
      var options = try GlobalOptions.parse(typed.flatMap { [$0.0, $0.1] })
      options.timeout = "500ms"
      let cluster = try await Cluster.connect(options)
      let found = try await ask(cluster)
      await cluster.close()
      return found.filter { $0.hasPrefix(prefix) }
    } catch {
      return []
    }
  }
}

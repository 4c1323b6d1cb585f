internal import ArgumentParser
internal import Messages
internal import Units

/// Completes names from the cluster in the shell. After half a second, or on an error, it silently
/// offers none.
enum Completion {
  static let jobs = CompletionKind.custom { words, _, prefix in
    await names(words, prefix) { cluster in
      let page: ListJobsResponse = try await cluster.read(
        Methods.JobService.listJobs, ListJobsRequest(pageSize: 1_000))
      return page.jobs.map(\.name)
    }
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
      let page: ListJobsResponse = try await cluster.read(
        Methods.JobService.listJobs, ListJobsRequest(pageSize: 1_000))
      let consumers = try await Consumer.page(1_000, "", filter: "", on: cluster).items
      return consumers.map(\.name) + page.jobs.map(\.name)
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

  /// Of the module that the word before names.
  static let routes = CompletionKind.custom { words, index, prefix in
    await names(words, prefix) { cluster in
      let module: Module = try await cluster.read(
        Methods.ModuleService.getModule, GetModuleRequest(module: words.prefix(index).last ?? ""))
      return module.routes.map(\.route)
    }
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

import Definitions
import Messages
import Units

extension StateMachine {
  /// All in-memory state that apply bases decisions on, as lines of text in a defined order. A
  /// state machine and a copy loaded from its store produce the same lines, regardless of the order
  /// of their slots and heaps.
  package var memoryLines: [String] { Keys.Kind.allCases.flatMap { memoryLines(of: $0) ?? [] } }

  /// Returns the lines for the state that is loaded from one kind of record, or nil if the kind is not
  /// loaded. Kinds that share a table share a case, and the first of them has the table's lines. The
  /// switch has no `default`, so that a new kind cannot be forgotten.
  func memoryLines(of kind: Keys.Kind) -> [String]? {
    var lines: [String] = []
    func add(_ kind: String, _ bytes: Bytes, _ more: String = "") {
      lines.append(Self.line(kind, bytes, more))
    }
    switch kind {
    case .meta: add("meta", metaRecord(), "\(counts)")
    case .setting: add("settings", settings.encoded())
    case .logArchive: if logArchive.revision > 0 { add("log archive", logArchive.encoded()) }
    case .zones: return ["zones \(zones.hash)"]
    case .member: return ["members \(members)"]
    case .access: if access.revision > 0 { add("access", access.encodedSwitch()) }
    case .token:
      for token in access.tokens {
        add("token", token.encoded(), "\(token.credentials.map { access.token($0)?.id })")
      }
    case .binding:
      for binding in access.bindings {
        add("binding", binding.encoded(), "\(binding.id) \(access.rights(of: binding.principal))")
      }
    case .maintenance: return hosts.maintenance.records.memoryLines
    case .silence: return notificationState.silences.memoryLines
    case .issuer: return access.issuers.memoryLines
    case .revocation: return access.revocations.memoryLines
    case .identity: return access.identities.memoryLines
    case .freeze:
      for freeze in freezes.all { add("freeze", freeze.encoded(), "\(freeze.id)") }
    case .job, .jobVersion, .jobCounts: return kind == .job ? jobLines : []
    case .reports: return reports.memoryLines
    case .formerNames: return jobs.directory.renamed.latest.map { "renamed \($0)" }.sorted()
    case .queue:
      for slot in queues.sortedSlots() {
        let queue = queues[slot]
        add(
          "queue", queue.encoded(),
          "\(queue.name) \(queue.waiting) \(queue.pending) \(queue.delayed) \(queue.running)"
        )
      }
    case .schedule:
      for schedule in schedules.schedules {
        add("schedule", schedule.encoded(), "\(schedule.id) \(schedule.live)")
      }
      lines += schedules.orphans.values.filter { $0.count > 1 }.map { "orphans \($0)" }.sorted()
      lines.append("due \(schedules.due.soonest.map { "\($0)" } ?? "none")")
      lines.append("compute \(schedules.uncomputed(limit: .max).sorted())")
    case .times: return schedules.times.memoryLines(of: schedules.schedules)
    case .scheduleRemoval:
      for removal in removals {
        lines.append("removal \(removal.job) \(removal.jobName) \(removal.left.map(\.id))")
      }
    case .session:
      for session in sessions.sessions {
        add("session", session.encoded(), "\(session.id) \(session.leases)")
      }
    case .module:
      for module in modules.modules { add("module", module.encoded(), "\(module.id)") }
      // Build one matching event name for each pattern, such as `vm.x` for `vm.*`.
      let names = events.allListeners.map { listener in
        String(listener.pattern.map { $0 == "*" ? "x" : $0 })
      }
      for name in Set(names).sorted() {
        lines.append("listeners of \(name) \(events.listeners(of: name))")
      }
    case .bundle:
      for bundle in modules.bundles { add("bundle", bundle.encoded(), "\(bundle.hash)") }
    case .live: return executionLines
    case .deadLetter: return deadLetters.memoryLines
    case .batch, .batchProgress: return kind == .batch ? batchLines : []
    case .indexedLabel:
      for (key, since) in searchIndex.labelKeys.sorted(by: { $0.key < $1.key }) {
        lines.append("label \(key) \(since)")
      }
    case .operation:
      for operation in operations.all { add("operation", operation.encoded(), "\(operation.id)") }
      if !operations.running.isEmpty { lines.append("operations \(operations.running)") }
    case .idempotency: return ["keys \(idempotency.records)"]
    case .root:
      let chains = roots.all().sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
      lines.append("roots \(chains)")
    case .host: return hosts.memoryLines
    case .team, .hostOwners: return kind == .team ? access.teams.memoryLines : []
    case .addedHost: return hosts.added.memoryLines
    case .pool: return pools.memoryLines
    case .bucket: return gateLines
    case .throttleWindow: return dedupLines
    case .eventType: return eventTypes.memoryLines
    case .eventSeries: return eventLedger.memoryLines
    case .delayedEvent: return delayedEvents.memoryLines
    case .coalescedRun: return coalesced.memoryLines
    case .hookCall: return hookCalls.memoryLines
    case .ledger, .series: return kind == .ledger ? ledger.memoryLines : []
    case .clock: return clock == ClockRecord() ? [] : ["clock \(Hash128(of: clock.encoded()))"]
    case .secret, .secretKey: return kind == .secret ? secrets.memoryLines : []
    case .calendar, .windowPlan, .restore: return kind == .calendar ? exclusionLines : []
    case .flow, .flowProgress, .flowMember, .departedHost, .leftOutHosts, .resultHolder,
      .resultStore:
      return kind == .flow ? flows.memoryLines : []
    case .consumer, .consumerProgress, .pendingEvent, .deadEvent:
      return kind == .consumer ? consumers.memoryLines : []
    case .notification, .noticeSettings, .noticeChannel, .jobWatch, .watchdog, .incident,
      .notificationCounts,
      .outbox,
      .notificationMessage:
      return kind == .notification ? notificationState.memoryLines : []
    case .finished, .creation, .payload, .result, .attempt, .log, .requeued, .byState, .byLabel,
      .removedJob, .skip, .ledgerEntry, .ledgerNote, .flowArchive, .flowResult, .event, .eventIndex,
      .correlation, .eventByType, .eventOffset, .answer, .bundleChunk, .moduleVersion, .audit,
      .unmaskedAudit, .outcomes, .jobDay, .earlierSettings, .jobRevision, .versionUse,
      .expiredVersion, .logBlock, .logQueue, .logTrash:
      return nil
    }
    return lines
  }

  private static func line(_ kind: String, _ bytes: Bytes, _ more: String = "") -> String {
    "\(kind) \(Hash128(of: bytes)) \(more)"
  }

  private var jobLines: [String] {
    var lines: [String] = []
    for slot in jobs.order {
      let job = jobs[job: slot]
      let current = jobs[version: job.current]
      lines.append(
        Self.line(
          "job", job.encoded(current.definition),
          "\(job.name) \(job.id) live \(job.live) running \(job.running) \(job.schedules)"
            + (job.pins == 0 ? "" : " pins \(job.pins)")))
      lines.append(Self.line("counts", job.counts.encoded()))
      if access.isOn { lines.append("target \(jobs.directory.target(of: job.id))") }
      for version in job.versions.sorted(by: { jobs[version: $0].number < jobs[version: $1].number }
      ) {
        let state = jobs[version: version]
        var ready: [String] = []
        for group in state.allGroups.map({ jobs.ready[group: $0] }) {
          for priority in UInt8(1)...9 {
            var offset = 0
            while let item = group.items.next(
              priority: priority, &offset, isReady: { executions.isReady($0) })
            {
              ready.append("\(queues[group.queue].name) \(priority) \(item.due) \(item.id)")
            }
          }
        }
        lines.append(
          "version \(state.number) queue \(queues[state.queue].name) live \(state.live) "
            + "ready \(ready.sorted())")
        if let moved = state.movedTo { lines.append(Self.line("moved", moved.encoded())) }
      }
    }
    return lines
  }

  private var executionLines: [String] {
    var lines: [String] = []
    for slot in executions.sortedSlots() {
      let live = executions[slot]
      lines.append(
        Self.line(
          "live",
          live.encoded(
            job: jobs[job: live.job].id, version: jobs[version: live.version].number,
            queue: queues[live.queue].name), "\(live.id) \(live.isReady)"))
      if let ids = schedules.runsByValues[live.values], ids.first == live.id {
        lines.append("same values \(Array(ids))")
      }
      if live.dedup != .zero { lines.append("dedup \(dedup[live.dedup] ?? .none)") }
    }
    lines.append("dedups \(dedup.count)")
    if schedules.runsByValues.count > 0 { lines.append("values \(schedules.runsByValues.count)") }
    func timers(_ heap: TimerHeap, _ isLive: (TimerHeap.Item) -> Bool) -> [String] {
      Set(heap.items.filter(isLive).map { "\($0.when) \($0.id)" }).sorted()
    }
    lines.append("delays \(timers(delays) { executions.isDelayed($0) })")
    lines.append("deadlines \(timers(deadlines) { executions.isDue($0) })")
    lines += timers(timeLimits) { isPending(limit: $0) }.map { "time limit \($0)" }
    lines.append("wake \(soonestWakeUp.map { "\($0)" } ?? "never")")
    for sweep in jobCancellations {
      let left = sweep.left.filter {
        executions.slot(of: $0).map(awaitsSweep) ?? false
      }
      // Compare only the first execution. For a very large job, a node that has just started may
      // have a longer list.
      lines.append("sweep \(sweep.job) \(left.first ?? .none)")
    }
    return lines
  }

  private var batchLines: [String] {
    var lines: [String] = []
    for batch in batches {
      lines.append("batch \(batch.first) \(batch.cursor.place) of \(batch.command.count)")
    }
    let uncreated = uncreatedByQueue.filter { $0.value > 0 }.map {
      "\(queues[$0.key].name) \($0.value)"
    }
    lines.append("uncreated \(uncreated.sorted())")
    return lines
  }
}

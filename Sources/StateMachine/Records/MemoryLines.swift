import Messages
import Units

extension StateMachine {
  /// Everything in memory that apply decides on, as lines in a defined order. A machine and its
  /// copy that was loaded from the store give the same lines, whatever the order of their slots and
  /// heaps is.
  package var memoryLines: [String] {
    var lines: [String] = []
    func add(_ kind: String, _ bytes: Bytes, _ more: String = "") {
      lines.append("\(kind) \(Hash128(of: bytes)) \(more)")
    }
    add("meta", metaRecord(), "\(counts)")
    add("settings", settings.encoded())
    lines.append("zones \(zones.hash) members \(members)")
    if access.revision > 0 { add("access", access.encodedSwitch()) }
    for token in access.tokens {
      add("token", token.encoded(), "\(token.credentials.map { access.token($0)?.id })")
    }
    for binding in access.bindings {
      add("binding", binding.encoded(), "\(binding.id) \(access.rights(of: binding.principal))")
    }
    for freeze in freezes.all { add("freeze", freeze.encoded(), "\(freeze.id)") }
    for slot in jobs.order {
      let job = jobs[job: slot]
      let current = jobs[version: job.current]
      add(
        "job", job.encoded(current.definition),
        "\(job.name) \(job.id) live \(job.live) running \(job.running) \(job.schedules)")
      add("counts", job.counts.encoded())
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
        if let moved = state.movedTo { add("moved", moved.encoded()) }
      }
    }
    for slot in queues.sortedSlots() {
      let queue = queues[slot]
      add(
        "queue", queue.encoded(),
        "\(queue.name) \(queue.waiting) \(queue.pending) \(queue.delayed) \(queue.running)"
      )
    }
    for schedule in schedules.schedules {
      add("schedule", schedule.encoded(), "\(schedule.id) \(schedule.live)")
    }
    lines.append("due \(schedules.due.soonest.map { "\($0)" } ?? "none")")
    lines.append("compute \(schedules.uncomputed(limit: .max).sorted())")
    lines += flows.memoryLines + hosts.memoryLines
    for session in sessions.sessions {
      add("session", session.encoded(), "\(session.id) \(session.leases)")
    }
    for module in modules.modules { add("module", module.encoded(), "\(module.id)") }
    for bundle in modules.bundles { add("bundle", bundle.encoded(), "\(bundle.hash)") }
    for slot in executions.sortedSlots() {
      let live = executions[slot]
      add(
        "live",
        live.encoded(
          job: jobs[job: live.job].id, version: jobs[version: live.version].number,
          queue: queues[live.queue].name), "\(live.id) \(live.isReady)")
      if live.dedup != .zero { lines.append("dedup \(dedup[live.dedup] ?? .none)") }
    }
    lines.append("dedups \(dedup.count) dead \(deadLetters.sorted().map(\.id))")
    for (key, since) in searchIndex.labelKeys.sorted(by: { $0.key < $1.key }) {
      lines.append("label \(key) \(since)")
    }
    lines += ledger.memoryLines + secrets.memoryLines + gateLines
    lines += pools.memoryLines + exclusionLines
    lines += dedupLines
    lines += eventTypes.memoryLines + eventLedger.memoryLines
    lines += consumers.memoryLines + noticeState.memoryLines
    lines += delayedEvents.memoryLines + coalesced.memoryLines + hookCalls.memoryLines
    for operation in operations.all { add("operation", operation.encoded(), "\(operation.id)") }
    if !operations.running.isEmpty { lines.append("operations \(operations.running)") }
    lines.append("keys \(idempotency.records)")
    let chains = roots.all().sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
    lines.append("roots \(chains)")
    func timers(_ heap: TimerHeap, _ isLive: (TimerHeap.Item) -> Bool) -> [String] {
      Set(heap.items.filter(isLive).map { "\($0.when) \($0.id)" }).sorted()
    }
    lines.append("delays \(timers(delays) { executions.isDelayed($0) })")
    lines.append("deadlines \(timers(deadlines) { executions.isDue($0) })")
    lines += timers(timeLimits) { isPending(limit: $0) }.map { "time limit \($0)" }
    lines.append("wake \(soonestWakeUp.map { "\($0)" } ?? "never")")
    for sweep in jobCancellations {
      let left = sweep.left.filter {
        executions.slot(of: $0).map { executions[$0].cancelling == nil } ?? false
      }
      // A node that has just started may have more of a very large job in its list.
      lines.append("sweep \(sweep.job) \(left.first ?? .none)")
    }
    for batch in batches {
      lines.append("batch \(batch.first) \(batch.cursor.place) of \(batch.command.count)")
    }
    let uncreated = uncreatedByQueue.filter { $0.value > 0 }.map {
      "\(queues[$0.key].name) \($0.value)"
    }
    lines.append("uncreated \(uncreated.sorted())")
    for removal in removals {
      lines.append("removal \(removal.job) \(removal.jobName) \(removal.left.map(\.id))")
    }
    // A name for each pattern: `vm.x` for `vm.*`.
    let names = modules.modules.flatMap(\.listeners).map { listener in
      String(listener.pattern.map { $0 == "*" ? "x" : $0 })
    }
    for name in Set(names).sorted() {
      lines.append("listeners of \(name) \(events.listeners(of: name))")
    }
    return lines
  }
}

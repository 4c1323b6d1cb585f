import Definitions
public import Messages
public import Units

/// Closes queues during their exclusion windows. See `WindowPlan`.
extension StateMachine {
  /// Returns the queues that stay closed until the leader proposes their next plan.
  public func queuesToPlan(at now: Instant, limit: Int)
    -> [(name: String, number: UInt64, windows: [ExclusionWindow])]
  {
    windows.ends.keys(dueAt: now, limit: limit).compactMap(queues.slot(named:))
      .map { (queues[$0].name, queues[$0].number, queues[$0].windows) }
  }

  mutating func planWindow(_ command: PlanWindowCommand, _ output: inout ApplyOutput)
    -> CommandOutcome
  {
    if let slot = queues.slot(named: command.queue), queues[slot].number == command.number,
      zones.hash == command.zones, let old = windows.plans[command.queue],
      old.end <= command.plan.computed, command.plan.computed <= time
    {
      var plan = command.plan
      if mutations.contains(.closesLate), plan.start < plan.end {
        plan.start = plan.start + .milliseconds(500)
      }
      store(plan, of: slot, &output)
    }
    return .success([])
  }

  /// Called when a queue's windows change. One of the new windows may already have begun, so the
  /// queue closes immediately.
  mutating func dropWindowPlan(of slot: Int32, _ output: inout ApplyOutput) {
    store(queues[slot].windows.isEmpty ? nil : WindowPlan(), of: slot, &output)
  }

  mutating func dropWindowPlans(_ output: inout ApplyOutput) {
    for slot in windows.ends.keys(dueAt: .distantFuture).compactMap(queues.slot(named:)) {
      dropWindowPlan(of: slot, &output)
    }
  }

  /// Closes every queue whose window has begun. This is not split across entries, because a grant
  /// may follow in the same entry.
  mutating func beginWindows() {
    while let (start, name) = windows.starts.firstDue(at: time) {
      windows.starts.remove(start, name)
      if let slot = queues.slot(named: name) { queues[slot].isInWindow = true }
    }
  }

  mutating func loadWindowPlan(_ key: RecordReader.KeyReader, _ value: Bytes) -> Bool {
    var record = RecordReader(value)
    guard record.byte() == 1, let slot = key.text().flatMap(queues.slot(named:)) else {
      return false
    }
    set(WindowPlan(from: &record), of: slot)
    return !record.isDamaged
  }

  private mutating func store(_ plan: WindowPlan?, of slot: Int32, _ output: inout ApplyOutput) {
    set(plan, of: slot)
    let key = Keys.key(.windowPlan, queues[slot].name)
    guard let plan else { return output.delete(key) }
    var record = RecordWriter()
    record.byte(1)
    plan.write(to: &record)
    output.put(key, record.bytes)
  }

  private mutating func set(_ plan: WindowPlan?, of slot: Int32) {
    windows.set(plan, of: queues[slot].name, at: time)
    queues[slot].isInWindow = (plan?.start ?? .distantFuture) <= time
  }

  // MARK: Views

  package func nextWindow(ofQueue name: String) -> TimeRange? {
    guard let plan = windows.plans[name], plan.start < plan.end, time < plan.end else { return nil }
    return TimeRange(startTime: plan.start, endTime: plan.end)
  }

  package func waitingForWindow(ofQueue name: String) -> Waiting {
    let (end, note) = (nextWindow(ofQueue: name)?.endTime, windows.plans[name]?.note ?? "")
    let detail =
      "queue '\(name)' is closed by an exclusion window" + (end.map { " until \($0)" } ?? "")
      + (note.isEmpty ? "" : ": \(note)")
    return Waiting(reason: .window, detail: detail, on: [name], untilTime: end, subject: .queue)
  }

  /// The part of `memoryLines` about calendars, windows, freezes by filter and the last restore.
  var exclusionLines: [String] {
    var lines = calendars.memoryLines
    for queue in queues.sortedSlots().map({ queues[$0] }) {
      if let plan = windows.plans[queue.name] { lines.append("window \(queue.name) \(plan)") }
      if queue.isInWindow { lines.append("closed \(queue.name)") }
      if queue.isFrozen { lines.append("frozen queue \(queue.name)") }
    }
    lines += jobs.order.filter { jobs[job: $0].isFrozen }.map { "frozen job \(jobs[job: $0].name)" }
    lines += windows.starts.keys(dueAt: .distantFuture).map { "closes \($0)" }
    lines += schedules.pauseEnds.keys(dueAt: .distantFuture).map { "resumes \($0)" }
    for schedule in schedules.schedules {
      lines += schedule.calendars.map { "\(schedule.id) follows \($0.id) \($0.version)" }
    }
    return restore == RestoreRecord() ? lines : lines + ["\(restore)"]
  }
}

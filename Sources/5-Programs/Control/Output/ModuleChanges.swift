internal import Messages
internal import Units

/// Describes how a change to a module affects its jobs, schedules and listeners.
struct ModuleChanges {
  enum Tense {
    /// The change is about to be made.
    case will
    /// The change is a dry run.
    case would
    case done
  }

  let tense: Tense

  /// Returns one or two lines for each change. Unchanged items are only counted.
  func lines(_ changes: [ApplyModuleResponse.Change]) -> [String] {
    var lines: [String] = []
    var unchanged = 0
    // Every deploy gives each of a module's jobs new files, and there may be hundreds.
    let isRoutine = { (change: ApplyModuleResponse.Change) in
      change.changedFields == ["bundle"] && self.lines(change).count == 1
        && change.change == "updated"
    }
    let routine = changes.count(where: isRoutine)
    if routine > 20 { lines.append("\(routine) jobs \(verb("updated")): files") }
    for change in changes where routine <= 20 || !isRoutine(change) {
      let changeLines = self.lines(change)
      lines += changeLines
      if changeLines.isEmpty { unchanged += 1 }
    }
    if unchanged > 0 && !lines.isEmpty { lines.append("\(unchanged) more unchanged") }
    return lines
  }

  private func lines(_ change: ApplyModuleResponse.Change) -> [String] {
    let name = "\(change.kind.replacing("_", with: " ")) \(change.name)"
    var lines: [String] = []
    switch change.change {
    case "unchanged": break
    case "absent":
      lines.append(
        """
        \(name) stays deleted, because its definition in the manifest has not changed since it \
        was deleted
        """)
    case "updated": lines.append("\(name) \(verb("updated"))\(fields(change.changedFields))")
    case "created":
      let schedule = change.changedFields.contains("schedule") ? ", with its schedule" : ""
      lines.append("\(name) \(verb("created"))\(schedule)")
    // The lines below say that it stays disabled.
    case "enabled" where change.disabled != nil || change.keptFields.contains("enabled"): break
    case let other: lines.append("\(name) \(verb(other))\(liveExecutions(change))")
    }
    if change.kind == "schedule", let pause = change.disabled {
      lines.append("\(name) stays paused\(who(pause))")
    } else if let pause = change.disabled {
      lines.append(
        """
        \(name) stays disabled\(who(pause)); to enable it, use 'clusterctl job enable \
        \(change.name)'
        """)
    } else if change.kind == "schedule", change.keptFields.contains("enabled") {
      lines.append("\(name) stays disabled")
    }
    let kept = change.keptFields.filter { $0 != "enabled" || change.disabled == nil }
      .filter { $0 != "enabled" || change.kind == "job" }
    if !kept.isEmpty {
      lines.append("\(name) keeps its manually changed settings: \(kept.joined(separator: ", "))")
    }
    return lines
  }

  private func verb(_ participle: String) -> String {
    switch tense {
    case .will: "will be \(participle)"
    case .would: "would be \(participle)"
    case .done: participle
    }
  }

  private func fields(_ names: [String]) -> String {
    let plain = names.map { $0 == "bundle" ? "files" : $0 }
    return plain.isEmpty ? "" : ": \(plain.joined(separator: ", "))"
  }

  /// Describes the unfinished executions of a job that is being deleted or disabled.
  private func liveExecutions(_ change: ApplyModuleResponse.Change) -> String {
    let (waiting, running) = (change.waiting, change.running)
    guard waiting + running > 0 else { return "" }
    var parts: [String] = []
    if waiting > 0 {
      parts.append("\(NumberText.count(UInt64(waiting), "execution")) waiting")
    }
    if running > 0 { parts.append("\(NumberText.count(UInt64(running), "execution")) running") }
    let counts = parts.joined(separator: ", ")
    return change.change == "deleted"
      ? """
      ; \(counts), which will continue; to stop them, use 'clusterctl job delete \
      \(change.name) --live cancel'
      """
      : """
      ; \(counts): running executions will finish, and waiting ones will start when the \
      module is enabled. A flow pauses before its next step or wave
      """
  }

  private func who(_ pause: Pause) -> String {
    var parts: [String] = []
    if !pause.author.isEmpty { parts.append("by \(People.name(pause.author))") }
    if let time = pause.startTime {
      parts.append("since \(TimeText.moment(time, now: TimeText.now()))")
    }
    let by = parts.isEmpty ? "" : " (\(parts.joined(separator: ", ")))"
    return pause.note.isEmpty ? by : "\(by): \(pause.note)"
  }
}

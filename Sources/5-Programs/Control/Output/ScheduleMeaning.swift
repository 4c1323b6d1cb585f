internal import Messages
internal import Units

/// Explains how the cluster interprets a new schedule, because an expression that was copied from
/// elsewhere may mean something different here.
enum ScheduleMeaning {
  /// Returns a text such as `at 02:30 every day, Europe/Berlin; next Mon 2026-12-21 02:30 CET`.
  /// Returns nil if the cluster does not respond, since the command itself has already succeeded.
  static func text(_ schedule: Schedule, on cluster: Cluster) async -> String? {
    let preview: PreviewScheduleResponse? = try? await cluster.read(
      Methods.ScheduleService.previewSchedule,
      PreviewScheduleRequest(definition: schedule, count: 1))
    guard let preview else { return nil }
    Terminal.warn(preview.warnings)
    guard let item = preview.items.first else { return "\(preview.words); no future runs" }
    let next = item.local.isEmpty ? item.dueTime.map(\.description) ?? "" : item.local
    return "\(preview.words); next \(next)"
  }

  /// The maximum number of schedules to explain.
  private static let maximum = 50

  /// Explains the schedules of the jobs that a manifest has created or changed.
  static func lines(
    _ manifest: Bytes, _ changes: [ApplyModuleResponse.Change], on cluster: Cluster
  ) async -> [String] {
    let handlers =
      (try? JSON(parsing: manifest))?["capabilities"]?["jobs"]?["handlers"]?.elements ?? []
    var lines: [String] = []
    for handler in handlers {
      guard let job = handler["name"]?.text else { continue }
      let plain = JSON.object([JSON.Member("cron", handler["schedule"] ?? .null)])
      for item in [plain] + (handler["schedules"]?.elements ?? []) where lines.count < maximum {
        let name = item["name"]?.text ?? "default"
        let own = changes.filter { [job, "\(job)/\(name)"].contains($0.name) }
        guard let cron = item["cron"]?.text, !cron.isEmpty, item["enabled"] != .bool(false),
          own.contains(where: { $0.change != "unchanged" }), !own.contains(where: \.isInactive)
        else { continue }
        var schedule = Schedule(zone: (item["timezone"] ?? handler["timezone"])?.text ?? "")
        schedule.timing = .cron(cron)
        if item["calendars"] != nil || item["exclusions"] != nil {
          let stored: Schedule? = try? await cluster.read(
            Methods.ScheduleService.getSchedule, GetScheduleRequest(schedule: "\(job)/\(name)"))
          (schedule.calendars, schedule.exclusions) = (
            stored?.calendars ?? [], stored?.exclusions ?? []
          )
        }
        guard let text = await text(schedule, on: cluster) else { continue }
        lines.append("\(name == "default" ? job : "\(job)/\(name)") runs \(text)")
      }
    }
    return lines
  }
}

extension ApplyModuleResponse.Change {
  /// Whether the item's schedules do not run, because it stays disabled, paused or deleted.
  fileprivate var isInactive: Bool { disabled != nil || change == "absent" }
}

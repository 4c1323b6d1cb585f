internal import Messages
internal import Units

/// Says how the cluster understands a schedule when it is created. An expression that was copied
/// from elsewhere may mean something else here.
enum ScheduleMeaning {
  /// `at 02:30 every day, Europe/Berlin; next Mon 2026-12-21 02:30 CET`. Nil if the cluster does
  /// not answer: the command has already succeeded by then.
  static func text(_ schedule: Schedule, on cluster: Cluster) async -> String? {
    let preview: PreviewScheduleResponse? = try? await cluster.read(
      Methods.ScheduleService.previewSchedule,
      PreviewScheduleRequest(definition: schedule, count: 1))
    guard let preview else { return nil }
    Terminal.warn(preview.warnings)
    guard let item = preview.items.first else { return "\(preview.words); never again" }
    let next = item.local.isEmpty ? item.dueTime.map(\.description) ?? "" : item.local
    return "\(preview.words); next \(next)"
  }

  /// At most so many schedules are explained.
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
  /// Whether no schedule fires for it: it stays disabled or paused, or an operator has deleted it.
  fileprivate var isInactive: Bool { disabled != nil || change == "absent" }
}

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
  private static let most = 50

  /// Explains the schedules of the jobs that a manifest has created or changed.
  static func lines(
    _ manifest: Bytes, _ changes: [ApplyModuleResponse.Change], on cluster: Cluster
  ) async -> [String] {
    let handlers =
      (try? JSON(parsing: manifest))?["capabilities"]?["jobs"]?["handlers"]?.elements ?? []
    var lines: [String] = []
    for handler in handlers where lines.count < most {
      guard let name = handler["name"]?.text, let cron = handler["schedule"]?.text, !cron.isEmpty,
        changes.contains(where: { $0.name == name && $0.change != "unchanged" }),
        !changes.contains(where: { $0.isInactive && [name, "\(name)/default"].contains($0.name) })
      else { continue }
      var schedule = Schedule(zone: handler["timezone"]?.text ?? "")
      schedule.timing = .cron(cron)
      if let text = await text(schedule, on: cluster) { lines.append("\(name) runs \(text)") }
    }
    return lines
  }
}

extension ApplyModuleResponse.Change {
  /// Whether no schedule fires for it: it stays disabled or paused, or an operator has deleted it.
  fileprivate var isInactive: Bool { disabled != nil || change == "absent" }
}
